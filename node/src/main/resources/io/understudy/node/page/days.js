// Draws each gateway's interruptions as a strip of days, in the reader's time zone. A day opens its interruptions.
import {clock, make, now, span, wholeDay} from "./text.js";

const DAYS = 90;
/** From the foot of a day's bar upwards. */
const KIND = {fault: "fault", unknown: "unknown", ibkr: "IBKR", operator: "operator", planned: "planned"};
/** The least part of a bar, in percent, so that a short fault shows. */
const LEAST = {fault: 30, unknown: 12};

/** The beginning of the day that is open, by gateway. */
const opened = new Map();

export async function fetchDays() {
  const response = await fetch("/interruptions.json", {cache: "no-store"}).catch(() => null);
  if (!response?.ok) return; // The verdict says when the node is not there.
  const records = await response.json();
  const focused = document.activeElement.closest(".strip input")?.id;
  document.getElementById("days").replaceChildren(...records.map((record) => drawRecord(record, records.length > 1)));
  if (focused) document.getElementById(focused)?.focus({preventScroll: true});
}

function midnight(daysAgo) {
  const today = new Date(now());
  return new Date(today.getFullYear(), today.getMonth(), today.getDate() - daysAgo).getTime();
}

/** What the record has of a period. A sum of several interruptions counts as spread evenly. */
function cut(record, begin, end) {
  const parts = record.interruptions.filter((each) => each.from < end && each.to > begin).map((each) => {
    const [from, to] = [Math.max(each.from, begin), Math.min(each.to, end)];
    return {...each, from, to, lost: (each.lost * (to - from)) / (each.to - each.from)};
  });
  const lost = (kind) => parts.filter((part) => !kind || part.kind === kind).reduce((sum, part) => sum + part.lost, 0);
  return {begin, parts, lost, length: Math.max(0, Math.min(end, record.to) - Math.max(begin, record.from))};
}

/** Never rounded up to 100 %. */
function share(period) {
  if (period.length === 0) return "not recorded";
  return `orders could pass ${Math.max(0, Math.floor(10000 * (1 - period.lost() / period.length))) / 100} % of the time`;
}

function swatch(kind) {
  const element = make("i", {"aria-hidden": "true"});
  element.style.setProperty("background", `var(--${kind})`);
  return element;
}

function drawRecord(record, several) {
  const name = several ? make("strong", {}, `${record.gateway}: `) : "";
  if (record.problem || record.from >= record.to) {
    const words = record.problem ? `Not known: ${record.problem}.` : "Nothing is recorded yet. The record begins when orders can first pass.";
    return make("p", {class: "soft"}, name, words);
  }
  const days = Array.from({length: DAYS}, (_, i) => cut(record, midnight(DAYS - 1 - i), midnight(DAYS - 2 - i)));
  const all = cut(record, days[0].begin, Infinity);
  const open = days.find((day) => day.begin === opened.get(record.gateway)) ?? days[DAYS - 1];
  const lines = make("ol", {class: "timeline"}, ...drawLines(open));
  const bars = days.map((day) => {
    const words = `${wholeDay(day.begin)}: ${share(day)}`;
    const bar = make("input", {type: "radio", name: `day-${record.gateway}`, id: `day-${record.gateway}-${day.begin}`,
      title: words, "aria-label": words, checked: day === open});
    if (day.length > 0) bar.style.setProperty("background", colours(day));
    bar.addEventListener("change", () => {
      if (day === days[DAYS - 1]) opened.delete(record.gateway);
      else opened.set(record.gateway, day.begin);
      lines.replaceChildren(...drawLines(day));
    });
    return bar;
  });
  const totals = Object.keys(KIND).filter((kind) => all.lost(kind) > 0)
    .map((kind) => make("span", {}, swatch(kind), `${KIND[kind]} ${span(all.lost(kind) / 1000)}`));
  return make("article", {class: "days"},
    make("p", {}, name, `Since ${wholeDay(Math.max(all.begin, record.from))}, `, make("strong", {}, share(all))),
    make("div", {class: "strip", role: "radiogroup", "aria-label": `Days of gateway ${record.gateway}`}, ...bars),
    make("p", {class: "ends soft"}, make("span", {}, wholeDay(all.begin)), make("span", {}, "today")),
    totals.length > 0 ? make("p", {class: "steps"}, ...totals) : "",
    lines);
}

function colours(day) {
  let reached = 0;
  const stops = Object.keys(KIND).filter((kind) => day.lost(kind) > 0).map((kind) => {
    reached += Math.max(LEAST[kind] ?? 0, (100 * day.lost(kind)) / day.length);
    return `var(--${kind}) 0 ${reached}%`;
  });
  return `linear-gradient(to top, ${[...stops, "var(--orders) 0 100%"].join(", ")})`;
}

function drawLines(day) {
  return [
    make("li", {class: "day"}, `${wholeDay(day.begin)}: ${share(day)}`),
    ...day.parts.map((part) => make("li", {},
      make("time", {datetime: new Date(part.from).toISOString()}, clock(part.from)),
      make("p", {}, swatch(part.kind), make("b", {}, `${span(part.lost / 1000)}, ${KIND[part.kind]}`), ` · ${part.sentence} `,
        make("span", {class: "soft"}, `(${part.cause}${part.logins > 0 ? `, ${part.logins} login${part.logins > 1 ? "s" : ""}` : ""})`)))),
  ];
}

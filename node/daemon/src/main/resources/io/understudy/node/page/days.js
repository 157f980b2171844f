// Draws each gateway's interruptions as a strip of days, in the reader's time zone. A day opens its interruptions.
import {clock, make, moment, now, prose, span, wholeDay} from "./text.js";

const DAYS = 90;
/** From the foot of a day's bar upwards. */
const KIND = {fault: "fault", unknown: "unknown", ibkr: "IBKR", operator: "operator", planned: "planned"};
/** The least part of a bar, in percent, so that a short fault shows. */
const LEAST = {fault: 30, unknown: 12};
/** So many of the newest faults stand above the strip. */
const FAULTS_LISTED = 5;
const ANSWER_MAX_MILLIS = 15000;

/** The beginning of the day that is open, by gateway. */
const opened = new Map();

export async function fetchDays() {
  const records = await fetch("/interruptions.json", {cache: "no-store", signal: AbortSignal.timeout(ANSWER_MAX_MILLIS)})
    .then((response) => response.ok && response.json()).catch(() => null);
  if (!records) return; // The verdict says when the node is not there.
  const focused = document.activeElement.closest(".strip input")?.id;
  document.getElementById("days").replaceChildren(...records.map((record) => drawRecord(record, records.length > 1)));
  if (focused) document.getElementById(focused)?.focus({preventScroll: true});
}

function midnight(daysAgo) {
  const today = new Date(now());
  return new Date(today.getFullYear(), today.getMonth(), today.getDate() - daysAgo).getTime();
}

const lostIn = (parts) => parts.reduce((sum, part) => sum + part.lost, 0);

/** What the record has of a period. A sum of several interruptions counts as spread evenly. */
function cut(record, begin, end) {
  const parts = record.interruptions.filter((each) => each.from < end && each.to > begin).map((each) => {
    const [from, to] = [Math.max(each.from, begin), Math.min(each.to, end)];
    return {...each, from, to, lost: (each.lost * (to - from)) / (each.to - each.from)};
  });
  const lost = (kind) => lostIn(parts.filter((part) => !kind || part.kind === kind));
  return {begin, parts, lost, length: Math.max(0, Math.min(end, record.to) - Math.max(begin, record.from))};
}

/** Never rounded up to 100 %. */
const percent = (lost, length) => `${Math.max(0, Math.floor(10000 * (1 - lost / length))) / 100} %`;

const minutes = (millis) => (millis < 59500 ? span(millis / 1000) : `${Math.round(millis / 60000)} min`);

/** Rounded to hours, 150 minutes would not add up to their day's total. */
const lasting = (millis) => (millis >= 120000 && millis < 18000000 ? minutes(millis) : span(millis / 1000));

/** In time that no node saw, orders may have passed. */
function total(day) {
  if (day.length === 0) return "not recorded";
  const certain = lostIn(day.parts.filter((part) => part.kind !== "unknown"));
  const words = [certain > 0 && `orders could not pass for ${minutes(certain)}`, day.lost("unknown") > 0 && `${minutes(day.lost("unknown"))} not known`];
  return words.filter(Boolean).join("; ") || "no interruption";
}

/** An operator's reason stays as it was written. */
const cause = (part) => (["Halted", "LoggedOut", "Paused"].includes(part.cause) ? [part.sentence] : prose(part.sentence, true));

function legend(period, covers, length) {
  const kinds = Object.keys(KIND).filter((kind) => period.lost(kind) > 0);
  return kinds.length === 0 ? "" : make("p", {class: "steps"}, make("span", {class: "soft"}, covers),
    ...kinds.map((kind) => make("span", {}, swatch(kind), `${KIND[kind]} ${length(period.lost(kind))}`)));
}

/** As in "2 faults (95 s)". */
function counted(parts, noun, rest = "") {
  const count = parts.reduce((sum, part) => sum + part.count, 0);
  return `${count} ${noun}${count === 1 ? "" : "s"}${rest} (${span(lostIn(parts) / 1000)})`;
}

function drawFaults(all, begin) {
  const faults = all.parts.filter((part) => part.kind === "fault");
  const unknown = all.lost("unknown") > 0 ? `, and ${span(all.lost("unknown") / 1000)} of unknown time` : "";
  const headline = make("p", {}, make("strong", {}, faults.length > 0 ? counted(faults, "fault") : "No fault"),
    ` since ${wholeDay(begin)}${unknown}`);
  if (faults.length === 0) return [headline];
  return [headline, make("ol", {class: "timeline faults", "aria-label": "The newest faults"},
    ...faults.slice(-FAULTS_LISTED).reverse().map((part) => make("li", {},
      make("time", {datetime: new Date(part.from).toISOString()}, moment(part.from)),
      make("p", {}, make("b", {}, lasting(part.lost)), " · ", ...cause(part)))),
    faults.length > FAULTS_LISTED ? make("li", {class: "day"}, "For earlier faults, select a red day.") : "")];
}

function drawShares(all) {
  if (all.length === 0) return [];
  const resets = all.parts.filter((part) => part.routine && part.kind === "ibkr");
  const restarts = all.parts.filter((part) => part.routine && part.kind !== "ibkr");
  const outside = all.length - lostIn(resets);
  const routine = [
    resets.length > 0 ? counted(resets, "routine reset", " of IBKR") : "",
    restarts.length > 0 ? counted(restarts, "short restart", " of the gateway") : "",
  ].filter(Boolean);
  return [
    make("p", {}, "Orders could pass ", make("strong", {}, percent(all.lost(), all.length)), " of the time",
      ...(resets.length > 0 && outside > 0
        ? [", and ", make("strong", {}, percent(all.lost() - lostIn(resets), outside)), " outside IBKR's routine resets"] : [])),
    routine.length > 0 ? make("p", {class: "soft"}, routine.join(" and ")) : "",
  ];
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
    const words = `${wholeDay(day.begin)}: ${total(day)}`;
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
  const first = Math.max(all.begin, record.from);
  return make("article", {class: "days"},
    make("p", {}, name, "Today: ", make("strong", {}, total(days[DAYS - 1]))),
    ...drawFaults(all, first),
    ...drawShares(all),
    make("div", {class: "strip", role: "radiogroup", "aria-label": `Days of gateway ${record.gateway}`}, ...bars),
    make("p", {class: "ends soft"}, make("span", {}, wholeDay(all.begin)), make("span", {}, "today")),
    legend(all, `All days since ${wholeDay(first)}:`, lasting),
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
    make("li", {class: "day"}, make("p", {}, `${wholeDay(day.begin)}: `, make("strong", {}, total(day))), legend(day, "This day:", minutes)),
    ...day.parts.map((part) => make("li", {},
      make("time", {datetime: new Date(part.from).toISOString()}, clock(part.from)),
      make("p", {}, swatch(part.kind), make("b", {}, `${lasting(part.lost)}, ${KIND[part.kind]}`), " · ", ...cause(part), " ",
        make("span", {class: "soft"}, `(${part.cause}${part.logins > 0 ? `, ${part.logins} login${part.logins > 1 ? "s" : ""}` : ""})`)))),
  ];
}

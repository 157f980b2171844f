// Draws what happened: the timeline, takeovers with their phases, and drills.
import {TONE} from "./cluster.js";
import {clock, list, make, mark, now, prose, set, since, span, wholeDay, zone} from "./text.js";

const STEP = {
  DETECT: ["detect", "waiting-step"], OPERATOR: ["operator", "waiting-step"],
  CLAIM: ["claim", "claim"], FENCE: ["fence", "fence"], LOGIN: ["login", "login-step"], VERIFY: ["verify", "verify"],
  RECONCILE: ["reconcile", "reconcile"], CLAIM_TO_LOGIN: ["claim to login", "login-step"], LOGIN_TO_SERVING: ["login to serving", "reconcile"],
};
const CAUSE = {FIRST: "no node led before", HANDED_OVER: "handed over", RETURNED: "no change of leader", LOST: "former leader lost", UNKNOWN: ""};
const OUTCOME = {UNDER_WAY: "under way", SERVING: "", NEEDS_OPERATOR: "needs an operator", GIVEN_UP: "given up"};
const DRILLS_SHOWN = 5;
const $ = (id) => document.getElementById(id);
const key = (line) => `${line.at} ${line.gateway} ${line.kind} ${line.sentence}`;

/** What was shown before: whatever is not among it is news. */
let known = new Set();

/** On a phone only the newest of each stands there at once. */
export function drawHistory(timeline, several, phone) {
  const lines = (all, firstDay) => drawLines(all, firstDay, several);
  const shown = phone ? 5 : 14;
  const recent = timeline.lines.slice(0, shown);
  const older = timeline.lines.slice(shown);
  list(lines(recent, wholeDay(now())), $("timeline-none"), $("timeline"));
  list(lines(older, recent.length ? wholeDay(recent[recent.length - 1].at) : ""), null, $("timeline-older"));
  $("older").hidden = older.length === 0;

  const takeovers = timeline.takeovers.map(drawTakeover);
  const first = takeovers.splice(0, phone ? 1 : 3);
  list(first, $("takeovers-none"), $("takeovers"));
  list(takeovers, null, $("takeovers-older"));
  $("older-takeovers").hidden = takeovers.length === 0;

  list(lines(timeline.drills.slice(0, DRILLS_SHOWN), ""), $("drills-none"), $("drills"));
  const newest = timeline.lines[0];
  if (newest && known.size > 0 && !known.has(key(newest))) $("news").replaceChildren(...words(newest));
  known = new Set(timeline.lines.map(key));
  const [place, name] = [Intl.DateTimeFormat().resolvedOptions().timeZone, zone(now())];
  for (const each of document.querySelectorAll(".zone")) set(each, `times in ${place}${place === name ? "" : ` (${name})`}`);
}

/** An operator's reason stays as it was written. Behind it, the node adds when the command ends. */
function words({kind, text}) {
  if (kind !== "Command") return prose(text, true);
  const [reason, end = ""] = text.split(/( \(until [\dT:-]+Z\))$/);
  return [reason, ...prose(end, true)];
}

function drawLine(line, several, fresh) {
  const wrong = ["WARNING", "CRITICAL"].includes(line.level);
  return make("li", {class: fresh ? "new" : null},
    make("time", {datetime: line.at}, clock(line.at)),
    make("p", {},
      make("span", {class: `said ${line.level === "WELL" ? "" : TONE[line.level]}`}, wrong ? mark() : "",
        ...words(line)), " ",
      make("span", {class: "source"}, `(${[`node ${line.node}`, several && `gateway ${line.gateway}`, line.code].filter(Boolean).join(", ")})`)));
}

function drawLines(lines, firstDay, several) {
  const items = [];
  let former = firstDay;
  for (const line of lines) {
    const today = wholeDay(line.at);
    if (today !== former) items.push(make("li", {class: "day"}, today));
    former = today;
    items.push(drawLine(line, several, known.size > 0 && !known.has(key(line))));
  }
  return items;
}

/** Only the node that claimed knows how long a lost leader had been silent. */
function countedFrom({cause, steps}) {
  if (steps[0].name === "DETECT") return "the former leader's last sign of life";
  return cause === "LOST" ? "its election, without the wait for the lost leader" : "its election";
}

function drawTakeover(takeover) {
  const total = takeover.steps.reduce((sum, step) => sum + step.seconds, 0);
  const underWay = takeover.outcome === "UNDER_WAY";
  const bar = make("div", {class: "bar", "aria-hidden": "true"});
  let before = 0;
  takeover.steps.forEach((step, i) => {
    const segment = make("i", {class: STEP[step.name][1] + (underWay && i === takeover.steps.length - 1 ? " now" : "")});
    segment.style.setProperty("flex-grow", String(Math.max(step.seconds, total / 400)));
    if (underWay && i === takeover.steps.length - 1) segment.dataset.stepBegan = Date.parse(takeover.began) + 1000 * before;
    before += step.seconds;
    bar.append(segment);
  });
  const swatch = (name) => make("i", {class: STEP[name][1], "aria-hidden": "true"});
  const [does, done, tried] = takeover.cause === "RETURNED" ? ["resumes", "resumed", "resume"] : ["takes over", "took over", "take over"];
  const did = underWay ? does : takeover.outcome === "SERVING" ? done : `tried to ${tried}`;
  return make("li", {class: "takeover"},
    make("header", {},
      make("strong", {}, `Node ${takeover.node} ${did} gateway ${takeover.gateway}`),
      make("span", {class: "soft"}, [`epoch ${takeover.epoch}`, CAUSE[takeover.cause]].filter(Boolean).join(", ")),
      OUTCOME[takeover.outcome] ? make("span", {class: underWay ? "under-way" : "failed"}, OUTCOME[takeover.outcome]) : ""),
    make("p", {class: "took"}, make("strong", {}, underWay ? since(takeover.began, "") : span(total)), `, counted from ${countedFrom(takeover)}`),
    bar,
    make("p", {class: "steps"},
      ...takeover.steps.map((step, i) => make("span", {}, swatch(step.name), `${STEP[step.name][0]} ${underWay && i === takeover.steps.length - 1 ? "…" : span(step.seconds)}`)),
      make("span", {class: "soft"}, since(takeover.began, "began "), " ago")));
}

// How each command of this page went. An outcome stays until the operator has seen it and gives another command.
import {changed, headlineOf, lost} from "./known.js";
import {make, moment, now, redraw} from "./text.js";

const STATES = {
  sending: ["Under way", "note"],
  running: ["Under way", "note"],
  done: ["Done", "note"],
  degraded: ["Done, with a problem", "busy"],
  // A node that has not confirmed a halt or logout may still trade.
  unconfirmed: ["Not confirmed", "bad"],
  failed: ["Failed", "bad"],
  refused: ["Refused", "bad"],
  unknown: ["Not known", "bad"],
  closed: ["Not sent", "note"],
};
const UNDER_WAY = ["sending", "running"];
const CARRIED_OUT = ["done", "degraded", "unconfirmed"];
const element = document.getElementById("outcome");

/** By request id, the oldest first. */
const outcomes = new Map();

export const finished = () => [...outcomes.values()].filter(({state, ended}) => ended || !UNDER_WAY.includes(state));

/** Forgets those of them that have not changed since. */
export function dismiss(seen) {
  for (const outcome of seen) {
    if (outcomes.get(outcome.id) === outcome) outcomes.delete(outcome.id);
  }
}

/** Brings the headline and the outcomes to the screen, and the keyboard to them. */
export function showOutcomes() {
  scrollTo(0, 0);
  element.scrollIntoView({block: "nearest"});
  element.focus({preventScroll: true});
}

/** An outcome holds under the verdict that it came with. */
export function note({id, gateway, label}, state, message, verdict = headlineOf(gateway).sentence) {
  outcomes.set(id, {id, gateway, label, state, message, verdict, at: now(), notedAt: performance.now()});
  changed();
  if (STATES[state][1] === "bad" && !document.querySelector("dialog[open]")) showOutcomes();
}

/** Follows the commands by an answer of /api/status. The node also lists those whose own answer was lost. */
export function followOutcomes({operations, gateways}, askedAt) {
  for (const outcome of outcomes.values()) {
    if (outcome.ended || outcome.state === "sending" || outcome.notedAt > askedAt) continue;
    const operation = operations.find((each) => each.requestId === outcome.id);
    if (!operation) {
      if (outcome.state === "running") note(outcome, "unknown", "The node no longer knows this command, as after a restart. The headline says what holds now.");
    } else if (operation.state === "ended") {
      outcome.ended = true;
    } else if (operation.state === "unknown" && CARRIED_OUT.includes(outcome.state)) {
      // The node cannot tell whether it still holds, and its headline says so.
    } else if (stateOf(operation) !== outcome.state || operation.message !== outcome.message) {
      note(outcome, stateOf(operation), operation.message, gateways.find((each) => each.id === outcome.gateway)?.message);
    }
  }
}

function stateOf({state, action}) {
  if (state === "degraded" && ["halt", "logout"].includes(action)) return "unconfirmed";
  return state in STATES ? state : "unknown";
}

/** "Done: the gate is open" must not stay below a headline that has changed since. */
function wording({gateway, label, state, message, verdict, at, ended}) {
  const [word, tone] = STATES[state];
  const command = `${label}, gateway ${gateway}, ${moment(at, true)}`;
  if (ended) return {tone: "past", text: "Earlier: it is no longer in effect.", command};
  if (state === "running" && lost()) return {tone: "bad", text: "Not known: it was under way when the node fell silent.", command};
  if (UNDER_WAY.includes(state) || verdict === headlineOf(gateway).sentence) {
    return {tone, text: `${word}: ${message || "the node has accepted the command."}`, command};
  }
  const said = state === "done" ? "" : ` The message then: ${message}`;
  return {tone: state === "done" ? "past" : tone, text: `Earlier: ${word.toLowerCase()}.${said}`, command};
}

export function drawOutcomes(advised, offered) {
  const shown = [...outcomes.values()].reverse().map((outcome) => ({gateway: outcome.gateway, ...wording(outcome)}));
  redraw(element, [shown, offered], () => shown.map(({gateway, tone, text, command}) =>
    make("p", {class: tone}, ...advised(text, gateway), make("small", {}, command))));
}

// What the page knows, and whether that still holds. Every part of the page is drawn from here.
import {now} from "./text.js";

export const LOST_AFTER_MILLIS = 5000;

/** The node's last words: three kinds of event, and for operators the answer of /api/status. */
export const known = {picture: null, timeline: null, pulse: null, status: null, at: ""};

const watchers = [];
let heardAt = {steady: 0, wall: 0};

export const watch = (draw) => watchers.push(draw);
export const changed = () => watchers.forEach((draw) => draw());

/** Events come also when the node decides no more, so its own silence counts. */
export function heard({at, silentMillis}) {
  known.at = at;
  heardAt = {steady: performance.now() - silentMillis, wall: Date.now() - silentMillis};
  now.ahead = Date.parse(at) - heardAt.wall;
}

/** The steady clock stands still while a phone sleeps, and the wall clock may be set back. */
export const lost = () => Math.max(performance.now() - heardAt.steady, Date.now() - heardAt.wall) >= LOST_AFTER_MILLIS;

export const gatewayOf = (id) => known.picture.gateways.find((gateway) => gateway.id === id);

/** The node chooses the words; only when it is silent the page has to. */
export function headlines() {
  if (!lost()) return known.picture.headlines;
  return [{level: "CRITICAL", sentence: `Not known whether orders pass: no update from node ${known.picture.seenBy} since ${known.at}`}];
}

export const headlineOf = (id) => headlines().find((headline) => headline.gateway === id) ?? headlines()[0];

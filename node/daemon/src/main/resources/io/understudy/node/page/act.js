// An operator's buttons, and the status that says which ones there are.
import {changed, known} from "./known.js";
import {pageLink} from "./links.js";
import {offerOf, offers} from "./offers.js";
import {followOutcomes} from "./outcomes.js";
import {call, entered, forget} from "./pass.js";
import {ask, closeOldTakeover} from "./question.js";
import {button, make, redraw, set} from "./text.js";

const UNWATCHED_MAX_MS = 10000;
const $ = (id) => document.getElementById(id);
let answeredAt = 0;
let watchedSince = 0;

/** All that the buttons show. A button stays while this is the same, and finds its newest offer at the tap. */
export const offered = () => known.picture.gateways.map(({id}) => offers(id).map((offer) => [offer.key, offer.button, offer.tone, offer.on?.address]));

export function offerButton(offer, label = offer.button ?? offer.label, look = offer.tone) {
  return button(label, () => {
    const newest = offerOf(offer.gateway, offer.key);
    if (newest) ask(newest);
  }, look);
}

/** Halt and logout keep their places. An urgent offer stands beside its verdict. */
function drawRow(id, several) {
  const all = offers(id);
  const leader = all.find((offer) => offer.on)?.on;
  return make("div", {class: "buttons"},
    several ? make("h3", {}, `Gateway ${id}`) : "",
    ...all.filter((offer) => !offer.on && !offer.urgent).map((offer) => offerButton(offer)),
    leader ? pageLink(leader, `More on the leader, node ${leader.node}`, "button wide") : "");
}

export function drawActions() {
  const {picture: {gateways}, status} = known;
  $("act").hidden = !status?.operator;
  if ($("act").hidden) return;
  set($("operator"), `as ${status.operator}`);
  redraw($("actions"), offered(), () => gateways.map(({id}) => drawRow(id, gateways.length > 1)));
}

function takeIn(answer, askedAt) {
  if (Date.now() - answeredAt > UNWATCHED_MAX_MS) watchedSince = Date.now();
  answeredAt = Date.now();
  known.status = answer;
  if (answer.operator) followOutcomes(answer, askedAt);
  closeOldTakeover(watchedSince);
  changed();
}

/** Viewers ask once. */
async function follow() {
  if (!known.status || !document.hidden) {
    const askedAt = performance.now();
    // The top of the page says when the node is silent.
    const answer = await call("/api/status").catch(() => null);
    if (answer && answer.status !== 429) takeIn(answer, askedAt);
  }
  if (!known.status || known.status.operator) setTimeout(follow, 1000);
}

document.querySelector("footer form").addEventListener("submit", forget);
entered.then(follow);

// Keeps the page up to date: draws what is known whenever that changes, and as time passes.
import {drawActions, offered} from "./act.js";
import {advised} from "./advice.js";
import {drawCluster, LEASE_SHOWN} from "./cluster.js";
import {fetchDays} from "./days.js";
import {drawHistory} from "./history.js";
import {known, lost, watch} from "./known.js";
import {pageLink} from "./links.js";
import {drawOutcomes} from "./outcomes.js";
import {drawQuestion} from "./question.js";
import {follow} from "./stream.js";
import {age, clock, moment, now, redraw, set, span, zone} from "./text.js";
import {drawVerdict} from "./verdict.js";

const DAYS_EVERY_MILLIS = 60000;
const LEASE_SHORT = 1.5;
const $ = (id) => document.getElementById(id);
const phone = matchMedia("(max-width: 620px)");
const narrow = matchMedia("(max-width: 980px)");
let timelineShown = null;

/** Side by side the nodes stand on the right; one below the other, before what has happened. */
function place() {
  const [nodes, servers] = [$("nodes-part"), $("servers-part")];
  if (narrow.matches) $("days-part").before(nodes, servers);
  else $("drills-part").before(nodes, servers);
}

function draw() {
  const {picture, timeline, pulse} = known;
  if (!picture) return;
  set($("cluster"), picture.cluster);
  if (drawVerdict() && !lost()) fetchDays();
  drawOutcomes(advised, offered());
  drawActions();
  drawQuestion();
  drawCluster(picture, advised, offered());
  redraw($("others"), picture.pages.map(({node, address}) => [node, address]), () => picture.pages.map((page) => pageLink(page)));
  if (timeline && timeline !== timelineShown) drawHistory(timeline, picture.gateways.length > 1, phone.matches);
  timelineShown = timeline;
  drawAges();
  if (pulse) drawPulse(known);
}

// ---- What the mere passing of time changes

/** While the node is silent, the page stands still at its last word. */
function drawAges() {
  const at = lost() ? Date.parse(known.at) : now();
  $("columns").classList.toggle("old", lost());
  $("as-of").hidden = !lost();
  set($("as-of"), `Everything below is as it was at ${moment(known.at, true)}.`);
  for (const time of document.querySelectorAll("[data-age]")) {
    set(time, time.dataset.age + age((at - Date.parse(time.dateTime)) / 1000));
  }
  for (const step of document.querySelectorAll("[data-step-began]")) {
    step.style.setProperty("flex-grow", String(Math.max(0.01, (at - Number(step.dataset.stepBegan)) / 1000)));
  }
}

function drawPulse({picture, pulse}) {
  for (const meter of document.querySelectorAll("[data-lease]")) {
    const lease = pulse.nodes[meter.dataset.lease] && pulse.nodes[meter.dataset.lease].lease;
    const left = lease === undefined ? 0 : Math.max(0, lease);
    meter.setAttribute("aria-valuenow", left.toFixed(1));
    meter.firstChild.className = left < LEASE_SHORT ? "short" : "";
    meter.firstChild.style.setProperty("width", `${Math.min(100, (100 * left) / LEASE_SHOWN)}%`);
  }
  for (const text of document.querySelectorAll("[data-lease-text]")) {
    const lease = pulse.nodes[text.dataset.leaseText] && pulse.nodes[text.dataset.leaseText].lease;
    set(text, lease === undefined ? "none" : `${lease.toFixed(1)} s`);
  }
  for (const text of document.querySelectorAll("[data-measures]")) {
    const own = pulse.nodes[text.dataset.measures] || {};
    const words = [
      "contact" in own && !("self" in text.dataset) && `heard ${span(own.contact)} ago`,
      "roundTrip" in own && `round trip ${(1000 * own.roundTrip).toFixed(1)} ms`,
      "clockOffset" in own && `clock ${(1000 * Math.abs(own.clockOffset)).toFixed(0)} ms ${own.clockOffset < 0 ? "behind" : "ahead"}`,
      "handshake" in own && `tunnel renewed ${age(own.handshake)} ago`,
    ].filter(Boolean);
    set(text, words.join(", "));
    text.hidden = words.length === 0;
  }
  const old = picture.stale ? `, ${span(pulse.age)} old` : "";
  set($("seen"), `seen by node ${picture.seenBy} at ${clock(pulse.at)} ${zone(pulse.at)}${old}`);
}

phone.addEventListener("change", () => {
  timelineShown = null;
  draw();
});
narrow.addEventListener("change", place);
// A phone that wakes must not show the past until the next second.
document.addEventListener("visibilitychange", draw);
place();
watch(draw);
setInterval(draw, 1000);
setInterval(() => lost() || fetchDays(), DAYS_EVERY_MILLIS);
follow();

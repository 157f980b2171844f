// Follows the cluster by server-sent events and keeps the page up to date.
import {drawActions} from "./act.js";
import {drawCluster, drawToDo, LEASE_SHOWN, TONE} from "./cluster.js";
import {fetchDays} from "./days.js";
import {drawHistory} from "./history.js";
import {age, clock, make, mark, now, prose, set, span, wholeDay, zone} from "./text.js";

const LOST_AFTER_MILLIS = 5000;
const DAYS_EVERY_MILLIS = 60000;
const LEASE_SHORT = 1.5;
const SHAPE = {
  good: ["●", "17663f", "<circle cx='8' cy='8' r='7'"],
  busy: ["▲", "b36b00", "<path d='M8 1 15 15H1z'"],
  note: ["▲", "1f5488", "<path d='M8 1 15 15H1z'"],
  bad: ["■", "c0271f", "<path d='M1 1h14v14H1z'"],
};
const $ = (id) => document.getElementById(id);
const phone = matchMedia("(max-width: 620px)");
const narrow = matchMedia("(max-width: 980px)");
let picture = null;
let timeline = null;
let pulse = null;
let heardAt = performance.now();
let lastWord = "";
let answerShown = "";

// ---- Whether orders pass, and what to do

const lost = () => performance.now() - heardAt >= LOST_AFTER_MILLIS;

/** The node chooses the words; only when it is silent the page has to. */
function answer() {
  if (!lost()) return picture;
  const node = `node ${picture.seenBy}`;
  return {
    headlines: [{level: "CRITICAL", sentence: `Not known whether orders pass: no update from ${node} since ${lastWord}`}],
    attention: [{level: "CRITICAL", about: node, sentence: "check the page of another node, or `understudy status`: everything below may be out of date"}],
  };
}

function drawAnswer() {
  const {headlines, attention} = answer();
  // A time of today is another one's of yesterday.
  const key = JSON.stringify([headlines, attention, wholeDay(now())]);
  if (key === answerShown) return;
  answerShown = key;
  const which = (h) => (headlines.length > 1 ? make("span", {class: "which"}, `gateway ${h.gateway}: `) : "");
  const shown = headlines.map((h) => make("p", {class: `headline ${TONE[h.level]}`}, mark(), make("span", {}, which(h), ...prose(h.sentence))));
  $("verdict").replaceChildren(...shown);
  drawToDo(attention);
  if (!lost()) fetchDays();
  $("gateways").classList.toggle("old", lost());
  const [sign, colour, shape] = SHAPE[TONE[headlines[0].level]];
  document.title = `${sign} ${shown.map((p) => p.textContent).join("; ")} (${picture.cluster})`;
  $("icon").href = `data:image/svg+xml,<svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 16 16'>${shape} fill='%23${colour}'/></svg>`;
}

/** Side by side the nodes stand on the right; one below the other, before what has happened. */
function place() {
  const [nodes, servers] = [$("nodes-part"), $("servers-part")];
  if (narrow.matches) $("days-part").before(nodes, servers);
  else $("drills-part").before(nodes, servers);
}

function draw() {
  if (picture) {
    set($("cluster"), picture.cluster);
    drawCluster(picture);
    drawActions(picture);
  }
  if (timeline) drawHistory(timeline, picture && picture.gateways.length > 1, phone.matches);
  tick();
}

// ---- What the mere passing of time changes

function tick() {
  const at = now();
  for (const time of document.querySelectorAll("[data-age]")) {
    set(time, time.dataset.age + age((at - Date.parse(time.dateTime)) / 1000));
  }
  for (const step of document.querySelectorAll("[data-step-began]")) {
    step.style.setProperty("flex-grow", String(Math.max(0.01, (at - Number(step.dataset.stepBegan)) / 1000)));
  }
  if (!picture) return;
  drawAnswer();
  if (pulse) drawPulse();
}

function drawPulse() {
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

// ---- The stream

function follow() {
  const stream = new EventSource("/events");
  const on = (name, take) => stream.addEventListener(name, (event) => take(JSON.parse(event.data)));
  on("picture", (json) => { picture = json; heard(json.at); draw(); });
  on("timeline", (json) => { timeline = json; draw(); });
  on("pulse", (json) => { pulse = json; heard(json.at); tick(); });
  stream.addEventListener("error", () => {
    if (stream.readyState !== EventSource.CLOSED) return; // The browser tries again by itself.
    stream.close();
    setTimeout(again, 2000);
  });
}

/** Pulses come also when the node decides no more: only news from its loop counts as a word. */
function heard(at) {
  if (at === lastWord) return;
  lastWord = at;
  heardAt = performance.now();
  now.ahead = Date.parse(at) - Date.now();
}

/** After an answer that ends a stream for good: signed out, or the node is not there. */
async function again() {
  try {
    const response = await fetch("/status.json", {method: "HEAD", cache: "no-store"});
    if (response.status === 401) {
      location.reload();
      return;
    }
  } catch {
    // Not there at present.
  }
  follow();
}

phone.addEventListener("change", draw);
narrow.addEventListener("change", place);
place();
setInterval(tick, 1000);
setInterval(() => lost() || fetchDays(), DAYS_EVERY_MILLIS);
follow();

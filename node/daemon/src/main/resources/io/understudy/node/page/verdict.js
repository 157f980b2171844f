// The first screen: whether orders pass, who has stopped them and why, and what to do.
import {offerButton, offered} from "./act.js";
import {advised} from "./advice.js";
import {TONE} from "./cluster.js";
import {gatewayOf, headlines, known, lost} from "./known.js";
import {pageLink, pagesFor} from "./links.js";
import {offers} from "./offers.js";
import {make, mark, prohibition, prose, redraw} from "./text.js";

const SHAPE = {
  good: ["●", "17663f", "<circle cx='8' cy='8' r='7'"],
  busy: ["▲", "b36b00", "<path d='M8 1 15 15H1z'"],
  note: ["▲", "1f5488", "<path d='M8 1 15 15H1z'"],
  bad: ["■", "c0271f", "<path d='M1 1h14v14H1z'"],
};
const $ = (id) => document.getElementById(id);

/** The newest halt, logout and pause, unless the headline has its reason. A graver matter may fill the headline. */
function reasons({gateway, sentence}) {
  return (gatewayOf(gateway)?.prohibitions ?? [])
    .filter((each, i, all) => i === all.findIndex(({command}) => command === each.command))
    .filter(({reason}) => !sentence.includes(reason));
}

/** Each with what stands beside it. Without a quorum, all gateways lead to the same pages, so the first one has the links. */
function verdicts() {
  return headlines().map((headline, i) => ({
    ...headline,
    reasons: reasons(headline),
    pages: known.picture.stale && i > 0 ? [] : pagesFor(headline),
  }));
}

function drawHeadline({gateway, level, sentence, reasons: given, pages}, several) {
  return [
    make("p", {class: `headline ${TONE[level]}`}, mark(), make("span", {}, several ? make("span", {class: "which"}, `gateway ${gateway}: `) : "", ...prose(sentence))),
    ...given.map(prohibition),
    make("div", {class: "buttons"},
      ...offers(gateway).filter((offer) => offer.urgent && !offer.on).map((offer) => offerButton(offer)),
      ...pages.map((page) => pageLink(page))),
  ];
}

function attention() {
  const {attention: advice, seenBy, pages} = known.picture;
  if (!lost()) return advice;
  const elsewhere = pages.length > 0 ? "check the page of another node, or `understudy status`" : "check its host, or `understudy status`";
  return [{level: "CRITICAL", about: `node ${seenBy}`, sentence: `${elsewhere}. This page connects again by itself`}];
}

function drawAdvice({level, about, sentence, runbook}) {
  // Some sentences name their subject themselves.
  const named = sentence.startsWith(`${about} `);
  return make("li", {class: TONE[level]}, mark(),
    make("p", {}, make("strong", {}, named ? about : `${about}: `), ...advised(named ? sentence.slice(about.length) : sentence, about.match(/^gateway (.+)/)?.[1]),
      runbook ? " " : "", runbook ? make("a", {href: runbook}, "Runbook") : ""));
}

function drawTab(level) {
  const [sign, colour, shape] = SHAPE[TONE[level]];
  const sentences = [...$("verdict").querySelectorAll(".headline")].map((headline) => headline.textContent);
  document.title = `${sign} ${sentences.join("; ")} (${known.picture.cluster})`;
  $("icon").href = `data:image/svg+xml,<svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 16 16'>${shape} fill='%23${colour}'/></svg>`;
}

/** Returns whether the verdict has changed. */
export function drawVerdict() {
  const [all, advice] = [verdicts(), attention()];
  redraw($("to-do-list"), [advice, offered()], () => advice.map(drawAdvice));
  $("to-do").hidden = advice.length === 0;
  const changed = redraw($("verdict"), [all, offered()], () => all.flatMap((verdict) => drawHeadline(verdict, all.length > 1)));
  if (changed) drawTab(all[0].level);
  return changed;
}

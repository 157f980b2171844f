// The question before each command. It follows the cluster while it is open.
import {TONE} from "./cluster.js";
import {gatewayOf, headlineOf, known, lost} from "./known.js";
import {pageLink, pageOf, pagesFor} from "./links.js";
import {offerOf, statusOf} from "./offers.js";
import {dismiss, finished, note, showOutcomes} from "./outcomes.js";
import {call} from "./pass.js";
import {button, make, prohibition, prose, redraw, set} from "./text.js";

const TIMES = [["until I end it", ""], ["15 minutes", 900], ["1 hour", 3600], ["4 hours", 14400], ["12 hours", 43200]];
/** Refusals of a question that was asked before the cluster changed. */
const OUTDATED = ["STALE_EPOCH", "UNSEEN_PROHIBITION", "NOT_IN_EFFECT", "LEADER_HEARD", "NO_SILENT_LEADER"];
/** The node's limit for a reason. Of a far longer text, it would not even read the request. */
const TYPED_MAX = 500;
const NO_ANSWER = {code: "OUTCOME_UNKNOWN", message: "The node did not answer, so the command may or may not have arrived. Try again, or use the page of another node."};
const dialog = document.getElementById("ask");
let asked = null;

const field = (label, control) => make("label", {for: control.id}, label, control);
const nameInput = (id) => make("input", {id, required: true, autocapitalize: "none", autocorrect: "off", autocomplete: "off"});

// ---- What each question has: its fields, what is wrong with them, and its request

/** The request carries what the operator saw when the question opened. */
function commandForm(offer, gateway) {
  const reason = make("input", {id: "reason", required: !offer.reason, placeholder: offer.reason ?? ""});
  const time = make("select", {id: "seconds"}, ...TIMES.map(([words, value]) => make("option", {value}, words)));
  const name = nameInput("name");
  const {ids, anyway, emptyState} = offer;
  return {
    fields: [
      field("Reason, for the history", reason),
      offer.stops ? field("For how long", time) : "",
      offer.name ? field(`Type the name of ${offer.name[0]}: ${offer.name[1]}`, name) : "",
    ],
    submit: [offer.label, offer.stops ? "stop" : "go"],
    mistake: () => offer.name && name.value.trim() !== offer.name[1] && `That is not the name of ${offer.name[0]}.`,
    request: (requestId) => ({
      requestId, ids, anyway, emptyState, reason: reason.value.trim() || offer.reason,
      ...(offer.stops ? {seconds: Number(time.value) || undefined} : {epoch: gateway.epoch, seen: gateway.seen}),
    }),
  };
}

function takeoverForm(offer, {silentLeader, epoch}) {
  const name = nameInput("takeover-name");
  const reason = make("input", {id: "reason", placeholder: "forced on the status page"});
  return {
    fields: [field(`If that host is off or cannot reach IBKR, type its name: ${silentLeader}`, name), field("Reason, for the history", reason)],
    submit: ["Force the takeover", "stop"],
    mistake: () => name.value.trim() !== silentLeader && "That is not the name of the silent leader.",
    request: (requestId) => ({requestId, epoch, silentLeader, reason: reason.value.trim() || reason.placeholder}),
  };
}

function codeForm() {
  const code = make("input", {id: "code", required: true, inputmode: "numeric", autocomplete: "one-time-code"});
  return {fields: [field("Code", code)], submit: ["Send", "go"], focus: code, request: () => ({code: code.value.replace(/\s/g, "")})};
}

// ---- The dialog

/** All tries of one question have one request id. */
export function ask(offer) {
  const gateway = statusOf(offer.gateway);
  const form = ({takeover: takeoverForm, code: codeForm}[offer.path] ?? commandForm)(offer, gateway);
  const title = make("h3", {tabindex: -1}, `${offer.label}: ${gateway.id}`);
  const question = {
    offer, gateway, form,
    command: {id: crypto.randomUUID(), gateway: gateway.id, label: offer.label},
    openedAt: Date.now(),
    seen: finished(),
    tried: false,
    sending: false,
    present: make("div", {role: "status"}),
    words: make("div", {}, offer.says ? make("p", {}, ...prose(offer.says)) : "", ...offer.more?.() ?? []),
    problem: make("p", {role: "alert", class: "problem"}),
    cancel: button("Cancel", () => dialog.close()),
    submit: make("button", {type: "submit", class: form.submit[1]}, form.submit[0]),
  };
  const element = make("form", {}, title, question.present, question.words, ...form.fields, question.problem, make("div", {class: "buttons"}, question.cancel, question.submit));
  element.addEventListener("submit", (event) => {
    event.preventDefault();
    if (!question.sending && !question.submit.hidden) send(question);
  });
  asked = question;
  dialog.replaceChildren(element);
  if (!dialog.open) dialog.showModal();
  drawQuestion();
  // In a field, a phone's keyboard would cover what is to be read first.
  (form.focus ?? title).focus();
}

function complain({problem}, ...words) {
  problem.replaceChildren(...words);
  problem.scrollIntoView({block: "nearest"});
}

function tooLong() {
  const length = Math.max(...[...dialog.querySelectorAll("input")].map((input) => input.value.trim().length));
  return length > TYPED_MAX && `That is ${length} characters, and at most ${TYPED_MAX} can be kept. Shorten it: nothing was sent.`;
}

async function send(question) {
  const {offer, form, command} = question;
  const mistake = form.mistake?.() || tooLong();
  complain(question, mistake || "");
  if (mistake) return;
  dismiss(question.seen);
  question.tried = question.sending = true;
  note(command, "sending", "waiting for the node's answer.");
  const {error, requestId, message} = await call(`/api/${offer.path}`, {gateway: command.gateway, ...form.request(command.id)}).catch(() => ({error: NO_ANSWER}));
  question.sending = false;
  // The operator may have closed the question, or opened another one.
  const open = asked === question && dialog.open;
  if (error) note(command, error.code === NO_ANSWER.code ? "unknown" : "refused", error.message);
  else note(command, requestId ? "running" : "done", message);
  if (!open) return;
  if (error && !OUTDATED.includes(error.code)) complain(question, ...prose(error.message), ...waysOn(offer, error));
  else close();
}

/** What the operator can try after a refusal. */
function waysOn(offer, {code, leader}) {
  const next = offer.after?.[code];
  if (next) return [button(next.label, () => ask({...offer, ...next}), "stop")];
  const shown = pagesFor(headlineOf(offer.gateway));
  const pages = code === NO_ANSWER.code ? known.picture.pages : [pageOf(leader)];
  return pages.filter((page) => page && !shown.includes(page)).map((page) => pageLink(page));
}

function close() {
  dialog.close();
  showOutcomes();
}

/** While its offer is gone, a question cannot be sent. Its fields stay, or a short silence would swallow keys. */
export function drawQuestion() {
  if (!dialog.open) return;
  const {offer, sending, present, words, cancel, submit} = asked;
  const headline = headlineOf(offer.gateway);
  const gone = !sending && !offerOf(offer.gateway, offer.key);
  const ended = gone ? [] : gatewayOf(offer.gateway).prohibitions.filter((each) => each.command === offer.ends);
  const pages = pagesFor(headline);
  const why = lost() ? "This command needs the node's present state. Wait for the node, or use the page of another one." : "This command no longer applies here.";
  redraw(present, [headline, ended, pages, gone && why], () => [
    make("p", {class: `caution ${TONE[headline.level]}`}, lost() ? "" : "Now: ", ...prose(headline.sentence)),
    ...pages.map((page) => pageLink(page)),
    ...ended.map(prohibition),
    gone ? make("p", {}, why) : "",
  ]);
  words.hidden = submit.hidden = gone;
  // A disabled button would lose the focus.
  submit.setAttribute("aria-disabled", String(sending));
  set(cancel, sending ? "Close" : "Cancel");
}

/** A leader that returns keeps its epoch, and what the operator has checked must not count for its next silence. */
export function closeOldTakeover(watchedSince) {
  if (!dialog.open || asked.offer.path !== "takeover" || asked.sending) return;
  const {id, silentLeader, epoch} = asked.gateway;
  const same = statusOf(id)?.silentLeader === silentLeader && statusOf(id).epoch === epoch;
  // A hidden page does not ask, so it may have missed the leader's return.
  if (same && watchedSince <= asked.openedAt) return;
  const why = same ? `this page was not updated for a while. Check the host of node ${silentLeader} again` : `${id} no longer waits for this takeover`;
  // A try has an outcome of its own.
  if (!asked.tried) note(asked.command, "closed", `The question was closed, because ${why}.`);
  close();
}

// The button that opened the question may be gone.
dialog.addEventListener("close", () => {
  if (!dialog.open && (document.activeElement === document.body || dialog.contains(document.activeElement))) {
    document.getElementById("main").focus({preventScroll: true});
  }
});

// An operator's commands: the buttons, the question before each, and how it went.
import {drawToDoButtons} from "./cluster.js";
import {call, entered, forget, pass} from "./pass.js";
import {make, moment, prose, since} from "./text.js";

const $ = (id) => document.getElementById(id);
const LIVE = ["LOGGING_IN", "VERIFYING", "RECONCILING", "SERVING", "CEDING"];
const TIMES = [["until I end it", ""], ["15 minutes", 900], ["1 hour", 3600], ["4 hours", 14400], ["12 hours", 43200]];
const STATES = {
  running: ["Under way", "note"],
  done: ["Done", "note"],
  degraded: ["Done, with a problem", "busy"],
  failed: ["Failed", "bad"],
  refused: ["Refused", "bad"],
  unknown: ["Not known", "bad"],
};
/** A node that has not confirmed a halt or logout may still trade. */
const UNCONFIRMED = ["Not confirmed", "bad"];
/** Refusals of a question that was asked before the cluster changed. */
const OUTDATED = ["STALE_EPOCH", "UNSEEN_PROHIBITION", "NOT_IN_EFFECT", "LEADER_HEARD", "NO_SILENT_LEADER"];
const ENGINE_STUCK = ["NEEDS_OPERATOR", "FAILED"];
const UNWATCHED_MAX_MS = 10000;
let picture = null;
let status = null;
let answeredAt = 0;
let watchedSince = 0;
let followed = null;
let told = "";
let rows = [];
let drawn = "";
let forcing = null;

function button(label, action, tone) {
  const element = make("button", {type: "button", class: tone}, label);
  element.addEventListener("click", action);
  return element;
}

const hostOf = (id) => picture.nodes.find((node) => node.id === id)?.address.replace(/:\d+$/, "");

/** Opens another node's page, and takes the pass along. */
function moveTo(id) {
  location.assign(`https://${hostOf(id)}:${location.port}/${pass() ? `#${pass()}` : ""}`);
}

// ---- What can be done now

/** The questions are those of the command line. Halt and logout keep their places, and any node takes them. */
function offers(gateway, shown) {
  const {id, leader} = gateway;
  const live = shown.cells.find((cell) => LIVE.includes(cell.phase) || ["ESTABLISHED", "COMPETING"].includes(cell.session));
  const differences = shown.cells.find((cell) => cell.leader)?.positions?.discrepancies ?? [];
  const engine = shown.engines?.find((each) => each.node === leader);
  const held = gateway.silentLeader || gateway.leaderHeard;
  const named = (each) => each.symbol ? `${each.instrument} (${each.symbol})` : each.instrument;
  const offer = (plan) => ({label: plan.button ?? plan.label, tone: plan.tone, run: () => ask(gateway, plan)});
  const anywhere = [
    {path: "halt", label: "Halt", tone: "stop", stops: true, reason: "halted on the status page", says: `The trading gate of ${id} will be shut: no order passes. The login and open orders stay. To cancel these, run \`understudy halt --cancel-orders\` on a node.`},
    {path: "logout", label: "Log out", stops: true, name: (live || held) && ["the gateway", id], says: `${id} will be logged out: its trading clients are cut off, and no node logs in. If you choose a time, the login at its end ends any other session of the username, such as yours in TWS.`},
  ].map(offer);
  if (leader && leader !== status.node && hostOf(leader)) {
    return [...anywhere, {label: `More on the leader, node ${leader}`, tone: "go wide", run: () => moveTo(leader)}];
  }
  const leading = [
    gateway.halted && {path: "unhalt", label: "Unhalt", tone: "go", says: `The trading gate of ${id} may open again.`},
    (!held || gateway.loggedOut) && {path: "authenticate", label: "Log in", anyway: true, tone: gateway.loggedOut && "go", says: live ? `${id} is logged in on node ${live.node} already; logging in again may interrupt it.` : `${id} will be logged in${gateway.loginInProgress ? ", without the pause after a failed login. A login that is under way goes on" : ""}.`},
    (shown.budget.failures > 0 || "lockedUntil" in shown.budget) && {path: "unlock", label: "Unlock logins", says: `The failed logins of ${id} are forgotten, and logins are tried again, up to nine failures in a day. IBKR locks the username at ten.`},
    !held && shown.cells.length > 1 && {path: "failover", label: "Fail over", name: live && ["the leading node", live.node], says: `The best other node will lead ${id}. Its trading clients are cut off until positions are compared there.`},
    ...differences.map((each) => ({path: "accept", label: "Accept", button: `Accept ${named(each)}: ${each.actual}, not ${each.expected}`, tone: "wide", ids: [each.id], says: `Trading on ${id} will be allowed although ${named(each)} in ${each.account} differs: expected ${each.expected}, at the broker ${each.actual}.`})),
    !held && ENGINE_STUCK.includes(engine?.condition) && engineStart(gateway, engine),
  ].filter(Boolean).map(offer);
  const takeover = gateway.silentLeader ? [{label: "Take over", tone: "go wide", withAdvice: true, run: () => askTakeover(gateway, engine)}] : [];
  const code = gateway.codeRequested ? [{label: "Type the code", tone: "go wide", run: () => askCode(gateway)}] : [];
  return [...anywhere, ...takeover, ...code, ...leading];
}

/** What a node has of the engine's state; nothing if no folders are declared. */
function stateOf(engine) {
  if (!engine || !("holder" in engine)) return "";
  const {node, holder, copiedAt} = engine;
  const words = holder ? [`Node ${node} has the original of the engine's state.`]
    : copiedAt ? [`The copy of the engine's state on node ${node} is `, make("strong", {}, since(copiedAt, ""), " old"), ` (${moment(copiedAt, true)}). It lacks what the engine wrote later.`]
      : [`Node ${node} has `, make("strong", {}, "no copy"), " of the engine's state."];
  return make("p", {}, ...words);
}

function engineStart(gateway, engine) {
  const starts = `The engine of ${gateway.id} will start on node ${engine.node} with the state that is there.`;
  const risk = engine.condition === "NEEDS_OPERATOR" ? " That state may lack its last orders, so it could repeat them: check your orders at IBKR first. A former leader's newer state will be set aside, but a standby's copy may be overwritten." : "";
  const plan = {path: "start-engine", label: "Start the engine", tone: "go wide", reason: "started on the status page", says: starts + risk, more: () => stateOf(engine)};
  const empty = {...plan, label: "Start it without state", emptyState: true, name: ["the gateway", gateway.id], says: `The engine of ${gateway.id} will start on node ${engine.node} even on empty folders. It then knows none of its earlier orders, and could repeat them.`};
  return {...plan, after: {ENGINE_STATE_EMPTY: empty}};
}

// ---- The question

const field = (label, control) => make("label", {for: control.id}, label, control);

function tell(sentence, tone) {
  if (told === sentence) return;
  told = sentence;
  $("outcome").className = tone;
  $("outcome").replaceChildren(...prose(sentence));
}

function answered({error, requestId, message, onward}, problem) {
  if (error && !OUTDATED.includes(error.code)) {
    const way = hostOf(error.leader) ? button(`Go to node ${error.leader}`, () => moveTo(error.leader), "go") : onward ?? "";
    problem.replaceChildren(...prose(error.message), way);
    problem.scrollIntoView({block: "nearest"});
    return;
  }
  $("ask").close();
  if (error) {
    followed = null;
    tell(`Refused: ${error.message}`, "bad");
  } else {
    // A code belongs to the login that is followed.
    if (requestId) followed = {id: requestId};
    tell(requestId ? `${STATES.running[0]}: ${message}` : message, "note");
  }
  $("outcome").scrollIntoView({block: "nearest"});
}

function open(title, parts, submit, send) {
  const problem = make("p", {role: "alert", class: "problem"});
  const form = make("form", {}, make("h3", {}, title), ...parts, problem, make("div", {class: "buttons"}, button("Cancel", () => $("ask").close()), submit));
  form.addEventListener("submit", async (event) => {
    event.preventDefault();
    submit.disabled = true;
    problem.replaceChildren();
    try {
      const answer = await send();
      // Another question may be open by now.
      if (form.isConnected) answered(answer, problem);
    } catch {
      problem.textContent = "The node did not answer, so the outcome is not known. Try again, or use the page of another node.";
    }
    submit.disabled = false;
  });
  $("ask").replaceChildren(form);
  if (!$("ask").open) $("ask").showModal();
}

const nameInput = (id) => make("input", {id, required: true, autocapitalize: "none", autocorrect: "off", autocomplete: "off"});

/** The request carries what the operator saw when the question opened, and one id for all tries. */
function ask(gateway, plan) {
  const reason = make("input", {id: "reason", required: !plan.reason, placeholder: plan.reason ?? "", maxlength: 500});
  const time = make("select", {id: "seconds"}, ...TIMES.map(([words, value]) => make("option", {value}, words)));
  const name = nameInput("name");
  const body = {gateway: gateway.id, requestId: crypto.randomUUID(), ids: plan.ids, anyway: plan.anyway, emptyState: plan.emptyState, ...(plan.stops ? {} : {epoch: gateway.epoch, seen: gateway.seen})};
  const parts = [
    make("p", {class: "soft"}, "Now: ", ...prose(gateway.message)),
    make("p", {}, ...prose(plan.says)),
    plan.more?.() ?? "",
    field("Reason, for the history", reason),
    plan.stops ? field("For how long", time) : "",
    plan.name ? field(`Type the name of ${plan.name[0]}: ${plan.name[1]}`, name) : "",
  ];
  open(`${plan.label}: ${gateway.id}`, parts, make("button", {type: "submit", class: plan.stops ? "stop" : "go"}, plan.label), async () => {
    if (plan.name && name.value.trim() !== plan.name[1]) return {error: {message: `That is not the name of ${plan.name[0]}.`}};
    const answer = await call(`/api/${plan.path}`, {...body, reason: reason.value.trim() || plan.reason, seconds: Number(time.value) || undefined});
    const next = plan.after?.[answer.error?.code];
    return {...answer, onward: next && button(next.label, () => ask(gateway, next), "stop")};
  });
}

function askTakeover(gateway, engine) {
  const {id, leader, silentLeader, epoch} = gateway;
  const name = nameInput("takeover-name");
  const reason = make("input", {id: "reason", placeholder: "forced on the status page", maxlength: 500});
  const submit = make("button", {type: "submit", class: "stop"}, "Force the takeover");
  const body = {gateway: id, requestId: crypto.randomUUID(), epoch};
  // The focus begins here, or a phone's keyboard would cover the warning.
  const first = make("p", {tabindex: -1, autofocus: true}, `Node ${silentLeader} is silent, and may still be trading.`);
  const parts = [
    first,
    make("p", {class: "caution bad"},
      make("strong", {}, `Switch the host of node ${silentLeader} off at its provider, or confirm that it cannot reach IBKR.`),
      " Otherwise two engines may trade. A failed ssh or ping proves nothing. A paused or suspended VM does not count as switched off."),
    make("p", {}, "If the host stays on, let its line be dead for some minutes before you force, and keep it so."),
    stateOf(engine),
    make("p", {}, `Node ${leader} will log in, which may need your second factor.${engine && "holder" in engine ? " The engine then waits for you, unless it has start-after-crash: always." : ""}`),
    field(`If that host is off or cannot reach IBKR, type its name: ${silentLeader}`, name),
    field("Reason, for the history", reason),
  ];
  open(`Take over: ${id}`, parts, submit, () => {
    if (name.value.trim() !== silentLeader) return {error: {message: "That is not the name of the silent leader."}};
    return call("/api/takeover", {...body, silentLeader: name.value.trim(), reason: reason.value.trim() || reason.placeholder});
  });
  forcing = {gateway, submit, openedAt: Date.now()};
}

/** A leader that returns keeps its epoch, and what the operator has checked must not count for its next silence. */
function closeOldTakeover() {
  if (!forcing?.submit.isConnected || forcing.submit.disabled || !$("ask").open) return;
  const {id, silentLeader, epoch} = forcing.gateway;
  const same = status.gateways.some((each) => each.id === id && each.silentLeader === silentLeader && each.epoch === epoch);
  // A hidden page does not ask, so it may have missed the leader's return.
  if (same && watchedSince <= forcing.openedAt) return;
  $("ask").close();
  followed = null;
  const why = same ? `this page was not updated for a while. Check the host of node ${silentLeader} again` : `${id} no longer waits for this takeover`;
  tell(`The question was closed, because ${why}.`, "note");
}

function askCode(gateway) {
  const code = make("input", {id: "code", required: true, inputmode: "numeric", autocomplete: "one-time-code"});
  const send = () => call("/api/code", {gateway: gateway.id, code: code.value.replace(/\s/g, "")});
  open(`One-time code: ${gateway.id}`, [field("Code", code)], make("button", {type: "submit", class: "go"}, "Send"), send);
}

// ---- The buttons

/** "Done: the gate is open" must not stay below a headline that has changed since. */
function drawOutcome() {
  const operation = status.operations.find((each) => each.requestId === followed?.id);
  if (!operation) return;
  const verdict = status.gateways.find((gateway) => gateway.id === operation.gateway)?.message;
  if (operation.state === "ended" || (operation.state === "done" && (followed.verdict ??= verdict) !== verdict)) {
    followed = null;
    tell("", "");
    return;
  }
  const unconfirmed = operation.state === "degraded" && ["halt", "logout"].includes(operation.action);
  const [words, tone] = unconfirmed ? UNCONFIRMED : STATES[operation.state] ?? STATES.unknown;
  tell(`${words}: ${operation.message}`, tone);
}

/** A gateway's buttons that come with the advice, or its other ones. */
function drawRow(title, row, withAdvice) {
  const buttons = rows[row].offered.flatMap((offer, place) =>
    Boolean(offer.withAdvice) === withAdvice ? [button(offer.label, () => rows[row].offered[place].run(), offer.tone)] : []);
  return rows.length > 1 && buttons.length > 0 ? [make("h3", {}, title), ...buttons] : buttons;
}

function draw() {
  $("act").hidden = !status?.operator || !picture;
  if ($("act").hidden) {
    drawn = "";
    drawToDoButtons([]);
    return;
  }
  closeOldTakeover();
  drawOutcome();
  rows = status.gateways.flatMap((gateway) => picture.gateways.filter((shown) => shown.id === gateway.id).map((shown) => ({title: gateway.id, offered: offers(gateway, shown)})));
  // A button that is replaced under the thumb loses the tap, so it stays and finds its newest offer.
  const key = JSON.stringify([status.operator, rows]);
  if (key === drawn) return;
  drawn = key;
  $("operator").textContent = `as ${status.operator}`;
  $("actions").replaceChildren(...rows.map(({title}, row) => make("div", {class: "buttons"}, ...drawRow(title, row, false))));
  drawToDoButtons(rows.flatMap(({title}, row) => drawRow(title, row, true)));
}

/** The other nodes' pages stand apart from the commands. */
function drawOthers() {
  const others = status?.operator ? picture.nodes.filter((node) => !node.self && node.address).map((node) => node.id) : [];
  if ($("others").dataset.nodes === others.join()) return;
  $("others").dataset.nodes = others.join();
  $("others").replaceChildren(...others.map((id) => button(`Page of node ${id}`, () => moveTo(id))));
}

export function drawActions(newest) {
  picture = newest;
  draw();
  if (picture) drawOthers();
}

function takeIn(answer) {
  if (Date.now() - answeredAt > UNWATCHED_MAX_MS) watchedSince = Date.now();
  answeredAt = Date.now();
  status = answer;
}

/** Viewers ask once. */
async function follow() {
  try {
    if (!status || !document.hidden) {
      const answer = await call("/api/status");
      if (answer.status !== 429) takeIn(answer);
      drawActions(picture);
    }
    if (status && !status.operator) return;
  } catch {
    // The top of the page says that the node is silent.
  }
  setTimeout(follow, 1000);
}

document.querySelector("footer form").addEventListener("submit", forget);
entered.then(follow);

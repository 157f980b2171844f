// The commands that an operator can give now, each with the words of its question.
import {gatewayOf, known, lost} from "./known.js";
import {pageOf} from "./links.js";
import {make, moment, since} from "./text.js";

const LIVE = ["LOGGING_IN", "VERIFYING", "RECONCILING", "SERVING", "CEDING"];
const ENGINE_STUCK = ["NEEDS_OPERATOR", "FAILED"];

/** The gateway as /api/status has it; nothing for a viewer. */
export const statusOf = (id) => known.status?.operator ? known.status.gateways.find((gateway) => gateway.id === id) : undefined;

/**
 * The questions are those of the command line. Any node takes a halt or logout, and only these two
 * rely on nothing that the page knows. An offer with `on` can be taken only on that page.
 */
export function offers(id) {
  const [gateway, shown] = [statusOf(id), gatewayOf(id)];
  if (!gateway || !shown) return [];
  const live = shown.cells.find((cell) => LIVE.includes(cell.phase) || ["ESTABLISHED", "COMPETING"].includes(cell.session));
  const unseen = gateway.silentLeader || gateway.leaderHeard || known.picture.stale || lost();
  const anywhere = [
    {path: "halt", label: "Halt", tone: "stop", stops: true, reason: "halted on the status page", says: `The trading gate of ${id} will be shut: no order passes. The login and open orders stay. To cancel these, run \`understudy halt --cancel-orders\` on a node.`},
    {path: "logout", label: "Log out", stops: true, name: (live || unseen) && ["the gateway", id], says: `${id} will be logged out: its trading clients are cut off, and no node logs in. If you choose a time, the login at its end ends any other session of the username, such as yours in TWS.`},
  ];
  const others = lost() ? [] : leadersOffers(gateway, shown, live).map((offer) => ({...offer, on: pageOf(gateway.leader)}));
  return [...anywhere, ...others].map((offer) => ({...offer, gateway: id, key: [offer.path, offer.ids].join()}));
}

export const offerOf = (id, key) => offers(id).find((offer) => offer.key === key && !offer.on);

function leadersOffers(gateway, shown, live) {
  const {id, leader} = gateway;
  const differences = shown.cells.find((cell) => cell.leader)?.positions?.discrepancies ?? [];
  const engine = shown.engines?.find((each) => each.node === leader);
  const held = gateway.silentLeader || gateway.leaderHeard;
  const named = (each) => each.symbol ? `${each.instrument} (${each.symbol})` : each.instrument;
  return [
    gateway.silentLeader && {path: "takeover", label: "Take over", tone: "go wide", urgent: true, more: () => takeoverWarning(gateway, engine)},
    gateway.codeRequested && {path: "code", label: "Type the code", tone: "go wide", urgent: true},
    gateway.halted && {path: "unhalt", label: "Unhalt", tone: "go", ends: "halt", says: `The trading gate of ${id} may open again.`},
    (!held || gateway.loggedOut) && {path: "authenticate", label: "Log in", anyway: true, ends: "logout", tone: gateway.loggedOut && "go", says: `${id} will be logged in, without the pause after a failed login. A login that is under way goes on. If it is logged in already, logging in again may interrupt it.`},
    (shown.budget.failures > 0 || "lockedUntil" in shown.budget) && {path: "unlock", label: "Unlock logins", says: `The failed logins of ${id} are forgotten, and logins are tried again, up to nine failures in a day. IBKR locks the username at ten.`},
    !held && shown.cells.length > 1 && {path: "failover", label: "Fail over", name: live && ["the leading node", live.node], says: `The best other node will lead ${id}. Its trading clients are cut off until positions are compared there.`},
    ...differences.map((each) => ({path: "accept", label: "Accept", button: `Accept ${named(each)}: ${each.actual}, not ${each.expected}`, tone: "wide", ids: [each.id], says: `Trading on ${id} will be allowed although ${named(each)} in ${each.account} differs: expected ${each.expected}, at the broker ${each.actual}.`})),
    !held && ENGINE_STUCK.includes(engine?.condition) && engineStart(gateway, engine),
  ].filter(Boolean);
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
  const empty = {label: "Start it without state", emptyState: true, name: ["the gateway", gateway.id], says: `The engine of ${gateway.id} will start on node ${engine.node} even on empty folders. It then knows none of its earlier orders, and could repeat them.`};
  return {path: "start-engine", label: "Start the engine", tone: "go wide", reason: "started on the status page", says: starts + risk, more: () => [stateOf(engine)], after: {ENGINE_STATE_EMPTY: empty}};
}

function takeoverWarning({leader, silentLeader}, engine) {
  return [
    make("p", {class: "caution bad"},
      make("strong", {}, `Switch the host of node ${silentLeader} off at its provider, or confirm that it cannot reach IBKR.`),
      " Otherwise two engines may trade. A failed ssh or ping proves nothing. A paused or suspended VM does not count as switched off."),
    make("p", {}, "If the host stays on, let its line be dead for some minutes before you force, and keep it so."),
    stateOf(engine),
    make("p", {}, `Node ${leader} will log in, which may need your second factor.${engine && "holder" in engine ? " The engine then waits for you, unless it has start-after-crash: always." : ""}`),
  ];
}

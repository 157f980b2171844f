// Draws the cluster as one node sees it: the gateways with their cells, and the nodes.
import {make, prose, redraw, since} from "./text.js";

export const LEASE_SHOWN = 5;
/** Each level of urgency has a colour and a shape. */
export const TONE = {CRITICAL: "bad", WARNING: "busy", INFO: "note", WELL: "good"};

const PHASE = {
  STANDBY: "stands by", CLAIMING: "claims", FENCING: "fences", LOGGING_IN: "logs in", VERIFYING: "verifies",
  RECONCILING: "reconciles", SERVING: "serves", CEDING: "hands over", SELF_FENCING: "fences itself", NEEDS_OPERATOR: "needs an operator",
};
const SESSION = {
  ESTABLISHED: "logged in", LOGGED_OUT: "logged out", NOT_ESTABLISHED: "no session", COMPETING: "competing", UNKNOWN: "unknown",
};
const ENGINE = {
  WAITING: "waits", NEEDS_OPERATOR: "needs an operator", STARTING: "starts", RUNNING: "runs", STOPPING: "stops", FAILED: "has failed",
  UNKNOWN: "cannot be observed",
};
const HEALTH = {HEALTHY: ", healthy", UNHEALTHY: ", unhealthy"};
const $ = (id) => document.getElementById(id);

export function drawCluster(picture, advised, offered) {
  redraw($("gateways"), [picture.gateways, picture.stale, offered], () => picture.gateways.map((gateway) => drawGateway(gateway, picture, advised)));
  drawNodes(picture);
}

/** The node decides how well a cell is; one that only waits for its turn has no level. */
const tone = (cell) => TONE[cell.level] || "plain";

function drawWire(cell, row, side) {
  const gate = side === "gate";
  const carries = !cell.old && (gate ? cell.gateOpen : cell.session === "ESTABLISHED");
  const odd = !cell.old && !gate && cell.session === "COMPETING";
  const open = cell.refusesOrders ? "orders refused" : "gate open";
  const shut = cell.readsOnly ? "reads only" : "gate shut";
  const words = cell.old ? `${side} not known` : gate ? (cell.gateOpen ? open : shut) : SESSION[cell.session];
  const wire = make("div", {class: `wire ${side} ${carries ? "live" : odd ? "odd" : ""} ${tone(cell) === "good" ? "well" : ""}`}, make("span", {}, words));
  wire.style.setProperty("--row", row);
  return wire;
}

function drawCell(gateway, cell, row, advised) {
  const role = cell.leader && !gateway.heldBy ? "leader" : "standby";
  const halted = cell.phase === "SERVING" && gateway.wishes.halted;
  const article = make("article", {class: `cell ${tone(cell)} ${cell.old ? "old" : ""}`, "aria-label": `node ${cell.node}, ${cell.old ? "last known as " : ""}${role}, ${PHASE[cell.phase] || cell.phase}${halted ? ", trading halted" : ""}`},
    make("header", {},
      make("span", {class: "node"}, cell.node),
      cell.old ? make("span", {class: "soft"}, "last known as") : null,
      make("span", {class: "badge"}, role),
      make("span", {class: "phase"}, cell.phase.replaceAll("_", " ") + (halted ? ", HALTED" : "")),
      cell.old ? null : make("span", {class: "since"}, since(cell.since, "for "))),
    make("p", {class: "why"}, ...advised(cell.why, gateway.id)),
    gateway.login && cell.phase === "LOGGING_IN" ? make("p", {class: "login"}, ...prose(gateway.login, true)) : null,
    cell.old ? null : make("p", {class: "lease"},
      make("span", {}, "lease"),
      make("span", {class: "gauge", role: "meter", "aria-valuemin": 0, "aria-valuemax": LEASE_SHOWN, "aria-valuenow": 0, "data-lease": cell.node, "aria-label": `lease of ${cell.node} in seconds`}, make("i", {})),
      make("span", {"data-lease-text": cell.node}, "none"),
      !cell.leader && cell.phase === "STANDBY" ? make("span", {class: "soft"}, cell.ready ? "· could take over" : "· could not take over") : null));
  article.style.setProperty("--row", row);
  return article;
}

function drawFacts(gateway) {
  const facts = [];
  const fact = (name, ...value) => facts.push(make("div", {}, make("dt", {}, name), make("dd", {}, ...value)));
  fact("Positions", ...positions(gateway.cells.find((c) => c.positions || c.notCompared)));
  const versions = gateway.cells.filter((each) => each.version);
  if (versions.length) fact("Version", ...listed(versions.map(({node, version, edited}) => `${version} on node ${node}${edited ? ", changed there" : ""}`)));
  const engines = gateway.engines || [];
  const active = engines.filter((each) => each.condition !== "IDLE");
  if (engines.length) fact("Engine", ...(active.length ? listed(active.map(engine)) : [gateway.heldBy ? `may still run on node ${gateway.heldBy}` : "runs on no node"]));
  const folders = engines.filter((each) => "holder" in each);
  if (folders.length) fact("Engine's state", ...listed(folders.map(engineState)));
  const wishes = gateway.wishes;
  const said = [wishes.paused && "paused", wishes.loggedOut && "logged out", wishes.halted && "trading halted",
    wishes.switchoverTo && `switchover to node ${wishes.switchoverTo}`].filter(Boolean);
  fact("Directives", said.length ? said.join(", ") : "none");
  const budget = gateway.budget;
  const pips = make("span", {class: "pips", "aria-hidden": "true"},
    ...Array.from({length: Math.min(budget.max, 10)}, (_, i) => make("i", {class: i < budget.failures ? "spent" : null})));
  fact("Login budget", pips, "lockedUntil" in budget ? make("span", {class: "wrong"}, "locked") : `${budget.failures} of ${budget.max} failed`);
  fact("Last login", gateway.lastLogin ? since(gateway.lastLogin, "") : "none yet", gateway.lastLogin ? " ago" : "");
  const custody = gateway.custody;
  fact("Custody", custody ? `node ${custody.node}, epoch ${custody.epoch}, ` : "no node", custody ? since(custody.since, "for ") : "");
  return make("dl", {class: "facts"}, ...facts);
}

const listed = (items) => items.flatMap((item, i) => i ? ["; ", item] : [item]);

function engine({node, condition, health, wrong, startedAt}) {
  const running = condition === "RUNNING";
  return make("span", {class: wrong ? "wrong" : null}, `${ENGINE[condition]} on node ${node}`,
    running && startedAt ? since(startedAt, " for ") : "", running && HEALTH[health] || "");
}

function engineState({node, holder, follows, copiedAt, copyBehind}) {
  const words = holder ? [`original on node ${node}`] : follows ? [`current copy on node ${node}`]
    : copiedAt ? [`copy on node ${node}, `, since(copiedAt, ""), " old"] : [`no copy on node ${node}`];
  return make("span", {class: copyBehind ? "wrong" : null}, ...words);
}

function positions(cell) {
  if (!cell) return ["not compared yet in this epoch"];
  if (cell.notCompared) return [make("span", {class: "wrong"}, `the last comparison on node ${cell.node} failed`)];
  const report = cell.positions;
  const wrong = report.differing;
  if (report.unchecked) return [`not checked: IBKR has ${report.compared}, and `, make("code", {}, "positions.source"), " names nothing to compare them with", ...ages(report)];
  const text = wrong
    ? make("span", {class: "wrong"}, `${wrong} of ${report.compared} differ on node ${cell.node}`)
    : `${report.compared} compared on node ${cell.node}, none differs`;
  const orders = "expectedOpenOrders" in report ? `; open orders ${report.openOrders}, expected ${report.expectedOpenOrders}` : "";
  const explained = report.explained ? `; fills explain ${report.explained}` : "";
  return [text, explained, orders, ...ages(report)];
}

function ages(report) {
  const books = report.booksCarriedFrom ? `; books carried from node ${report.booksCarriedFrom}, ` : "; books ";
  return [
    ...(report.at ? ["; result ", since(report.at, ""), " old"] : []),
    ...(report.booksAt ? [books, since(report.booksAt, ""), " old"] : []),
  ];
}

function drawDiscrepancies(gateway, several) {
  const cell = gateway.cells.find((c) => c.positions && c.positions.discrepancies.length);
  if (!cell) return null;
  const columns = [["instrument", "instrument"], ["symbol", "symbol"], ["account", "account"], ["broker holds", "actual", "number"],
    ["expected", "expected", "number"], ["tolerance", "tolerance", "number"], ["id to accept", "id"]];
  const rows = cell.positions.discrepancies.map((d) => make("tr", {},
    ...columns.map(([name, field, type]) => make("td", {class: type, "data-name": name}, field === "id" ? make("code", {}, d.id) : d[field]))));
  const head = columns.map(([name, , type]) => make("th", {scope: "col", class: type}, name));
  const {differing, discrepancies} = cell.positions;
  const caption = "Positions that differ"
    + (differing > discrepancies.length ? `, the first ${discrepancies.length} of ${differing}: \`understudy discrepancies${several ? ` -g ${gateway.id}` : ""}\` lists all` : "");
  return make("div", {class: "scroll", tabindex: "0", role: "region", "aria-label": "Positions that differ"},
    make("table", {}, make("caption", {}, ...prose(caption)), make("thead", {}, make("tr", {}, ...head)), make("tbody", {}, ...rows)));
}

function drawGateway(gateway, {gateways, stale}, advised) {
  const stage = make("div", {class: "stage"});
  stage.style.setProperty("--rows", Math.max(1, gateway.cells.length));
  stage.append(make("div", {class: "end clients"}, make("span", {}, "trading clients")));
  gateway.cells.forEach((cell, i) => {
    // Read in this order: the node, then what is at its sides.
    stage.append(drawCell(gateway, cell, i, advised), drawWire(cell, i, "gate"), drawWire(cell, i, "session"));
  });
  stage.append(make("div", {class: "end broker"}, make("span", {}, "IBKR")));
  const lead = gateway.heldBy ? `node ${gateway.heldBy} may still lead` : gateway.leader ? `node ${gateway.leader} leads` : "no node leads";
  return make("article", {class: "gateway", "aria-label": `Gateway ${gateway.id}`},
    make("header", {}, make("h3", {}, `Gateway ${gateway.id}`), make("span", {class: "soft"}, `${stale ? "last known: " : ""}${lead}, epoch ${gateway.epoch}`)),
    stage, stale ? make("p", {class: "as-of"}, "Without a quorum, these facts may be out of date.") : null, drawFacts(gateway), drawDiscrepancies(gateway, gateways.length > 1));
}

function drawNodes(picture) {
  redraw($("nodes"), picture.nodes, () => picture.nodes.map((node) =>
    make("article", {},
      make("header", {},
        make("h3", {}, `Node ${node.id}`),
        node.self ? make("span", {class: "badge"}, "shows this page") : "",
        make("span", {class: "soft"}, [node.version && `version ${node.version}`, node.address].filter(Boolean).join(", "))),
      node.registered ? "" : make("p", {class: "wrong"}, "not registered"),
      make("p", {class: "soft", "data-measures": node.id, "data-self": node.self}),
      ...node.wrong.map((sentence) => make("p", {class: "wrong"}, ...prose(sentence, true))))));
  // ZooKeeper calls one of its servers the leader, but on this page only a node leads.
  redraw($("servers"), picture.servers, () => picture.servers.map((server) =>
    make("span", {class: server.up ? null : "wrong"}, `${server.host || server.server} ${server.up ? "takes part" : "takes no part"}`)));
  $("servers-part").hidden = picture.servers.length === 0;
}

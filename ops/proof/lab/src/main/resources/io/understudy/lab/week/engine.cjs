// A small trading engine: node engine.cjs SETTINGS.json
//
// It keeps a few limit orders resting, changes and cancels them, books their fills, and follows docs/connect/trading.md when it loses its
// connection. It prints one line of JSON for everything that it does. SIGUSR2 makes it move to the next relay. After SIGHUP it sends nothing
// new, and prints which orders it takes to be resting.
//
// With `state` in its settings it follows the leader: it keeps its books in that file, which may be old after a crash, and learns
// the rest from IBKR.
//
// With `lot`, its orders are multiples of that, and some are brackets. Several programs of one account differ in `program`.
// With `adopts`, it prints IBKR's positions when it connects, and while its orders are refused.
// With `table`, its books are a CSV file that names no execution. It delivers none while the file `booksHeld` exists.
// With `period`, it sends a request each time that so many milliseconds have passed, instead of about two a second.
//
// A connection (rest.cjs, tws.cjs) has the methods open, positions, lists, quote, place, change, cancel and close. They
// throw when the connection is lost, an error with `refused` when only that request failed, one with `readOnly` while the relay refuses orders,
// and one with `notYet` while it passes only reads after a login.
const fs = require('node:fs');
const { setTimeout: sleep } = require('node:timers/promises');

const settings = JSON.parse(fs.readFileSync(process.argv[2], 'utf8'));
const Connection = require(`./${settings.api}.cjs`);

const RESTING_MIN = settings.resting ?? 4;
const RESTING_MAX = RESTING_MIN + 2;
const SHARES_MIN = settings.shares ?? 100;
const INSTRUMENTS = settings.instruments ?? [{ conid: 265598, symbol: 'AAPL' }];
const PROGRAM = settings.program ?? 0;
/** Begins each reference. */
const PREFIX = `week${PROGRAM || ''}-`;
/** After this time, IBKR's lists show what has happened. */
const LIST_LAG = 6000;
const RETRY_PAUSE = 250;
/** With `period`, it makes up for so much time that slow answers have taken. */
const BACKLOG_MAX = 1000;

const saved = settings.state && fs.existsSync(settings.state) ? JSON.parse(fs.readFileSync(settings.state, 'utf8')) : settings;
/** Ends each reference, for the broker's judge. */
const instance = settings.state ? `@${settings.nodes[0].name}.${process.env.UNDERSTUDY_EPOCH}` : '';

const books = new Map(saved.books.map(row => [Number(row.instrument), { ...row, quantity: Number(row.quantity) }]));
const booked = new Set(saved.booked);
/** The newest execution in the books. They may arrive in any order, and their ids give none. */
let last = saved.last;
/** The orders that may be working, by our own reference. `wanted` is a request about one that has had no answer. */
const orders = new Map();
const named = new Set();
/** The orders that the lists lacked, and may show late. They are left alone until the lists are read again. */
let unsettled = [];
let connection;
let moving = false;
let idle = false;

function say(event, more) {
  console.log(JSON.stringify({ at: Date.now(), program: PROGRAM, event, ...more }));
}

let state = settings.seed % 2147483646 + 1;
function random(bound) {
  state = state * 48271 % 2147483647;
  return state % bound;
}

// ---- Books

let version;

function booksText() {
  if (!settings.table) return JSON.stringify({ positions: [...books.values()], lastExecution: last?.id });
  const rows = [...books.values()].map(row => `${row.account},${row.instrument},${row.class},${row.quantity}\n`);
  return `account,instrument,instrument_class,quantity\n${rows.join('')}`;
}

function writeBooks() {
  version = { at: new Date(), text: booksText() };
  if (settings.state) {
    fs.writeFileSync(settings.state + '.new', JSON.stringify({ books: [...books.values()], booked: [...booked], last }));
    fs.renameSync(settings.state + '.new', settings.state);
  }
  say('books', { positions: Object.fromEntries([...books].map(([conid, row]) => [conid, row.quantity])) });
}

function book(execution) {
  if (booked.has(execution.id) || !(execution.reference?.startsWith(PREFIX) || named.has(execution.reference))) return;
  booked.add(execution.id);
  if (!last || execution.time >= last.time) last = { id: execution.id, time: execution.time };
  books.get(execution.conid).quantity += execution.quantity;
  const order = orders.get(execution.reference);
  if (order) {
    order.filled += Math.abs(execution.quantity);
    if (order.filled >= order.quantity) orders.delete(order.reference);
  }
  say('booked', { execution: execution.id });
  writeBooks();
}

/** Copies the books, with their time, to the node that says over the network that it serves. No other node gets them. */
async function deliverBooks() {
  let delivered = version;
  for (;; await sleep(200)) {
    if (delivered === version) continue;
    const node = await Promise.any(settings.nodes.map(serving)).catch(() => undefined);
    if (!node || (settings.booksHeld && fs.existsSync(settings.booksHeld))) continue;
    delivered = version;
    fs.writeFileSync(node.books + '.new', delivered.text);
    fs.utimesSync(node.books + '.new', delivered.at, delivered.at);
    fs.renameSync(node.books + '.new', node.books);
  }
}

async function serving(node) {
  const answer = await fetch(node.leader, { signal: AbortSignal.timeout(2000) });
  await answer.text();
  if (!answer.ok) throw new Error('it does not serve');
  return node;
}

// ---- Orders

const price = () => 180 + random(1000) / 100;

function draft(fields) {
  const reference = fields.parent && connection.childName ? connection.childName(fields) : `${PREFIX}${named.size + 1}${instance}`;
  const order = { ...fields, reference, filled: 0 };
  named.add(reference);
  orders.set(reference, order);
  return order;
}

/** An order, or the parent of a bracket. The children's prices are their own, since they may be known by nothing else. */
function newOrder() {
  const [side, back] = random(2) ? ['BUY', 'SELL'] : ['SELL', 'BUY'];
  const quantity = settings.lot ? settings.lot * (1 + random(3)) : SHARES_MIN + 5 * random(20);
  const terms = { ...INSTRUMENTS[random(INSTRUMENTS.length)], quantity };
  const order = draft({ ...terms, side, type: 'LMT', price: price(), wanted: 'place' });
  const child = type => {
    const cents = 2 * named.size + PROGRAM % 2;
    return draft({ ...terms, side: back, type, parent: order.reference, price: ((type === 'LMT') === (back === 'SELL') ? 19000 + cents : 18000 - cents) / 100 });
  };
  order.children = settings.lot && random(6) === 0 ? ['LMT', 'STP'].map(child) : [];
  return order;
}

function confirm(order) {
  order.wanted = undefined;
  [order, ...order.children].forEach(each => { each.confirmedAt = Date.now(); });
}

async function readPositions() {
  const asked = Date.now();
  if (settings.adopts) say('held', { asked, positions: await connection.positions() });
}

/** Sends what is wanted of the order. Without an answer, it stays wanted. */
async function send(order) {
  for (;;) {
    try {
      return await sendOnce(order);
    } catch (problem) {
      if (!problem.readOnly && !problem.notYet) throw problem;
      say('turnedAway', { reference: order.reference });
      await sleep(problem.notYet ? RETRY_PAUSE : 1000);
      if (problem.readOnly) await readPositions();
    }
    if (!orders.has(order.reference)) return undefined;
  }
}

async function sendOnce(order) {
  const { reference, wanted } = order;
  const sent = Date.now();
  say('sent', { reference, request: wanted.price ? 'change' : wanted, orders: wanted === 'place' ? 1 + order.children.length : 1 });
  if (wanted === 'place') {
    order.id = await connection.place(order) ?? order.id;
    confirm(order);
    return say('placed', { reference, sent });
  }
  try {
    if (wanted === 'cancel') {
      await connection.cancel(order);
      orders.delete(reference);
      say('cancelled', { reference, sent });
    } else {
      await connection.change({ ...order, ...wanted });
      Object.assign(order, wanted);
      say('changed', { reference, sent });
    }
  } catch (problem) {
    if (!problem.refused) throw problem;
    // It was filled a moment ago, and its execution will end it. Or it was cancelled without an answer, and the list was late.
    if (wanted === 'cancel' && order.repeated) orders.delete(reference);
    say('refused', { reference, why: problem.message });
  }
  order.wanted = order.repeated = undefined;
}

/** The first step on a connection is a new order, since only that meets all of the relay's checks. */
function step(first) {
  if (idle) return say('resting', { orders: [...orders.values()].map(order => ({ ...order, children: undefined })) });
  // Brackets are left to the market.
  const single = [...orders.values()].filter(order => order.children?.length === 0 && order.id && !unsettled.includes(order));
  if (first || single.length < 2 || orders.size < RESTING_MIN || (orders.size < RESTING_MAX && random(3) === 0)) return send(newOrder());
  const order = single[random(single.length)];
  order.wanted = orders.size > RESTING_MIN && random(3) === 0 ? 'cancel' : { price: price() };
  return send(order);
}

async function readLists() {
  const { open, executions } = await connection.lists();
  executions.forEach(book);
  say('listed');
  return open;
}

/** Learns what became of the orders while there was no connection. Where it could be placed twice, an order is sent again only if
 * IBKR shows no trace of it. */
async function catchUp() {
  const listed = Date.now() - LIST_LAG;
  await settle([...orders.values()], order => (order.confirmedAt ? order.confirmedAt > listed : !connection.placesOnce));
}

async function settle(known, mayBeLate) {
  const open = await readLists();
  unsettled = known.filter(order => orders.has(order.reference) && !open.has(order.reference) && mayBeLate(order));
  const settled = known.filter(order => !unsettled.includes(order));
  for (const [reference, id] of open) {
    // An earlier instance has left it. It may just have been filled.
    if (instance && !reference.endsWith(instance)) await connection.cancel({ id }).catch(problem => { if (!problem.refused) throw problem; });
  }
  const hasTrace = order => open.has(order.reference) || order.filled > 0;
  for (const order of known) {
    order.id = open.get(order.reference) ?? order.id;
    if (order.wanted === 'place' && !connection.placesOnce && [order, ...order.children].some(hasTrace)) confirm(order);
  }
  for (const { reference, confirmedAt } of settled) {
    if (confirmedAt && !open.has(reference) && orders.delete(reference)) say('ended', { reference });
  }
  for (const order of settled.filter(each => each.wanted && orders.has(each.reference))) {
    order.repeated = order.wanted === 'cancel';
    await send(order);
  }
}

async function work() {
  const listsComplete = Date.now() + LIST_LAG;
  let due = Date.now();
  moving = false;
  for (let first = true; !moving; first = false) {
    if (unsettled.length > 0 && Date.now() > listsComplete) await settle(unsettled, () => false);
    await step(first);
    due = settings.period ? Math.max(due + settings.period, Date.now() - BACKLOG_MAX) : Date.now() + 300 + random(400);
    await sleep(Math.max(0, due - Date.now()));
  }
}

async function trade() {
  for (let turn = 0; ; turn++) {
    const node = settings.nodes[turn % settings.nodes.length];
    connection = new Connection(node, settings, { book, say, LIST_LAG });
    try {
      await connection.open();
      await catchUp();
      await readPositions();
      say('connected', { node: node.name });
      await work();
    } catch (problem) {
      if (problem instanceof TypeError || problem instanceof ReferenceError) throw problem;
      say('lost', { node: node.name, why: problem.message });
    }
    connection.close();
    await sleep(RETRY_PAUSE);
  }
}

process.on('SIGUSR2', () => { moving = true; });
process.on('SIGHUP', () => { idle = true; });
writeBooks();
if (settings.nodes[0].books) deliverBooks();
trade();

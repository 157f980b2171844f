// What comes and goes beside the engine in a long run: node visitors.cjs SETTINGS.json
//
// Programs connect to the relays in turn, read ticks, place and cancel one share, and leave. They behave as badly as common libraries do: each
// has a new client id, and a REST order has no cOID. Each node's status page is open all the time. The output has the form of the engine's.
const fs = require('node:fs');
const https = require('node:https');
const { setTimeout: sleep } = require('node:timers/promises');

const settings = JSON.parse(fs.readFileSync(process.argv[2], 'utf8'));
const Connection = require(`./${settings.api}.cjs`);

const STOCK = { conid: 265598, symbol: 'AAPL' };
/** Two visits overlap. */
const STAY = 8000;
const SUBSCRIPTIONS = 10;
const PAGE_RELOAD = 420000;
const RETRY_PAUSE = 1000;

const say = (event, more) => console.log(JSON.stringify({ at: Date.now(), event, ...more }));

async function visit(number) {
  const node = settings.nodes[number % settings.nodes.length];
  const connection = new Connection(node, { ...settings, program: number }, { book() {}, say() {}, LIST_LAG: STAY / 2 });
  let ticks = 0;
  try {
    await connection.open();
    await connection.quote(STOCK, SUBSCRIPTIONS, () => ticks++);
    // The audit knows an order without a reference by its price.
    const order = { ...STOCK, side: 'BUY', type: 'LMT', quantity: 1, price: (18000 + number) / 100, children: [] };
    order.id = await connection.place(order);
    await connection.cancel(order);
    await sleep(STAY);
    say('visited', { node: node.name, ticks });
  } catch (problem) {
    if (problem instanceof TypeError || problem instanceof ReferenceError) throw problem;
    say('lost', { node: node.name, why: problem.message });
  }
  connection.close();
}

/** Reads what the page's script reads. */
async function watchPage(node) {
  const options = { ca: fs.readFileSync(settings.authority), headers: { Authorization: `Bearer ${fs.readFileSync(settings.token, 'utf8').trim()}` } };
  const read = (path, received) => new Promise(resolve => {
    const request = https.get(node.page + path, { ...options, signal: AbortSignal.timeout(PAGE_RELOAD) }, answer => {
      answer.on('data', () => answer.statusCode === 200 && received());
    });
    request.on('error', resolve).on('close', resolve);
  });
  for (;; await sleep(RETRY_PAUSE)) {
    await read('/', () => {});
    await read('/events', () => say('shown', { node: node.name }));
  }
}

let visits = 0;
setInterval(() => visit(++visits), STAY / 2);
settings.nodes.forEach(watchPage);

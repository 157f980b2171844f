// A trading engine that is safe across a reboot: it records the number of each order, and then sends it. So it never uses a number twice,
// unless it starts on state that lacks one. The broker's judge notices that.
//
//   recorder.cjs json|sqlite|postgres
//
// The folder lab is not state. Its file pause has the milliseconds between two orders; while it is empty, the engine does nothing.
const { spawn } = require('node:child_process');
const fs = require('node:fs');
const https = require('node:https');
const readline = require('node:readline');
const { setTimeout: sleep } = require('node:timers/promises');

const store = process.argv[2];
const { UNDERSTUDY_RELAY: relay, UNDERSTUDY_EPOCH: epoch } = process.env;
const read = name => fs.readFileSync(`/opt/engine/lab/${name}`, 'utf8').trim();
const instance = `${read('node')}.${epoch}`;
const account = `/account/${read('account')}`;
const agent = new https.Agent({ keepAlive: true, ca: fs.readFileSync('/etc/understudy/tls/authority.crt') });

function say(event, more) {
  fs.appendFileSync('/opt/engine/lab/log', JSON.stringify({ at: Date.now(), event, instance, store, ...more }) + '\n');
}

/** Over one lasting connection. The engine ends with it. */
function database(program, ...options) {
  const child = spawn(program, options, { stdio: ['pipe', 'pipe', 'inherit'] }).on('exit', () => process.exit(1));
  const lines = readline.createInterface({ input: child.stdout })[Symbol.asyncIterator]();
  child.stdin.write('CREATE TABLE IF NOT EXISTS orders (n integer PRIMARY KEY);\n');
  return async () => {
    child.stdin.write('INSERT INTO orders SELECT coalesce(max(n), 0) + 1 FROM orders;\nSELECT max(n) FROM orders;\n');
    const { value } = await lines.next();
    return value ?? new Promise(() => {});
  };
}

/** Rewritten in place, as many engines do. */
function json() {
  const file = '/opt/engine/state/orders.json';
  const state = fs.existsSync(file) ? JSON.parse(fs.readFileSync(file, 'utf8')) : { last: 0, rest: Array.from({ length: 4000 }, (_, i) => i) };
  return () => {
    state.last++;
    fs.writeFileSync(file, JSON.stringify(state));
    return state.last;
  };
}

function ask(method, page, body) {
  return new Promise((resolve, reject) => {
    const options = { method, agent, headers: { 'Content-Type': 'application/json' }, signal: AbortSignal.timeout(30000) };
    https.request(`https://${relay}/v1/api/iserver${page}`, options, async answer => {
      const text = Buffer.concat(await answer.toArray().catch(() => [])).toString();
      if (answer.statusCode === 200) resolve(JSON.parse(text));
      else reject(new Error(`${answer.statusCode} ${text}`));
    }).on('error', reject).end(body && JSON.stringify(body));
  });
}

async function trade(record) {
  say('started');
  process.on('SIGTERM', () => process.exit());
  for (let resting; ; await sleep(Number(read('pause')) || 1000)) {
    if (!read('pause')) continue;
    const reference = `once-${store}-${await record()}@${instance}`;
    const order = { conid: 265598, side: 'BUY', quantity: 1, price: 1, orderType: 'LMT', tif: 'GTC', cOID: reference };
    const begun = performance.now();
    try {
      const [{ order_id: id }] = await ask('POST', `${account}/orders`, { orders: [order] });
      say('placed', { reference, took: performance.now() - begun });
      if (resting) await ask('DELETE', `${account}/order/${resting}`);
      resting = id;
    } catch (problem) {
      say('refused', { reference, why: problem.message });
    }
  }
}

trade({
  json,
  sqlite: () => database('sqlite3', '-bail', '-cmd', '.timeout 10000', '/opt/engine/state/orders.db'),
  postgres: () => database('/usr/lib/postgresql/bin/psql', '-qAt', '-v', 'ON_ERROR_STOP=1', '-h', 'db', '-U', 'postgres'),
}[store]());

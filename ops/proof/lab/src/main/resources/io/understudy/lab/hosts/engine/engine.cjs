// The trading engine of the story engine-follows. It keeps its orders and its daily job in SQLite.
//
//   trade   runs until SIGTERM: one order at its start, and more while the file lab/trade exists
//   job     places the day's order, unless that is marked as done; `jobs` does so again and again
//   stray   sends one order to each address in lab/addresses, as an instance that has outlived its leader
//
// Each order names its instance, for the broker's judge. The folder lab is not state: it stays on its host.
const { execFileSync, spawn } = require('node:child_process');
const fs = require('node:fs');
const http = require('node:http');
const https = require('node:https');
const { setTimeout: sleep } = require('node:timers/promises');

const DATABASE = '/opt/engine/state/engine.db';
const { UNDERSTUDY_RELAY: relay, UNDERSTUDY_EPOCH: epoch, UNDERSTUDY_HANDOVER: handover } = process.env;
const lab = name => `/opt/engine/lab/${name}`;
const read = name => fs.readFileSync(lab(name), 'utf8').trim();
const instance = `${read('node')}.${epoch}`;
const ca = fs.readFileSync('/etc/understudy/tls/authority.crt');

function say(event, more) {
  fs.appendFileSync(lab('log'), JSON.stringify({ at: Date.now(), event, instance, ...more }) + '\n');
}

function sql(statement) {
  return execFileSync('sqlite3', ['-cmd', '.timeout 10000', DATABASE, statement], { encoding: 'utf8' }).trim();
}

function ask(address, method, page, body) {
  return new Promise((resolve, reject) => {
    const options = { method, headers: { 'Content-Type': 'application/json' }, ca, signal: AbortSignal.timeout(address === relay ? 15000 : 3000) };
    https.request(`https://${address}/v1/api/iserver${page}`, options, async answer => {
      const text = Buffer.concat(await answer.toArray().catch(() => [])).toString();
      if (answer.statusCode === 200) resolve(text);
      else reject(new Error(`${answer.statusCode} ${text}`));
    }).on('error', reject).end(body && JSON.stringify(body));
  });
}

/** Returns its number at IBKR, or nothing. */
async function place(kind, address = relay) {
  const reference = `${kind}-${Date.now()}-${Math.floor(Math.random() * 1000)}@${instance}`;
  const order = { conid: 265598, side: 'BUY', quantity: 1, price: 1, orderType: 'LMT', tif: 'GTC', cOID: reference };
  try {
    if (kind !== 'stray') sql(`INSERT INTO orders VALUES ('${reference}')`);
    await ask(address, 'GET', '/accounts');
    const answer = await ask(address, 'POST', `/account/${read('account')}/orders`, { orders: [order] });
    if (!answer.includes('order_id')) throw new Error(answer);
    say('placed', { reference, address });
    return JSON.parse(answer)[0].order_id;
  } catch (problem) {
    say('refused', { reference, address, why: problem.message });
    return undefined;
  }
}

const everywhere = kind => Promise.all(read('addresses').split('\n').map(address => place(kind, address)));

async function ignoreSigterm() {
  say('ignored');
  for (;; await sleep(500)) await everywhere('stubborn');
}

async function trade() {
  say('started', { began: Math.round(performance.timeOrigin), relay, handover });
  process.on('SIGTERM', () => fs.existsSync(lab('stubborn')) ? ignoreSigterm() : process.exit());
  // With a connection that stays open, the newest rows are only in the write-ahead log.
  spawn('sqlite3', [DATABASE], { stdio: ['pipe', 'ignore', 'ignore'] }).stdin.write('.timeout 10000\nSELECT count(*) FROM orders;\n');
  let resting;
  http.createServer((_, answer) => answer.writeHead(resting ? 200 : 503, { 'Content-Type': 'text/plain; version=0.0.4' }).end(`engine_epoch ${epoch}\n`)).listen(8080);
  for (;; await sleep(500)) {
    if (resting && !fs.existsSync(lab('trade'))) continue;
    const next = await place('order');
    if (next && resting) await ask(relay, 'DELETE', `/account/${read('account')}/order/${resting}`).catch(() => say('uncancelled'));
    resting = next ?? resting;
  }
}

async function job() {
  const day = read('day');
  if (sql(`SELECT day FROM done WHERE day = '${day}'`)) return say('skipped', { day });
  if (!await place(`job-${day}`)) return;
  sql(`INSERT INTO done VALUES ('${day}')`);
  say('done', { day });
}

async function jobs() {
  process.on('SIGTERM', () => process.exit());
  for (;; await sleep(5000)) await job();
}

({ trade, job, jobs, stray: () => everywhere('stray') })[process.argv[2]]();

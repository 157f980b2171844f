// For the script prove: compares a report, and what the demo's broker has seen, with what is expected.
// node judge.cjs REPORT DRIVER VERB ARGUMENT...
const assert = require('node:assert/strict');
const fs = require('node:fs');
const path = require('node:path');
const { FACTS } = require('./facts.cjs');

const [file, driver, verb, ...words] = process.argv.slice(2);
const USER = 'demo-trader';
/** Of the cluster, its gateway, nodes, operator, user, accounts and machine. */
const NAMES = /demo|live|"[ab]"|witness|alice|U76543|127\.0|localhost|\//;
const playable = FACTS.filter(fact => fact.other && fact.api !== (driver === 'ib-gateway' ? 'rest' : 'tws')).map(fact => fact.name);

function report() {
  const text = fs.readFileSync(file, 'utf8');
  assert.doesNotMatch(text, NAMES);
  return JSON.parse(text);
}

const having = result => report().facts.filter(fact => fact.result === result).map(fact => fact.name);

async function broker(page, body) {
  const address = fs.readFileSync(path.join(path.dirname(process.env.UNDERSTUDY_CONFIG), 'simulated-broker'), 'utf8').trim();
  const answer = await fetch(`${address}/simulator/${page}`, body && { method: 'POST', body: JSON.stringify(body) });
  assert.ok(answer.ok, page);
  return answer.json();
}

const orders = () => broker(`orders/${USER}`);
const isOpen = order => !['Filled', 'Cancelled'].includes(order.status);
const isOwn = order => order.order_ref?.startsWith('paper-check-');

const VERBS = {
  playable: () => console.log(playable.join('\n')),
  write: (to, ...names) => fs.writeFileSync(to, JSON.stringify({ schema: 1, driver, facts: names.map(name => ({ name, result: 'differs' })) })),
  assumed() {
    assert.deepEqual(having('as assumed'), playable);
    assert.equal(report().driver, driver);
    console.log(fs.readFileSync(file, 'utf8'));
  },
  differ: (...names) => assert.deepEqual(having('differs'), names),
  unchecked: (name, reason) => assert.equal(report().facts.find(fact => fact.name === name).reason, reason),
  async unharmed() {
    const { violations, violationList } = await broker('report');
    assert.equal(violations, 0, JSON.stringify(violationList));
  },
  async clean(foreign) {
    const open = (await orders()).filter(isOpen);
    assert.deepEqual(open.filter(isOwn), []);
    assert.equal(open.length, Number(foreign));
    const bought = (await orders()).filter(order => order.status === 'Filled').reduce((sum, order) => sum + (order.side === 'BUY' ? 1 : -1), 0);
    assert.equal(bought, 0);
    await VERBS.unharmed();
  },
  'rest-foreign-order': async () => broker(`users/${USER}`, { orders: [...await orders(), { orderId: 77, conid: 265598, totalSize: 5, remainingQuantity: 5, price: '100' }] }),
  'remove-foreign-order': async () => broker(`users/${USER}`, { orders: (await orders()).filter(isOwn) }),
  'has-own-order': async () => process.exit((await orders()).some(order => isOwn(order) && isOpen(order)) ? 0 : 1),
  footprint: async () => console.log(JSON.stringify([await orders(), (await broker('report')).submissions])),
};

VERBS[verb](...words);

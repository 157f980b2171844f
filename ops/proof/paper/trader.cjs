// Everything that the check sends to IBKR passes here, so its rules of harmlessness are all in this file.
const fs = require('node:fs');
const path = require('node:path');
const { setTimeout: sleep } = require('node:timers/promises');
const { Unchecked, Stop } = require('./problems.cjs');

const SHARE = { conid: 265598, symbol: 'AAPL' };
/** In USD. No buyer gets the share for that. */
const FAR_PRICE = 10;
/** Begins the reference of each order of the check, in every run. */
const PREFIX = 'paper-check-';
const CONNECT_MAX = 60000;
const FILL_MAX = 20000;

/** Polls until the answer is true, or the time is over. */
async function within(limit, question) {
  for (const end = Date.now() + limit; ; await sleep(1000)) {
    if (await question()) return true;
    if (Date.now() > end) return false;
  }
}

class Trader {
  #count = 0;
  #run = Date.now().toString(36);
  /** The orders of this run that may be open, also if IBKR does not list them. */
  #placed = new Map();

  /** `note` is the file that remembers a purchase until the share is sold again. */
  constructor(api, operator, options, note) {
    Object.assign(this, { api, operator, options, note });
  }

  /** Connects to the leader, and goes on only with a paper account. Called after each login. */
  async connect() {
    const Client = require(`./${this.api}.cjs`);
    this.close();
    let accounts;
    let problem = new Unchecked('no-answer', 'no node serves');
    await within(CONNECT_MAX, async () => {
      const { cell, serves } = await this.operator.look();
      if (!serves) return false;
      const [, host, port] = /^\[?(.*?)]?:(\d+)$/.exec(cell.relay) ?? [];
      if (!host) throw new Stop('the leader names no address of its relay');
      const client = new Client({ host, port: Number(port) }, { ...this.options, share: SHARE });
      try {
        accounts = await client.open();
        if (accounts.length === 0 || !accounts.every(account => /^D[A-Z0-9]+$/.test(account))) throw new Stop('IBKR names an account that is not a paper account');
        this.client = client;
      } catch (failure) {
        client.close();
        if (!(failure instanceof Unchecked)) throw failure;
        problem = failure;
      }
      return this.client;
    });
    if (!this.client) throw new Stop(`the relay cannot be used from this host (${problem.message}); run the check on a node or a trading host`);
    [this.account, this.otherAccount] = this.accounts = accounts;
  }

  close() {
    this.client?.close();
    this.client = undefined;
  }

  /** An order for one share that will rest. */
  draft(fields) {
    return { account: this.account, reference: `${PREFIX}${this.#run}-${++this.#count}`, side: 'BUY', price: FAR_PRICE, ...fields };
  }

  async place(order = this.draft()) {
    return this.remember(order, await this.client.place(order));
  }

  remember(order, id) {
    const placed = { ...order, id };
    this.#placed.set(String(id), placed);
    return placed;
  }

  async cancel(order) {
    if (!order.reference.startsWith(PREFIX)) throw new Error('this is not an order of the check');
    this.#placed.delete(String(order.id));
    await this.client.cancel(order);
  }

  /** The listed orders with that order's reference. */
  async find(order) {
    return (await this.client.orders(order.account)).filter(row => row.reference === order.reference);
  }

  /** Returns whether that order has ended. Sends nothing unless IBKR lists it, and no other open order. */
  async cancelAllWith(order) {
    const open = (await this.client.orders(order.account)).filter(row => row.open);
    if (!open.some(row => row.reference === order.reference) || !open.every(row => row.reference.startsWith(PREFIX))) throw new Unchecked('other-orders');
    await this.client.cancelAll(order.account);
    const ended = await within(FILL_MAX / 2, async () => !(await this.find(order)).some(row => row.open));
    if (ended) this.#placed.delete(String(order.id));
    return ended;
  }

  /** Returns the purchase. The share is sold at once, so that no takeover finds a difference in positions. */
  async buyAndSell() {
    const before = await this.client.shares(this.account);
    fs.mkdirSync(path.dirname(this.note), { recursive: true, mode: 0o700 });
    fs.writeFileSync(`${this.note}.new`, JSON.stringify({ account: this.account, before }), { mode: 0o600 });
    fs.renameSync(`${this.note}.new`, this.note);
    const order = await this.place(this.draft({ price: undefined }));
    const filled = await within(FILL_MAX, async () => await this.client.shares(this.account) > before);
    if (!filled) {
      await this.cancel(order).catch(ignoreUnchecked);
      throw new Unchecked('no-fill');
    }
    this.#placed.delete(String(order.id));
    if ((await this.#sell()).length > 0) throw new Stop('the share could not be sold');
    return order;
  }

  /** Cancels the orders of this run that may be open. A refusal means that the order has ended; `tidy` makes sure. */
  async cancelPlaced() {
    for (const order of [...this.#placed.values()]) await this.cancel(order).catch(ignoreUnchecked);
  }

  /** Removes what this run or an earlier one has left. Returns a sentence for each thing that stays. */
  async tidy() {
    await this.cancelPlaced();
    const left = [];
    for (const account of this.accounts.slice(0, this.api === 'rest' ? 2 : 1)) {
      for (const order of await this.client.orders(account)) {
        if (order.open && order.reference.startsWith(PREFIX)) {
          await this.cancel(order).catch(problem => left.push(`the order ${order.reference} (${problem.message})`));
        }
      }
    }
    return [...left, ...await this.#sell()];
  }

  async #sell() {
    if (!fs.existsSync(this.note)) return [];
    const { account, before } = JSON.parse(fs.readFileSync(this.note, 'utf8'));
    const left = [`one share of ${SHARE.symbol}`];
    if (!this.accounts.includes(account)) return left;
    // Any other number means that the purchase failed, that the sale succeeded, or that somebody else has traded.
    const held = async () => await this.client.shares(account) === before + 1;
    if (await held()) {
      const sale = await this.place(this.draft({ account, side: 'SELL', price: undefined }));
      if (!await within(FILL_MAX, async () => !await held())) {
        await this.cancel(sale).catch(ignoreUnchecked);
        return left;
      }
      this.#placed.delete(String(sale.id));
    }
    fs.rmSync(this.note);
    return [];
  }
}

function ignoreUnchecked(problem) {
  if (!(problem instanceof Unchecked)) throw problem;
}

module.exports = { Trader, within, ignoreUnchecked };

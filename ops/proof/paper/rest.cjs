// The check as a trading program of the Web API. The relay keeps it within IBKR's limits.
const https = require('node:https');
const { setTimeout: sleep } = require('node:timers/promises');
const { Unchecked, Stop } = require('./problems.cjs');

const ANSWER_MAX = 70000;
const NOT_SENT_MAX = 60000;
const QUESTIONS_MAX = 6;
const ENDED = ['Filled', 'Cancelled'];

module.exports = class Rest {
  constructor(relay, { authorities, token, share }) {
    Object.assign(this, { relay, authorities, token, share });
  }

  /** Returns the accounts. */
  async open() {
    const { accounts, selectedAccount, isPaper } = await this.read('/iserver/accounts');
    if (!Array.isArray(accounts)) throw new Unchecked('no-answer');
    if (isPaper === false) throw new Stop('IBKR says that this is not a paper user name');
    return accounts.includes(selectedAccount) ? [selectedAccount, ...accounts.filter(each => each !== selectedAccount)] : accounts;
  }

  close() {}

  /** IBKR's first list of a session is empty, whatever was ordered, so an empty one is read again. */
  async orders(account, query = '') {
    const list = async () => (await this.read(`/iserver/account/orders?accountId=${account}${query}`)).orders ?? [];
    let rows = await list();
    if (rows.length === 0 && !query) rows = await list();
    return rows.map(row => ({ id: row.orderId, account: row.acct ?? row.account, reference: row.order_ref ?? '', open: !ENDED.includes(row.status) }));
  }

  /** The references of the executions. Here too, the first answer may be incomplete. */
  async fills() {
    await this.read('/iserver/account/trades');
    const rows = await this.read('/iserver/account/trades');
    return Array.isArray(rows) ? rows.map(row => row.order_ref) : [];
  }

  async shares(account) {
    const rows = await this.read(`/portfolio2/${account}/positions`);
    if (!Array.isArray(rows)) throw new Unchecked('no-answer');
    return Number(rows.find(row => Number(row.conid) === this.share.conid)?.position ?? 0);
  }

  /** Confirms IBKR's questions, and returns the order's id. */
  async place(order) {
    return this.confirm(await this.send(order));
  }

  async change(order) {
    await this.confirm(await this.call('POST', `/iserver/account/${order.account}/order/${order.id}`, this.fields(order)));
  }

  async cancel(order) {
    const answer = await this.call('DELETE', `/iserver/account/${order.account}/order/${order.id}`);
    if (answer.status !== 200 || answer.body.error) throw this.refusal(answer);
  }

  /** In the form that the daemon sends. */
  async cancelAll(account) {
    await this.call('DELETE', `/iserver/account/${account}/order/-1?manualIndicator=true&extOperator=understudy`);
  }

  /** Sends an order, and leaves a question about it open. */
  send(order) {
    return this.call('POST', `/iserver/account/${order.account}/orders`, { orders: [{ ...this.fields(order), cOID: order.reference }] });
  }

  async confirm(first) {
    let answer = first;
    for (let asked = 0; asked < QUESTIONS_MAX && this.asks(answer); asked++) {
      answer = await this.call('POST', `/iserver/reply/${answer.body[0].id}`, { confirmed: true });
    }
    if (!answer.body[0]?.order_id) throw this.refusal(answer);
    return answer.body[0].order_id;
  }

  asks(answer) {
    return Boolean(answer.body[0]?.id && !answer.body[0].order_id);
  }

  fields({ account, side, price }) {
    return { acctId: account, conid: this.share.conid, side, quantity: 1, tif: 'DAY', orderType: price ? 'LMT' : 'MKT', price };
  }

  refusal({ status, body }) {
    return new Unchecked('refused', JSON.stringify(body).slice(0, 200), status);
  }

  async read(path) {
    const answer = await this.call('GET', path);
    if (answer.status !== 200) throw this.refusal(answer);
    return answer.body;
  }

  /** Repeats only what the relay has not sent. */
  async call(method, path, body) {
    for (const end = Date.now() + NOT_SENT_MAX; ; await sleep(1000)) {
      const answer = await this.once(method, path, body).catch(problem => { throw new Unchecked('no-answer', problem.message); });
      if (answer.status === 429) throw new Stop('IBKR has answered 429, too many requests');
      if (!answer.notSent || Date.now() > end) return answer;
    }
  }

  once(method, path, body) {
    const headers = { 'User-Agent': 'paper-check', ...(body && { 'Content-Type': 'application/json' }), ...(this.token && { Authorization: `Bearer ${this.token}` }) };
    const options = { ...this.relay, method, path: `/v1/api${path}`, headers, ca: this.authorities, agent: false, signal: AbortSignal.timeout(ANSWER_MAX) };
    return new Promise((resolve, reject) => {
      https.request(options, answer => {
        const parts = [];
        answer.on('data', part => parts.push(part)).on('error', reject).on('end', () => {
          let parsed;
          try {
            parsed = JSON.parse(Buffer.concat(parts)) ?? {};
          } catch {
            parsed = { error: 'not JSON' };
          }
          resolve({ status: answer.statusCode, body: parsed, notSent: answer.statusCode === 503 && 'retry-after' in answer.headers });
        });
      }).on('error', reject).end(body && JSON.stringify(body));
    });
  }
};

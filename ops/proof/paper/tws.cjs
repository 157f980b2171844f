// The check as a trading program of the TWS API, with @stoqey/ib as it comes.
const { IBApi, EventName } = require('@stoqey/ib');
const { Unchecked } = require('./problems.cjs');

/** Always the same, because only the client that placed an order can cancel it. */
const CLIENT_ID = 9056;
const ANSWER_MAX = 15000;
/** Above all order ids. */
const REQUEST = 2000000000;
const ENDED = ['Filled', 'Cancelled', 'ApiCancelled'];

/** A cancellation, an order that waits for the market's opening, or a preset that was applied. */
const isRemark = code => [202, 399, 10349].includes(code) || (code >= 2100 && code < 2200);

module.exports = class Tws {
  constructor(relay, { share }) {
    this.contract = { conId: share.conid, symbol: share.symbol, secType: 'STK', exchange: 'SMART', currency: 'USD' };
    this.ib = new IBApi({ ...relay, clientId: CLIENT_ID });
    // Without a listener, an error that concerns no request would end the process.
    this.ib.on(EventName.error, () => {});
    this.ib.on(EventName.nextValidId, id => { this.nextId = id; });
    this.ib.on(EventName.managedAccounts, list => { this.accounts = list.split(',').filter(Boolean); });
  }

  /** Returns the accounts. */
  async open() {
    await this.ask(() => this.ib.connect(), EventName.nextValidId);
    if (!this.accounts) await this.ask(() => this.ib.reqManagedAccts(), EventName.managedAccounts);
    return this.accounts;
  }

  close() {
    this.ib.disconnect();
  }

  /** Those of all clients and accounts. Another client's order has no reference here, so it never counts as one of the check. */
  async orders() {
    const rows = await this.collect(EventName.openOrder, () => this.ask(() => this.ib.reqAllOpenOrders(), EventName.openOrderEnd));
    return rows.map(([id, , order, state]) =>
      ({ id, account: order.account, reference: order.clientId === CLIENT_ID ? order.orderRef ?? '' : '', open: !ENDED.includes(state.status) }));
  }

  /** The references of the executions. */
  async fills() {
    const rows = await this.collect(EventName.execDetails, () => this.ask(() => this.ib.reqExecutions(REQUEST, {}), EventName.execDetailsEnd, REQUEST));
    return rows.map(([, , execution]) => execution.orderRef);
  }

  async shares(account) {
    const rows = await this.collect(EventName.position, () => this.ask(() => this.ib.reqPositions(), EventName.positionEnd));
    this.ib.cancelPositions();
    return Number(rows.findLast(([owner, { conId }]) => owner === account && conId === this.contract.conId)?.[2] ?? 0);
  }

  /** Returns the order's id. */
  async place(order) {
    const id = this.nextId++;
    await this.change({ ...order, id });
    return id;
  }

  change({ id, account, reference, side, price }) {
    const fields = { account, orderRef: reference, action: side, totalQuantity: 1, tif: 'DAY', orderType: price ? 'LMT' : 'MKT', lmtPrice: price, transmit: true };
    const fits = (shown, _, order) => shown === id && (!price || order.lmtPrice === price);
    return this.ask(() => this.ib.placeOrder(id, this.contract, fields), EventName.openOrder, id, fits);
  }

  cancel({ id }) {
    return this.ask(() => this.ib.cancelOrder(id), EventName.orderStatus, id, (shown, status) => shown === id && ENDED.includes(status));
  }

  async cancelAll() {
    this.ib.reqGlobalCancel();
  }

  /** Whether the time comes within that many milliseconds. */
  tellsTime(limit) {
    return this.ask(() => this.ib.reqCurrentTime(), EventName.currentTime, undefined, undefined, limit).then(() => true, () => false);
  }

  async collect(event, request) {
    const rows = [];
    const note = (...row) => rows.push(row);
    this.ib.on(event, note);
    await request().finally(() => this.ib.off(event, note));
    return rows;
  }

  /** Sends a request, and waits for the event that answers it, or for an error about that id or about the connection. */
  ask(send, event, id, fits = () => true, limit = ANSWER_MAX) {
    return new Promise((resolve, reject) => {
      const listeners = [
        [event, (...answer) => fits(...answer) && end()],
        [EventName.disconnected, () => end(new Unchecked('no-answer', 'the connection has ended'))],
        [EventName.error, (error, code, about) => {
          if (code >= 500 && code < 600) end(new Unchecked('no-answer', error.message, code));
          else if (about === id && !isRemark(code)) end(new Unchecked('refused', error.message, code));
        }],
      ];
      const timer = setTimeout(() => end(new Unchecked('no-answer')), limit);
      const end = problem => {
        clearTimeout(timer);
        listeners.forEach(each => this.ib.off(...each));
        if (problem) reject(problem);
        else resolve();
      };
      listeners.forEach(each => this.ib.on(...each));
      send();
    });
  }
};

// The engine's connection to the TWS API, with @stoqey/ib as it comes.
const { IBApi, EventName } = require('@stoqey/ib');

const CLIENT_ID = 7;
const GREETING_MAX = 1000;
const SILENCE_MAX = 6000;
const ID_IN_USE = 326;
const IBKR_LOST = 1100;
/** It may only mean that the gateway has lost IBKR, so the request is repeated on the next connection. */
const REJECTED = 201;
const CANCELLED = 202;
/** The gateway's own refusal. The order stays as it was, so this request is repeated too. */
const READ_ONLY = 321;
/** In a halt, or while positions differ, a new order gets REJECTED with these words, and a change or cancellation a warning. */
const RELAY_REFUSES = 'Understudy refuses orders while';
/** Above all order ids, so that an error about market data is not taken for one about an order. */
const REQUEST = 2000000000;

const contract = ({ conid, symbol }) => ({ conId: conid, symbol, secType: 'STK', exchange: 'SMART', currency: 'USD' });

const priceField = order => (order.type === 'STP' ? 'auxPrice' : 'lmtPrice');

const execution = ({ conId }, { execId, time, orderRef, side, shares }) =>
  ({ id: execId, time, reference: orderRef, conid: conId, quantity: side === 'BOT' ? shares : -shares });

module.exports = class {
  constructor(node, settings, engine) {
    this.account = settings.account;
    this.engine = engine;
    this.ib = new IBApi({ host: node.host, port: node.port, clientId: CLIENT_ID + (settings.program ?? 0) });
    this.ib.on(EventName.disconnected, () => this.lose('disconnected'));
    this.ib.on(EventName.info, (text, code) => {
      if (code === ID_IN_USE || code === IBKR_LOST) this.lose(`${code} ${text}`);
    });
    this.ib.on(EventName.error, (error, code, id) => {
      if (code >= 500 && code < 600) this.lose(`${code} ${error.message}`);
      else if (id === this.awaited?.id && code !== CANCELLED) {
        const readOnly = code === READ_ONLY || error.message.includes(RELAY_REFUSES);
        this.awaited?.end(Object.assign(new Error(`${code} ${error.message}`), { refused: code !== REJECTED && !readOnly, readOnly }));
      }
    });
    // Like most engines, it takes the gateway's word for the next id.
    this.ib.on(EventName.nextValidId, id => { this.nextId = id; });
    this.ib.on(EventName.execDetails, (request, what, fill) => {
      if (request === REQUEST) this.listed.push(execution(what, fill));
      else engine.book(execution(what, fill));
    });
    this.ib.once(EventName.tickPrice, () => engine.say('quoted', { node: node.name }));
  }

  async open() {
    const greeting = setTimeout(() => this.lose('no greeting'), GREETING_MAX);
    this.ib.once(EventName.server, () => clearTimeout(greeting));
    await this.ask(() => this.ib.connect(), EventName.nextValidId);
    this.ib.reqMktData(REQUEST + 1, contract({ conid: 265598, symbol: 'AAPL' }), '', false, false);
    // A list that is late lacks the last fills before the connection, and no event reports them.
    this.lateFills = setTimeout(() => this.lost || this.ib.reqExecutions(REQUEST + 2, {}), this.engine.LIST_LAG);
  }

  quote(instrument, times, ticked) {
    this.ib.on(EventName.tickPrice, ticked);
    for (let i = 0; i < times; i++) this.ib.reqMktData(REQUEST + 3 + i, contract(instrument), '', false, false);
  }

  async positions() {
    const held = {};
    const note = (_, { conId }, quantity) => { held[conId] = quantity; };
    this.ib.on(EventName.position, note);
    await this.ask(() => this.ib.reqPositions(), EventName.positionEnd);
    this.ib.off(EventName.position, note);
    this.ib.cancelPositions();
    return held;
  }

  async lists() {
    return { open: await this.openOrders(), executions: await this.executions() };
  }

  async openOrders() {
    const open = new Map();
    const note = (id, _, order) => open.set(order.orderRef, id);
    this.ib.on(EventName.openOrder, note);
    await this.ask(() => this.ib.reqOpenOrders(), EventName.openOrderEnd);
    this.ib.off(EventName.openOrder, note);
    return open;
  }

  async executions() {
    this.listed = [];
    await this.ask(() => this.ib.reqExecutions(REQUEST, {}), EventName.execDetailsEnd, REQUEST, request => request === REQUEST);
    return this.listed;
  }

  /** The gateway holds the parts of a bracket back until the last one comes. */
  async place(order) {
    if (this.lost) throw this.lost;
    const parts = [order, ...order.children].map(part => ({ ...part, id: this.nextId++ }));
    parts.forEach(({ reference, id }) => this.engine.say('numbered', { reference, id }));
    parts.slice(1).forEach(child => { child.parentId = parts[0].id; });
    parts.slice(0, -1).forEach(part => this.send(part, false));
    await this.change(parts.at(-1));
    return parts[0].id;
  }

  change(order) {
    const fits = (id, _, shown) => id === order.id && Math.abs(shown[priceField(order)] - order.price) < 0.001;
    return this.ask(() => this.send(order, true), EventName.openOrder, order.id, fits);
  }

  send(order, transmit) {
    this.ib.placeOrder(order.id, contract(order), {
      account: this.account, orderRef: order.reference, action: order.side, totalQuantity: order.quantity,
      orderType: order.type, [priceField(order)]: order.price, tif: 'GTC', parentId: order.parentId, transmit,
    });
  }

  cancel(order) {
    return this.ask(() => this.ib.cancelOrder(order.id), EventName.orderStatus, order.id, (id, status) => id === order.id && status === 'Cancelled');
  }

  close() {
    clearTimeout(this.lateFills);
    this.ib.disconnect();
  }

  /** Sends a request, and waits for the event that answers it. A lost host closes nothing, so silence ends the connection too. */
  ask(send, event, id, fits = () => true) {
    return new Promise((resolve, reject) => {
      if (this.lost) throw this.lost;
      const timer = setTimeout(() => this.lose('no answer'), SILENCE_MAX);
      const hear = (...answer) => { if (fits(...answer)) end(); };
      const end = problem => {
        clearTimeout(timer);
        this.ib.off(event, hear);
        this.awaited = undefined;
        if (problem) reject(problem);
        else resolve();
      };
      this.awaited = { id, end };
      this.ib.on(event, hear);
      send();
    });
  }

  lose(why) {
    this.lost ??= new Error(why);
    this.awaited?.end(this.lost);
  }
};

// The engine's connection to the TWS API, with @stoqey/ib as it comes.
const { IBApi, EventName } = require('@stoqey/ib');

const CLIENT_ID = 7;
const SILENCE_MAX = 10000;
const ID_IN_USE = 326;
const IBKR_LOST = 1100;
const CANCELLED = 202;
/** Above all order ids, so that an error about market data is not taken for one about an order. */
const REQUEST = 2000000000;

const contract = ({ conid, symbol }) => ({ conId: conid, symbol, secType: 'STK', exchange: 'SMART', currency: 'USD' });

const execution = ({ conId }, { execId, orderRef, side, shares }) =>
  ({ id: execId, reference: orderRef, conid: conId, quantity: side === 'BOT' ? shares : -shares });

module.exports = class {
  constructor(node, settings, engine) {
    this.account = settings.account;
    this.engine = engine;
    this.ib = new IBApi({ host: node.host, port: node.port, clientId: CLIENT_ID });
    this.ib.on(EventName.disconnected, () => this.lose('disconnected'));
    this.ib.on(EventName.info, (text, code) => {
      if (code === ID_IN_USE || code === IBKR_LOST) this.lose(`${code} ${text}`);
    });
    this.ib.on(EventName.error, (error, code, id) => {
      if (code >= 500 && code < 600) this.lose(`${code} ${error.message}`);
      else if (id === this.awaited?.id && code !== CANCELLED) {
        this.awaited?.end(Object.assign(new Error(`${code} ${error.message}`), { refused: true }));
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
    await this.ask(() => this.ib.connect(), EventName.nextValidId);
    this.ib.reqMktData(REQUEST + 1, contract({ conid: 265598, symbol: 'AAPL' }), '', false, false);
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
    await this.ask(() => this.ib.reqExecutions(REQUEST, {}), EventName.execDetailsEnd);
    return this.listed;
  }

  async place(order) {
    if (this.lost) throw this.lost;
    const id = this.nextId++;
    this.engine.say('numbered', { reference: order.reference, id });
    await this.change({ ...order, id });
    return id;
  }

  change(order) {
    const fields = {
      account: this.account, orderRef: order.reference, action: order.side, totalQuantity: order.quantity,
      orderType: 'LMT', lmtPrice: order.price, tif: 'GTC', transmit: true,
    };
    const send = () => this.ib.placeOrder(order.id, contract(order), fields);
    return this.ask(send, EventName.openOrder, order.id, (id, _, shown) => id === order.id && Math.abs(shown.lmtPrice - order.price) < 0.001);
  }

  cancel(order) {
    return this.ask(() => this.ib.cancelOrder(order.id), EventName.orderStatus, order.id, (id, status) => id === order.id && status === 'Cancelled');
  }

  close() {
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

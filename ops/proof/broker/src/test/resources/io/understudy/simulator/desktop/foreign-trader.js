// Trades a resting order as any program would that is written with @stoqey/ib: node foreign-trader.js PORT
const { once } = require('node:events');
const { IBApi, EventName } = require('@stoqey/ib');
const ib = new IBApi({ host: '127.0.0.1', port: +process.argv[2], clientId: 7 });
const say = (...a) => console.log(...a);
const stock = { symbol: 'AAPL', secType: 'STK', exchange: 'SMART', currency: 'USD' };
const order = { action: 'BUY', totalQuantity: 10, orderType: 'LMT', lmtPrice: 150, tif: 'GTC', orderRef: 'mine', transmit: true };
const algorithm = { algoStrategy: 'Adaptive', algoParams: [{ tag: 'adaptivePriority', value: 'Normal' }] };

function until(event, wanted = () => true) {
  return new Promise(resolve => ib.on(event, (...a) => wanted(...a) && resolve(a)));
}

async function trade() {
  const [id] = await once(ib, EventName.nextValidId);
  ib.reqContractDetails(100, stock);
  await until(EventName.contractDetailsEnd);
  ib.reqMktData(101, stock, '', true, false);
  await until(EventName.tickSnapshotEnd);
  const prices = new Set();
  ib.reqMktData(102, stock, '', false, false);
  await until(EventName.tickPrice, (request, type, price) => request === 102 && type === 4 && prices.add(price).size > 1);
  ib.cancelMktData(102);
  ib.reqAccountUpdatesMulti(103, 'U1234567', '', false);
  await until(EventName.accountUpdateMultiEnd);
  ib.placeOrder(id, stock, { ...order, whatIf: true });
  ib.placeOrder(id + 1, stock, { ...order, ...algorithm, whatIf: true });
  ib.placeOrder(id + 2, stock, { ...order, transmit: false });
  ib.placeOrder(id + 3, stock, { ...order, ...algorithm });
  ib.placeOrder(id + 3, stock, { ...order, lmtPrice: 151 });
  ib.cancelOrder(id + 3);
  ib.reqCompletedOrders(true);
  await until(EventName.completedOrdersEnd);
  ib.disconnect();
}

ib.on(EventName.error, (e, code, id) => say('error', id, code, e.message));
ib.on(EventName.contractDetails, (id, d) => say('contract', d.contract.conId, d.contract.primaryExch, d.minTick));
ib.on(EventName.accountUpdateMulti, (id, acc, model, tag, value) => tag === 'TotalCashValue' && say('cash', acc, value));
ib.on(EventName.openOrder, (id, c, o, s) => say(o.whatIf ? 'whatIf' : 'openOrder', id, c.conId, o.whatIf ? s.initMarginChange : o.lmtPrice, s.status));
ib.on(EventName.completedOrder, (c, o, s) => say('completed', c.symbol, o.orderRef, o.lmtPrice, s.status, s.completedStatus));
setTimeout(() => { say('TIMEOUT'); process.exit(1); }, 20000).unref();
trade();
ib.connect();

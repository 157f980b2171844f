// Uses the simulated API as any program would that is written with @stoqey/ib: node foreign-client.js PORT
const { IBApi, EventName } = require('@stoqey/ib');
const ib = new IBApi({ host: '127.0.0.1', port: +process.argv[2], clientId: 7 });
const say = (...a) => console.log(...a);
let orderId;
ib.on(EventName.server, v => say('server', v));
ib.on(EventName.managedAccounts, a => say('accounts', a));
ib.on(EventName.error, (e, code, id) => say('error', id, code, e.message));
ib.on(EventName.nextValidId, id => { orderId = id; ib.reqCurrentTime(); });
ib.on(EventName.currentTime, t => { say('time', Math.abs(t - Date.now() / 1000) < 60); ib.reqPositions(); });
ib.on(EventName.position, (acc, c, pos, cost) => say('position', acc, c.conId, c.localSymbol, pos, cost));
ib.on(EventName.positionEnd, () => ib.cancelPositions().reqAllOpenOrders());
ib.on(EventName.openOrder, (id, c, o, s) => say('openOrder', id, c.localSymbol, o.action, o.totalQuantity, o.orderType, s.status));
ib.on(EventName.orderStatus, (id, status, filled, left) => say('orderStatus', id, status, filled, left));
ib.on(EventName.openOrderEnd, () => ib.reqAccountSummary(9, 'All', 'NetLiquidation,TotalCashValue'));
ib.on(EventName.accountSummary, (id, acc, tag, value, currency) => say('summary', acc, tag, value, currency));
ib.on(EventName.accountSummaryEnd, () => ib.cancelAccountSummary(9).placeOrder(orderId,
  { conId: 265598, symbol: 'AAPL', secType: 'STK', exchange: 'SMART', currency: 'USD' },
  { action: 'BUY', totalQuantity: 10, orderType: 'MKT', tif: 'DAY', account: 'U1234567', transmit: true }));
ib.on(EventName.execDetails, (id, c, e) => say('execution', c.symbol, e.side, e.shares, e.price));
ib.on(EventName.commissionReport, r => { say('commission', r.commission, r.currency); ib.disconnect(); });
setTimeout(() => { say('TIMEOUT'); process.exit(1); }, 20000).unref();
ib.connect();

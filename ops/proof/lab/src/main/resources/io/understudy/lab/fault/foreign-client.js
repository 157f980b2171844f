// A trading program that knows two addresses: node foreign-client.js HOST:PORT HOST:PORT
// Whenever it gets a connection, it places an order that rests, buys a share and sells it again.
// When the connection ends, it tries the next address.
const { IBApi, EventName } = require('@stoqey/ib');
const addresses = process.argv.slice(2);
const share = { conId: 265598, symbol: 'AAPL', secType: 'STK', exchange: 'SMART', currency: 'USD' };
const resting = { action: 'BUY', totalQuantity: 1, orderType: 'LMT', lmtPrice: 1.5, tif: 'DAY', transmit: true };
const PATIENCE = 3000;

function trade(turn) {
  const address = addresses[turn % addresses.length];
  const [host, port] = address.split(':');
  const ib = new IBApi({ host, port: +port, clientId: 7 });
  let ended = false;
  const left = ['BUY', 'SELL'];
  let orderId;
  const next = () => {
    if (!ended) {
      ended = true;
      clearTimeout(patience);
      ib.disconnect();
      setTimeout(() => trade(turn + 1), 200);
    }
  };
  const patience = setTimeout(next, PATIENCE);
  const order = () => ib.placeOrder(orderId++, share, { action: left.shift(), totalQuantity: 1, orderType: 'MKT', tif: 'DAY', transmit: true });
  ib.on(EventName.disconnected, () => { console.log('disconnected from ' + address); next(); });
  ib.on(EventName.error, (error, code) => { if (code >= 500 && code < 600) next(); else console.log('error', code, error.message); });
  ib.on(EventName.nextValidId, id => { clearTimeout(patience); orderId = id; ib.placeOrder(orderId++, share, resting); order(); });
  ib.on(EventName.execDetails, () => { if (left.length) order(); else console.log('traded through ' + address); });
  ib.connect();
}

trade(0);

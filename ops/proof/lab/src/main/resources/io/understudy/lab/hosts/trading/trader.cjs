// trader.cjs HOST:PORT NAME [forever]: places an order with the reference NAME-TIME over the TWS API.
// With "forever" it places one each second, and connects again whenever it has to. It then numbers
// its orders as NAME-NODE-nNUMBER-vVERSIONrRISK-TIME, with the version of its image and a variable. It keeps
// their count and its highest order id in /state, writes a log, and answers on port 8000.
// If /opt/numbers-in-db exists, it takes the numbers from the database of the service db.
// With the variable JOB_CLIENT it has that client id, and waits for the status of its one order.
'use strict';
const { execFileSync } = require('node:child_process');
const fs = require('node:fs');
const http = require('node:http');
const net = require('node:net');

const [host, port] = process.argv[2].split(':');
const name = process.argv[3];
const forever = process.argv[4] === 'forever';
const job = process.env.JOB_CLIENT;

const read = (file) => fs.readFileSync(file, 'utf8').trim();

function frame(text) {
  const length = Buffer.alloc(4);
  length.writeUInt32BE(text.length);
  return Buffer.concat([length, Buffer.from(text)]);
}
const message = (fields) => frame(`${fields.replaceAll(',', '\0')}\0`);

// An empty table begins at 1 again. Returns 0 while the database does not answer.
function numberFromDatabase() {
  const psql = `/usr/lib/postgresql/${fs.readdirSync('/usr/lib/postgresql')[0]}/bin/psql`;
  const sql = `create table if not exists orders (number int primary key);
    insert into orders (number) select coalesce(max(number), 0) + 1 from orders returning number`;
  try {
    const options = { timeout: 3000, encoding: 'utf8', stdio: ['ignore', 'pipe', 'pipe'] };
    return Number(execFileSync(psql, ['-h', 'db', '-U', 'postgres', '-XAtqc', sql], options));
  } catch (error) {
    console.error(error.message);
    return 0;
  }
}

// Records an order before it is sent, and returns its id and its name, or nothing if it has no number.
function next(offered) {
  if (!forever) return [offered, name];
  const last = fs.existsSync('/state/last') ? JSON.parse(fs.readFileSync('/state/last', 'utf8')) : { count: 0, id: 0 };
  const count = fs.existsSync('/opt/numbers-in-db') ? numberFromDatabase() : last.count + 1;
  if (!count) return [];
  const order = { count, id: Math.max(offered, last.id + 1) };
  fs.writeFileSync('/state/next', JSON.stringify(order));
  fs.renameSync('/state/next', '/state/last');
  return [order.id, `${name}-${read('/etc/node')}-n${order.count}-v${read('/version')}r${process.env.RISK}`];
}
if (forever) {
  setInterval(() => fs.appendFileSync('/state/trader.log', `${new Date().toISOString()} a tick\n`), 50);
  http.createServer((request, answer) => answer.end(request.url)).listen(8000);
}
process.on('SIGTERM', () => process.exit(0));

function connect() {
  const socket = net.connect({ host, port, timeout: job ? 10000 : 4000 });
  let received = Buffer.alloc(0);
  let greeted = false;
  let id = 0;
  let timer;
  const place = () => {
    const [own, reference] = next(id);
    if (!reference) return;
    socket.write(message(`3,${own},265598,AAPL,STK,,0,,,SMART,,USD,,,,,BUY,1,LMT,1.5,,DAY,,,,0,${reference}-${Date.now()},1`));
  };
  const take = (fields) => {
    if (!greeted) {
      greeted = true;
      socket.write(message(`71,2,${forever ? 1 : (job ?? 77)},`));
    } else if (fields[0] === '9' && id === 0) {
      id = Number(fields[2]);
      place();
      timer = forever ? setInterval(place, 1000) : setTimeout(() => socket.destroy(), job ? 10000 : 1000);
    } else if (job && fields[0] === '3' && id !== 0) {
      socket.destroy();
    }
  };
  socket.write(Buffer.concat([Buffer.from('API\0'), frame('v100..176')]));
  socket.on('data', (bytes) => {
    received = Buffer.concat([received, bytes]);
    while (received.length >= 4 && received.length >= 4 + received.readUInt32BE()) {
      const end = 4 + received.readUInt32BE();
      take(received.toString('utf8', 4, end).split('\0'));
      received = received.subarray(end);
    }
  });
  socket.on('timeout', () => socket.destroy());
  socket.on('error', () => {});
  socket.on('close', () => {
    clearInterval(timer);
    if (forever) setTimeout(connect, 1000);
  });
}

connect();

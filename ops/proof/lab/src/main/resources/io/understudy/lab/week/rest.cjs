// The engine's connection to the REST endpoint.
const { randomBytes } = require('node:crypto');
const fs = require('node:fs');
const https = require('node:https');
const tls = require('node:tls');
const { setTimeout: sleep } = require('node:timers/promises');

const HANDSHAKE_MAX = 1000;
/** The relay may hold an order for 8 s. */
const SILENCE_MAX = 10000;
const SESSION_CHECK_PAUSE = 1000;
/** IBKR answers each list once in five seconds, and the daemon needs its turns too. */
const LIST_PAUSE = 6000;
const ENDED = ['Filled', 'Cancelled'];

const refusal = answer => Object.assign(new Error(JSON.stringify(answer)), { refused: true });

/** IBKR wants no cOID for the child of a bracket, so its lists show none. */
const childName = ({ conid, side, price }) => `${conid} ${side.startsWith('B') ? 'BUY' : 'SELL'} ${Number(price).toFixed(2)}`;
const name = row => row.order_ref || childName(row);

/** Its mask is zero. */
const shortTextFrame = text => Buffer.concat([Buffer.from([0x81, 0x80 + text.length, 0, 0, 0, 0]), Buffer.from(text)]);

module.exports = class {
  /** With its cOID, the endpoint places an order once, however often it is sent. */
  placesOnce = true;
  childName = childName;
  sessionSeen = 0;
  sockets = 0;

  constructor(node, settings, engine) {
    this.node = node;
    this.account = settings.account;
    this.engine = engine;
    // A certificate of the lab names only its own node, and a standby's relay shows the leader's.
    const checkServerIdentity = (_, certificate) => tls.checkServerIdentity('127.0.0.1', certificate);
    this.agent = new https.Agent({ keepAlive: true, ca: fs.readFileSync(settings.authority), checkServerIdentity });
  }

  async open() {
    await this.ask('GET', '/iserver/accounts');
    this.watchExecutions();
  }

  /** Later fills come no other way, so it keeps asking. */
  async watchExecutions() {
    for (await sleep(LIST_PAUSE); !this.closed; await sleep(LIST_PAUSE)) {
      (await this.executions().catch(() => [])).forEach(this.engine.book);
    }
  }

  /** IBKR's first list of a session is empty, whatever was ordered. This engine always has resting orders, or has had them. */
  async openOrders() {
    for (;;) {
      const { orders, snapshot } = await this.list('orders');
      if (snapshot || orders.length > 0) {
        return new Map(orders.filter(row => !ENDED.includes(row.status)).map(row => [name(row), row.orderId]));
      }
    }
  }

  /** Each may have to wait five seconds for its turn, so they wait together. The first answer of a session may lack the executions. */
  async lists() {
    const loaded = this.executions().then(first => (first.length > 0 ? first : this.executions()));
    const [open, executions] = await Promise.all([this.openOrders(), loaded]);
    return { open, executions };
  }

  /** Subscribes to that contract and the next ones. Node.js 20 has no WebSocket, and counting ticks needs little of one. */
  async quote({ conid }, times, ticked) {
    const { host, port } = this.node;
    const headers = { Connection: 'Upgrade', Upgrade: 'websocket', 'Sec-WebSocket-Version': 13, 'Sec-WebSocket-Key': randomBytes(16).toString('base64') };
    this.stream = await new Promise((resolve, reject) => {
      https.get({ ...this.agent.options, host, port, path: '/v1/api/ws', headers, agent: false, signal: AbortSignal.timeout(SILENCE_MAX) })
        .on('upgrade', (_, socket) => resolve(socket))
        .on('response', answer => reject(new Error(`/ws: ${answer.resume().statusCode}`)))
        .on('error', reject);
    });
    this.stream.on('error', () => {}).on('data', data => data.toString().match(/"smd\+/g)?.forEach(ticked));
    for (let i = 0; i < times; i++) this.stream.write(shortTextFrame(`smd+${conid + i}+{"fields":["31"]}`));
  }

  async positions() {
    const rows = await this.ask('GET', `/portfolio2/${this.account}/positions`);
    return Object.fromEntries(rows.map(row => [row.conid, row.position]));
  }

  /** Today's list would lack a fill before midnight. */
  async executions() {
    return (await this.list('trades?days=2')).map(row => ({
      id: row.execution_id, time: row.trade_time_r, reference: name(row), conid: row.conid, quantity: row.side.startsWith('B') ? +row.size : -row.size,
    }));
  }

  /** A list that gets no turn soon is no reason to leave the connection. */
  async list(kind) {
    for (;; await sleep(1000)) {
      try {
        return await this.ask('GET', `/iserver/account/${kind}`);
      } catch (problem) {
        if (this.closed || !problem.message.includes("IBKR's limits")) throw problem;
      }
    }
  }

  async place(order) {
    const orders = [{ ...this.fields(order), cOID: order.reference }, ...order.children.map(child => ({ ...this.fields(child), parentId: order.reference }))];
    const answer = await this.order('POST', `/iserver/account/${this.account}/orders`, { orders });
    if (!answer[0]?.order_id && !answer.error?.includes('already registered')) throw refusal(answer);
    return answer[0]?.order_id;
  }

  async change(order) {
    const answer = await this.order('POST', `/iserver/account/${this.account}/order/${order.id}`, this.fields(order));
    if (!answer[0]?.order_id) throw refusal(answer);
  }

  async cancel(order) {
    const answer = await this.order('DELETE', `/iserver/account/${this.account}/order/${order.id}`);
    if (answer.error) throw refusal(answer);
  }

  /** After a 503 the request was not sent. While reads pass, the session is the same, so there is nothing to catch up on. */
  async order(method, page, body) {
    try {
      return await this.ask(method, page, body);
    } catch (problem) {
      if (problem.status !== 503) throw problem;
      if (Date.now() - this.sessionSeen > SESSION_CHECK_PAUSE) {
        await this.ask('GET', '/iserver/accounts');
        this.sessionSeen = Date.now();
      }
      throw Object.assign(problem, { notYet: true });
    }
  }

  close() {
    this.closed = true;
    this.stream?.destroy();
    this.agent.destroy();
  }

  fields({ conid, side, quantity, price, type }) {
    return { acctId: this.account, conid, side, quantity, price, orderType: type, tif: 'GTC' };
  }

  ask(method, page, body) {
    const { host, port } = this.node;
    const headers = body ? { 'Content-Type': 'application/json' } : {};
    return new Promise((resolve, reject) => {
      // The agent would connect again by itself, and so hide a quick takeover.
      if (this.lost) throw new Error('all connections have ended');
      const options = { host, port, method, path: '/v1/api' + page, headers, agent: this.agent, signal: AbortSignal.timeout(SILENCE_MAX) };
      const request = https.request(options, async answer => {
        try {
          const text = Buffer.concat(await answer.toArray()).toString();
          if (answer.statusCode === 200) resolve(JSON.parse(text));
          else reject(Object.assign(new Error(`${page}: ${answer.statusCode} ${text}`), { status: answer.statusCode, readOnly: answer.statusCode === 403 }));
        } catch (problem) {
          reject(problem);
        }
      });
      request.on('socket', socket => {
        if (socket.authorized) return;
        const handshake = setTimeout(() => request.destroy(new Error('no handshake')), HANDSHAKE_MAX);
        socket.once('secureConnect', () => clearTimeout(handshake));
        this.sockets++;
        socket.once('close', () => { this.lost ||= --this.sockets === 0; });
      });
      request.on('error', reject).end(body && JSON.stringify(body));
    });
  }
};

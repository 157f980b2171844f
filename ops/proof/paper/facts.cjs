// What Understudy assumes of IBKR. The check, its report and the table in docs/install/ibkr.md all come from this list.
//
// api:     'rest' or 'tws'; without it, both
// assumed: the assumption
// differs: what follows for the user if it is wrong, and what to do
// other:   how the simulated broker plays the other answer: kinds of `faults`, or an `order` for IB Gateway's stand-in and its `undo`
// needs:   in place of `other`, why the check cannot find it out
const FACTS = [
  {
    name: 'dead-session',
    assumed: 'the standby gets the session of a gateway that died without logging out',
    differs: 'after a crash no order passes until IBKR drops that session; a login with IBKR Mobile may end it',
    other: { faults: ['unyielding-session'] },
  },
  {
    name: 'lists-readable',
    assumed: 'IBKR lists the positions, and accepts the headers that the REST drivers send',
    differs: 'no gate opens after a login, and `status` says why: try another driver',
    other: { faults: ['unreadable-positions'] },
  },
  {
    name: 'time-answered',
    api: 'tws',
    assumed: 'IB Gateway tells the time every 1.1 s',
    differs: 'probes and takeovers take seconds longer; from 5 s on, the node takes the program for hung',
    other: { faults: ['slow-time'] },
  },
  {
    name: 'filters-pass',
    api: 'rest',
    assumed: 'a program\'s `filters` do not affect the next list of orders',
    differs: 'the node may miss open orders, and a repeated order may be placed twice: use no `filters`',
    other: { faults: ['sticky-filters'] },
  },
  {
    name: 'account-selects',
    api: 'rest',
    assumed: '`accountId` selects whose orders are listed',
    differs: 'repeated orders of other accounts are sent unchecked, and `halt --cancel-orders` exits with 4',
    other: { faults: ['selected-order-list'] },
  },
  {
    name: 'question-voided',
    api: 'rest',
    assumed: 'a read makes an open question about an order void',
    differs: 'no harm: the relay holds reads back for 3 s without need',
    other: { faults: ['patient-questions'] },
  },
  {
    name: 'void-stays-dead',
    api: 'rest',
    assumed: 'the order of a void question is not placed when a later question is confirmed',
    differs: 'an order that you gave up may go live: reply at once, and repeat an order only with its `cOID`',
    other: { faults: ['revived-questions'] },
  },
  {
    name: 'id-free-again',
    api: 'rest',
    assumed: 'a `cOID` is free again after a question that got no reply',
    differs: 'the order is refused as `already registered`, although it was not placed: look for it in the list',
    other: { faults: ['spent-question-ids'] },
  },
  {
    name: 'plain-login',
    assumed: 'the other node logs in without an operator',
    differs: 'a takeover ends without a session; `status` names the cause and the next login',
    other: { faults: ['login-hang', 'never-authenticated'] },
  },
  {
    name: 'known-windows',
    api: 'tws',
    assumed: 'a login leaves no window open that the node does not know',
    differs: 'orders may wait behind it, and `WindowOpen` fires: answer it with `gateway press`',
    other: { order: 'after-login show unknown', undo: 'dismiss' },
  },
  {
    name: 'settings-kept',
    api: 'tws',
    assumed: 'the node can set IB Gateway\'s settings, and read them back',
    differs: 'the nodes may trade with other settings than you declared, and `SettingsDiffer` fires',
    other: { order: 'set renamed-control queue-orders', undo: 'set renamed-control none' },
  },
  {
    name: 'order-listed',
    assumed: 'a new session lists an order of the former one, 5 s after it began',
    differs: 'your program and `positions` miss resting orders after a takeover: keep your own list, and repeat none',
    other: { faults: ['blank-order-list'] },
  },
  {
    name: 'order-changed',
    assumed: 'the same client can change that order',
    differs: 'after a takeover, your program gets an error for each change: cancel the order, and place a new one',
    other: { faults: ['foreign-orders'] },
  },
  {
    name: 'raised-id',
    api: 'tws',
    assumed: 'IB Gateway accepts the order id that the relay has raised',
    differs: 'after a takeover, your program gets an error for each new order: use a REST driver',
    other: { faults: ['dense-order-ids'] },
  },
  {
    name: 'placed-once',
    api: 'rest',
    assumed: 'an order that has ended is not placed again when a new session gets its `cOID`',
    differs: 'an order that was cancelled before a takeover can be placed again: do not repeat such an order',
    other: { faults: ['forgetful-sessions'] },
  },
  {
    name: 'cancel-all',
    assumed: 'one request cancels all orders: the order id `-1`, or the global cancel',
    differs: '`halt --cancel-orders` may leave orders open; it then exits with 3 or 4: cancel them at IBKR',
    other: { faults: ['no-cancel-all'] },
  },
  {
    name: 'fill-listed',
    assumed: 'a new session lists a fill of the former one, with its reference',
    differs: 'your program misses fills during a takeover, and they count as a difference in positions',
    other: { faults: ['unlisted-fills'] },
  },
  {
    name: 'fills-of-others',
    api: 'tws',
    assumed: 'the node, as master client, sees the fills of other clients',
    differs: 'no fill explains a difference in positions, so a takeover may wait for `reconcile --accept`',
    other: { faults: ['no-master-client'] },
  },
  {
    name: 'restart',
    api: 'tws',
    assumed: 'IB Gateway restarts at the time that the node sets, and serves again',
    differs: '`gateway restart` fails, and the daily restart may come at another time: use `failover` instead',
    other: { order: 'set renamed-control auto-restart', undo: 'set renamed-control none' },
  },
  {
    name: 'restart-token',
    api: 'tws',
    assumed: 'that restart needs no second factor before Sunday',
    differs: 'each daily restart costs a whole login',
    needs: 'a user name with a second factor',
  },
  {
    name: 'lists-complete',
    api: 'rest',
    assumed: 'a list of 1 to 999 orders is complete; so is every list of executions but the first',
    differs: 'a repeated order is placed twice, unless IBKR refuses its `cOID`',
    needs: 'a thousand orders',
  },
  {
    name: 'earlier-days',
    assumed: 'orders of earlier days are listed',
    differs: '`positions` and `halt --cancel-orders` do not show them',
    needs: 'a second day',
  },
  {
    name: 'futures-cancelled',
    api: 'rest',
    assumed: 'the order id `-1` also cancels futures',
    differs: '`halt --cancel-orders` cancels only those that IBKR lists',
    needs: 'permission to trade futures',
  },
  {
    name: 'second-token',
    api: 'rest',
    assumed: 'with `web-api`, a second token leaves the first one valid',
    differs: '`webapi verify --ask-ibkr` and `--open-session` make a running cluster log in again',
    needs: 'the keys',
  },
  {
    name: 'outage-told',
    api: 'tws',
    assumed: 'a client that connects during an outage is told of it, and of its end',
    differs: 'the gate stays open while IBKR is away, and the account\'s value may be old',
    needs: 'a cut line',
  },
  {
    name: 'late-cancel',
    api: 'tws',
    assumed: 'a global cancel during an outage does not act afterwards',
    differs: 'orders from after `unhalt` may be cancelled',
    needs: 'a cut line',
  },
  {
    name: 'inactive-listed',
    api: 'tws',
    assumed: 'inactive orders are listed',
    differs: '`positions` and `halt --cancel-orders` do not show them',
    needs: 'Trader Workstation',
  },
];

const API = { rest: 'REST: ', tws: 'IB Gateway: ' };

/** The manual's table, in Markdown. */
function table() {
  const row = fact => [`\`${fact.name}\``, (API[fact.api] ?? '') + fact.assumed, fact.differs, fact.needs ? `no: needs ${fact.needs}` : 'yes'];
  const lines = FACTS.map(fact => `| ${row(fact).join(' | ')} |`);
  return ['| fact | assumption | if it is wrong | in `paper-check` |', '|---|---|---|---|', ...lines].join('\n');
}

module.exports = { FACTS, table };

// The steps of the check, in their order. Each names the facts that it finds out.
//
// `run.playing(names, action)` frames the time in which IBKR's answer counts; a replay plays the other answer only then.
// `run.attempt(names, action)` acts if one of these facts is still open, and leaves them unchecked if that fails. `run.observe` does both.
// `run.find(name, asAssumed, more)` records a result, with optional `seconds`, `code` and `detail`.
const { setTimeout: sleep } = require('node:timers/promises');
const { Unchecked, Stop } = require('./problems.cjs');
const { within, ignoreUnchecked } = require('./trader.cjs');

/** As the daemon spaces its requests. */
const TIME_SPACING = 1100;
/** The daemon reads IBKR's lists again this long after a login. */
const LIST_LAG = 5000;

/** How a login ends when IBKR keeps the session for a gateway that has died. Other failures have other causes. */
const WITHOUT_SESSION = [undefined, 'NO_ANSWER', 'FORM_RETURNED', 'SESSION_LEFT', 'SESSION_NOT_OPENED'];

/** Records how a takeover went. The check ends at a failed login, because each further one could count towards IBKR's lock. */
async function afterTakeover(run, name, { seconds, failure, code }) {
  if (name) run.find(name, !failure, { seconds, code, detail: failure });
  if (failure) throw new Stop(`a login has failed (${failure}). The cluster goes on by its own rules: see understudy status`);
  await run.trader.connect();
}

/** Finds the fact as assumed unless IBKR refuses the request. */
async function accepts(run, name, request) {
  await run.observe([name], () => request().then(() => run.find(name, true), problem => {
    if (problem.reason !== 'refused') throw problem;
    run.find(name, false, { code: problem.code, detail: problem.message });
  }));
}

async function deadSession(run) {
  const { operator } = run;
  await run.observe(['dead-session'], async () => {
    let result = await operator.drill('crash');
    if (!result.failure) {
      await afterTakeover(run, undefined, result);
      await operator.awaitEndOfDrill();
      // A leader that is cut off has little time to log out. Not every cluster can be cut.
      const cut = await operator.drill('partition').catch(ignoreUnchecked);
      if (!cut) return run.find('dead-session', true, { ...result, detail: 'after a crash; this cluster could not be cut' });
      result = { ...cut, seconds: cut.seconds && Math.max(cut.seconds, result.seconds) };
    }
    await afterTakeover(run, WITHOUT_SESSION.includes(result.code) ? 'dead-session' : undefined, result);
    return operator.awaitEndOfDrill();
  });
}

async function listsReadable(run) {
  await run.observe(['lists-readable'], async () => {
    const holdings = await run.operator.holdings();
    run.find('lists-readable', holdings.positionsExtent?.count !== undefined, { detail: holdings.positionsExtent?.unknown ?? holdings.sentence });
  });
}

async function timeAnswered(run) {
  await run.observe(['time-answered'], async () => {
    let answered = true;
    for (let asked = 0; asked < 5 && answered; asked++) {
      await sleep(TIME_SPACING);
      answered = await run.trader.client.tellsTime(3 * TIME_SPACING);
    }
    run.find('time-answered', answered);
  });
}

async function filters(run) {
  const { trader } = run;
  const order = await trader.place();
  if (!await within(2 * LIST_LAG, async () => (await trader.find(order)).length > 0)) throw new Unchecked('no-answer', 'IBKR does not list the order');
  await run.observe(['filters-pass'], async () => {
    await trader.client.orders(trader.account, '&filters=filled');
    const passes = (await trader.find(order)).length > 0;
    run.find('filters-pass', passes);
    // IBKR's reference says that this clears what it has kept.
    if (!passes) await trader.client.orders(trader.account, '&force=true');
  });
}

async function otherAccount(run) {
  const { trader } = run;
  if (!trader.otherAccount) throw new Unchecked('one-account');
  const order = await trader.place(trader.draft({ account: trader.otherAccount }));
  await run.observe(['account-selects'], async () => {
    run.find('account-selects', await within(LIST_LAG, async () => (await trader.find(order)).length > 0));
  });
}

async function questions(run) {
  const { trader, trader: { client } } = run;
  /** Leaves a question open, and reads. */
  const interrupted = async () => {
    const order = trader.draft();
    const question = await client.send(order);
    if (!client.asks(question)) {
      trader.remember(order, await client.confirm(question));
      throw new Unchecked('no-question');
    }
    await client.read(`/portfolio2/${trader.account}/positions`);
    return { order, question };
  };
  await run.observe(['question-voided'], async () => {
    const { order, question } = await interrupted();
    const id = await client.confirm(question).catch(problem => { if (problem.reason !== 'refused') throw problem; });
    if (id) trader.remember(order, id);
    run.find('question-voided', !id);
  });
  await run.observe(['void-stays-dead'], async () => {
    const { order } = await interrupted();
    const later = await trader.place();
    if (!await within(2 * LIST_LAG, async () => (await trader.find(later)).length > 0)) throw new Unchecked('no-answer', 'IBKR does not list the order');
    run.find('void-stays-dead', (await trader.find(order)).length === 0);
  });
  await accepts(run, 'id-free-again', async () => trader.place((await interrupted()).order));
}

/** What the session before the switchover leaves for the next one. A part that fails leaves its facts unchecked. */
async function leaveTraces(run) {
  const { trader } = run;
  const traces = {};
  await run.attempt(['order-listed', 'order-changed', 'raised-id'], async () => { traces.resting = await trader.place(); });
  await run.attempt(['placed-once'], async () => {
    traces.ended = await trader.place();
    await trader.cancel(traces.ended);
  });
  await run.attempt(['fill-listed', 'fills-of-others'], async () => { traces.filled = await trader.buyAndSell(); });
  return traces;
}

async function switchover(run) {
  const { trader, operator } = run;
  await operator.awaitStandby();
  const { resting, ended, filled } = await leaveTraces(run);
  // The node reads IBKR's lists right after its login.
  await run.playing(['order-listed', 'placed-once', 'fill-listed'], async () => {
    await run.playing(['plain-login', 'known-windows', 'settings-kept'], async () => {
      await afterTakeover(run, 'plain-login', await operator.switchOver());
      const { cell } = await operator.look();
      run.find('known-windows', cell.openWindow === undefined, { detail: cell.openWindow });
      const settings = cell.settingsDifferences || (cell.settingsRemarks.includes('no known control') ? cell.settingsRemarks : '');
      run.find('settings-kept', !settings, { detail: settings });
    });
    await run.attempt(['order-listed'], async () => {
      const begun = Date.now();
      const listed = await within(LIST_LAG, async () => (await trader.find(resting)).length > 0);
      run.find('order-listed', listed, { seconds: listed ? (Date.now() - begun) / 1000 : undefined });
    });
    await run.attempt(['placed-once'], async () => {
      const again = await trader.place(ended).catch(problem => { if (!/already registered/.test(problem.message)) throw problem; });
      run.find('placed-once', !again || String(again.id) === String(ended.id));
    });
    await run.attempt(['fill-listed'], async () => {
      run.find('fill-listed', await within(LIST_LAG, async () => (await trader.client.fills()).includes(filled.reference)));
    });
  });
  await accepts(run, 'order-changed', () => trader.client.change({ ...resting, price: resting.price + 1 }));
  await accepts(run, 'raised-id', () => trader.place());
  await run.observe(['fills-of-others'], async () => {
    const { executions = [] } = await operator.holdings();
    run.find('fills-of-others', executions.some(each => each.reference === filled.reference));
  });
}

async function cancelAll(run) {
  if (run.differs('order-listed')) throw new Unchecked('other-orders');
  const order = await run.trader.place();
  await within(2 * LIST_LAG, async () => (await run.trader.find(order)).length > 0);
  await run.observe(['cancel-all'], async () => run.find('cancel-all', await run.trader.cancelAllWith(order)));
}

async function restart(run) {
  await run.observe(['restart'], async () => {
    const { status, answer, sentence } = await run.operator.restart();
    if (answer.error) throw new Unchecked('refused', sentence);
    run.find('restart', status === 0, { detail: status === 0 ? '' : sentence });
    await afterTakeover(run, undefined, answer.outcome === 'OUTCOME_DEGRADED' ? { failure: sentence } : {});
  });
}

module.exports = [
  { take: deadSession, facts: ['dead-session'] },
  { take: listsReadable, facts: ['lists-readable'] },
  { take: timeAnswered, facts: ['time-answered'] },
  { take: filters, facts: ['filters-pass'] },
  { take: otherAccount, facts: ['account-selects'] },
  { take: questions, facts: ['question-voided', 'void-stays-dead', 'id-free-again'] },
  {
    take: switchover,
    facts: ['plain-login', 'known-windows', 'settings-kept', 'order-listed', 'placed-once', 'fill-listed', 'order-changed', 'raised-id', 'fills-of-others'],
  },
  { take: cancelAll, facts: ['cancel-all'] },
  { take: restart, facts: ['restart'] },
];

// The program behind ops/paper-check, whose head describes it: node main.cjs COMMAND-LINE OPTION...
const fs = require('node:fs');
const os = require('node:os');
const path = require('node:path');
const readline = require('node:readline/promises');
const { parseArgs } = require('node:util');
const { FACTS } = require('./facts.cjs');
const Operator = require('./operator.cjs');
const { Unchecked, Stop, Refusal } = require('./problems.cjs');
const Replay = require('./replay.cjs');
const Run = require('./run.cjs');
const { Trader } = require('./trader.cjs');

const [DONE, REFUSED, DIFFERS, INCOMPLETE] = [0, 2, 3, 4];
const HOSTS_AUTHORITY = '/etc/understudy/tls/authority.crt';
const OPTIONS = {
  gateway: { type: 'string' },
  fact: { type: 'string', multiple: true },
  report: { type: 'string' },
  as: { type: 'string' },
  'token-file': { type: 'string' },
  yes: { type: 'boolean' },
};

const PLAN = `The check takes up to 20 minutes, in which no other program should use this gateway. It
  - kills the leader's daemon, cuts the next leader off, and switches over; other gateways lose that standby meanwhile,
  - places orders for one share of AAPL far from the market, and cancels them,
  - cancels all orders at once, if IBKR lists no others,
  - buys one share, and sells it again.`;

const CLOSING = `A paper account cannot show one-time codes, passkeys, the confirmation of an address, the lock, bans, outages or the Sunday login.
So while markets are closed, also run this with your real user name: understudy drill run --kind switchover`;

function readOptions(words) {
  try {
    const { values } = parseArgs({ args: words, options: OPTIONS });
    const unknown = values.fact?.find(name => !FACTS.some(fact => fact.name === name));
    if (unknown) throw new Error(`--fact: ${unknown} is not among ${FACTS.map(fact => fact.name).join(', ')}`);
    const report = values.report ?? (values.as ? 'paper-check-replay.json' : 'paper-check.json');
    fs.accessSync(path.dirname(report), fs.constants.W_OK);
    return { ...values, report, token: values['token-file'] && fs.readFileSync(values['token-file'], 'utf8').trim() };
  } catch (problem) {
    throw new Refusal(`${problem.message}; see ops/paper-check --help`);
  }
}

/** The authorities that a relay's certificate may come from: this host's, and those of the operator's contexts. */
function authorities(contexts) {
  const named = fs.existsSync(contexts) ? [...fs.readFileSync(contexts, 'utf8').matchAll(/^\s*authority:\s*"?([^"\n]+)/gm)] : [];
  const files = [HOSTS_AUTHORITY, ...named.map(([, file]) => path.resolve(path.dirname(contexts), file.trim()))];
  return files.filter(file => fs.existsSync(file)).map(file => fs.readFileSync(file));
}

function driverOf({ cell }) {
  if (cell.gatewayDetail.startsWith('IB Gateway')) return 'ib-gateway';
  return cell.programVersion ? 'client-portal' : 'web-api';
}

function refuseUnfit(status) {
  if (status.cells.some(cell => cell.engine)) throw new Refusal(`${status.id} has an engine, which would trade meanwhile; remove it from the cluster file first`);
  if (!status.serves || status.directives.paused) throw new Refusal(`${status.id} must serve, and not be paused: ${status.verdict.sentence}`);
  if (status.loginBudget.failuresInRow > 0) throw new Refusal(`a login of ${status.id} has failed lately; find out why first`);
}

async function confirm(options, status) {
  console.log(`${status.id} of the cluster ${status.cluster.name} is logged in to a paper account.\n${PLAN}\n`);
  if (options.yes) return;
  if (!process.stdin.isTTY) throw new Refusal('this must be confirmed, and there is no terminal: add --yes');
  const terminal = readline.createInterface({ input: process.stdin, output: process.stdout });
  const answer = await terminal.question('Begin? [y/N] ').finally(() => terminal.close());
  if (!/^y(es)?$/i.test(answer.trim())) throw new Refusal('nothing was done');
}

/** Returns whether nothing is left. */
async function tidy(trader) {
  const left = await trader.tidy().catch(problem => {
    if (!(problem instanceof Unchecked || problem instanceof Stop)) throw problem;
    return [`orders or a share, perhaps (${problem.message})`];
  });
  left.forEach(what => console.log(`Left in the account: ${what}. The next run tries again to remove that.`));
  return left.length === 0;
}

async function main(program, words) {
  const options = readOptions(words);
  const contexts = process.env.UNDERSTUDY_CONFIG ?? path.join(os.homedir(), '.config/understudy/config.yaml');
  const replay = options.as && new Replay(options.as, contexts);
  const operator = new Operator(program, options.gateway);
  await operator.begin();
  await operator.awaitCalm();
  const status = await operator.look();
  refuseUnfit(status);
  const driver = driverOf(status);
  if (replay && replay.driver !== driver) throw new Refusal(`the report is of another driver: ${replay.demo}`);
  const note = path.join(process.env.PAPER_CHECK_STATE, `${status.cluster.name}-${status.id}.json`);
  const trader = new Trader(driver === 'ib-gateway' ? 'tws' : 'rest', operator, { authorities: authorities(contexts), token: options.token }, note);
  await trader.connect().catch(problem => {
    if (!(problem instanceof Stop)) throw problem;
    throw new Refusal(`${problem.message}. Nothing was sent. The check needs a gateway with mode: paper, such as that of ./ops/demo --paper`);
  });
  await confirm(options, status);
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => {
    console.log('\nInterrupted. Run the check again to remove its orders, and the share that it may have bought.');
    process.exit(INCOMPLETE);
  });
  await replay?.play(FACTS.map(fact => fact.name), false);
  if (!await tidy(trader)) return INCOMPLETE;

  const run = new Run({ operator, trader, replay, chosen: options.fact ?? [] });
  const stopped = await run.takeSteps();
  const report = run.report(driver, status);
  fs.writeFileSync(options.report, `${JSON.stringify(report, undefined, 1).replace(/\n {3}|\n {2}(?=})/g, ' ')}\n`);
  if (stopped) console.log(`\nThe check has ended early: ${stopped}. Run it again later, to remove what it has left.`);
  const clean = !stopped && await tidy(trader);
  console.log(`\n${CLOSING}\nThe report is ${options.report}. It has no names, accounts or addresses: please attach it to an issue of the repository.`);
  if (report.facts.some(fact => fact.result === 'differs')) return DIFFERS;
  return clean ? DONE : INCOMPLETE;
}

main(process.argv[2], process.argv.slice(3)).then(status => process.exit(status), problem => {
  const refused = [Refusal, Unchecked, Stop].some(kind => problem instanceof kind);
  console.error(`paper-check: ${refused ? problem.message : problem.stack}`);
  process.exit(refused ? REFUSED : INCOMPLETE);
});

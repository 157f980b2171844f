// The check as an operator: it runs the command line, and reads its JSON.
const { execFile, spawn } = require('node:child_process');
const { EventEmitter, once } = require('node:events');
const readline = require('node:readline');
const { setTimeout: sleep } = require('node:timers/promises');
const { Unchecked, Stop, Refusal } = require('./problems.cjs');

const COMMAND_MAX = 600000;
const TAKEOVER_MAX = 180000;
const HISTORY_EVERY = 15000;
const READING_KEPT = 15000;
const REASON = ['--reason', 'paper-check', '--yes'];
/** Results of a login after which the cluster goes on at once, because IBKR has refused nothing. */
const NO_FAILURE = ['SUBMITTED', 'SESSION_RETAKEN', 'IBKR_AWAY', 'PAGE_NOT_LOADED', 'LOCAL_FAILURE', 'ABANDONED'];

function parse(text) {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

module.exports = class Operator {
  #statuses = new EventEmitter();
  #watch;

  /** `gateway` may be undefined if the cluster has only one. */
  constructor(program, gateway) {
    Object.assign(this, { program, gateway });
  }

  /** Returns the exit status, and the last document that was printed. */
  run(...words) {
    const all = [...words, '--output', 'json', ...(this.gateway && words[0] !== 'gateway' ? ['--gateway', this.gateway] : [])];
    return new Promise(resolve => {
      execFile(this.program, all, { timeout: COMMAND_MAX, maxBuffer: 1 << 26 }, (problem, output, errors) => {
        const answer = parse(output) ?? { error: { sentence: errors.trim().split('\n').at(-1) || `${this.program} printed no JSON` } };
        resolve({ status: problem ? problem.code : 0, answer, sentence: answer.error?.sentence ?? answer.sentence ?? '' });
      }).stdin.end();
    });
  }

  /** Chooses the gateway, and refuses if no node answers. */
  async begin() {
    const { answer, sentence } = await this.run('status');
    if (!answer.gateways) throw new Refusal(sentence);
    const [gateway, another] = answer.gateways.filter(each => each.id === (this.gateway ?? each.id));
    if (!gateway || another) throw new Refusal(`name the paper gateway with --gateway: ${answer.gateways.map(each => each.id).join(', ')}`);
    this.gateway = gateway.id;
    process.on('exit', () => this.#watch.kill());
    this.#follow();
  }

  /** One command prints the status again and again. It may end with the node that it asks. */
  #follow() {
    this.#watch = spawn(this.program, ['status', '--watch=1s', '--output', 'json'], { stdio: ['ignore', 'pipe', 'ignore'] });
    this.#watch.on('close', () => setTimeout(() => this.#follow(), 1000));
    readline.createInterface({ input: this.#watch.stdout }).on('line', line => {
      const cluster = parse(line);
      if (cluster?.gateways) this.#statuses.emit('status', cluster);
    });
  }

  /** The gateway's next status, with its leader's cell. */
  async look() {
    const [cluster] = await once(this.#statuses, 'status', { signal: AbortSignal.timeout(TAKEOVER_MAX) })
      .catch(() => { throw new Stop('no node of the cluster answers'); });
    const gateway = cluster.gateways.find(each => each.id === this.gateway);
    const cell = gateway.cells.find(each => each.node === gateway.leader);
    return { ...gateway, cluster, cell, serves: !cluster.stale && cell?.gateOpen === true };
  }

  /** Waits until the status is as wanted, and returns the last one either way. */
  async until(wanted, limit) {
    for (const end = Date.now() + limit; ;) {
      const status = await this.look();
      if (wanted(status) || Date.now() > end) return status;
    }
  }

  /** The status, once the other node could take over. */
  async awaitStandby() {
    const ready = status => status.serves && status.cells.some(cell => cell.ready);
    const status = await this.until(now => now.cluster.nodes.length < 2 || ready(now), TAKEOVER_MAX);
    if (!ready(status)) throw new Unchecked('one-node');
    return status;
  }

  switchOver() {
    return this.takeover('refused', 'failover');
  }

  drill(kind) {
    return this.takeover('drill-refused', 'drill', 'run', '--kind', kind, '--no-fall-back', '--overrule', 'RECENT_TAKEOVER');
  }

  /**
   * Waits until a node has the session under a later epoch, or until the first login fails.
   * Returns the `seconds` that this took, or the `failure` with its `code`.
   */
  async takeover(refusal, ...command) {
    const before = await this.awaitStandby();
    const { status, sentence } = await this.run(...command, '--no-wait', ...REASON);
    if (status !== 0) throw new Unchecked(refusal, sentence);
    const isLater = ({ epoch }) => Number(epoch) > Number(before.cell.epoch);
    // Positions or settings may keep the gate shut, which says nothing about the login.
    const hasSession = ({ cell, serves }) => cell && isLater(cell) && (serves || (cell.phase.endsWith('NEEDS_OPERATOR') && cell.session.endsWith('SESSION_ESTABLISHED')));
    for (const end = Date.now() + TAKEOVER_MAX; ;) {
      const now = await this.until(hasSession, HISTORY_EVERY);
      const { entries = [] } = (await this.run('history')).answer;
      const code = entry => /^[A-Z_]+(?=:)/.exec(entry.sentence)?.[0];
      const failed = entries.findLast(entry => isLater(entry) && entry.kind === 'Login' && code(entry) && !NO_FAILURE.includes(code(entry)));
      if (failed) return { failure: failed.sentence, code: code(failed) };
      if (hasSession(now)) return { seconds: (Date.parse(now.cell.since) - Date.parse(entries.find(entry => entry.kind === 'Command')?.at)) / 1000 };
      if (Date.now() > end) return { failure: now.verdict.sentence, code: now.cell?.session.endsWith('SESSION_ESTABLISHED') ? 'GATE_SHUT' : undefined };
    }
  }

  /** A drill ends by itself, some time after the takeover. */
  async awaitEndOfDrill() {
    await this.until(status => !status.verdict.advice.some(advice => advice.sentence.includes('drill is under way')), TAKEOVER_MAX);
  }

  /** An interrupted run may have left a drill or a switchover. */
  async awaitCalm() {
    await this.awaitEndOfDrill();
    if ((await this.look()).directives.switchoverTo) await this.until(status => status.serves && !status.directives.switchoverTo, TAKEOVER_MAX);
  }

  restart() {
    return this.run('gateway', 'restart', this.gateway, ...REASON);
  }

  /** What the leader reads at IBKR from now on. It repeats a reading for a while. */
  async holdings() {
    const { cluster } = await this.look();
    let { answer, sentence } = await this.run('positions');
    if (Date.parse(answer.readAt) < Date.parse(cluster.at)) {
      await sleep(READING_KEPT);
      ({ answer, sentence } = await this.run('positions'));
    }
    if (answer.error) throw new Unchecked('no-answer', sentence);
    return { ...answer, sentence };
  }
};

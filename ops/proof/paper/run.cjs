// One run of the check: its results, as lines for the user and as a report.
const { FACTS } = require('./facts.cjs');
const { REASONS, Unchecked, Stop } = require('./problems.cjs');
const STEPS = require('./steps.cjs');

/** The report takes a text from the cluster or from IBKR only if it has one of these forms. */
const OWN_VERSION = /^\d{1,3}\.\d{1,3}\.\d{1,3}(-SNAPSHOT)?([+~]((\d{14}\.)?[0-9a-f]{8}(\.dirty)?|0\.unknown|maven))?$/;
const PROGRAM_VERSION = /^(\d{1,3}(\.\d{1,3}){1,2}[a-z]?|[0-9a-f]{8} of \d\d? [A-Z][a-z]{2} \d{4})$/;
const LOGIN_RESULT = /^[A-Z]+(_[A-Z]+){1,3}$/;

const only = (form, text) => (typeof text === 'string' && form.test(text) ? text : undefined);

module.exports = class Run {
  #results = new Map();

  /** `chosen` names the facts to check; empty for all. `replay` may be undefined. */
  constructor({ operator, trader, replay, chosen }) {
    Object.assign(this, { operator, trader, replay });
    this.facts = FACTS.filter(fact => (fact.api ?? trader.api) === trader.api);
    this.wanted = this.facts.filter(fact => !fact.needs && (chosen.length === 0 || chosen.includes(fact.name))).map(fact => fact.name);
  }

  /** Returns the sentence of a Stop, if one has ended the run. */
  async takeSteps() {
    let stopped;
    try {
      for (const { take, facts } of STEPS.filter(step => this.#open(step.facts).length > 0)) {
        await take(this).catch(problem => this.#giveUp(facts, problem));
        await this.trader.cancelPlaced();
      }
    } catch (problem) {
      if (!(problem instanceof Stop)) throw problem;
      stopped = problem.message;
    }
    this.#giveUp(this.wanted, new Unchecked('ended'));
    for (const fact of this.facts.filter(each => !this.#results.has(each.name))) {
      this.#results.set(fact.name, { result: 'not checked', reason: fact.needs ? 'needs-hands' : 'not-chosen' });
      if (fact.needs) this.#print(fact.name, 'not checked', `it needs ${fact.needs}`);
    }
    return stopped;
  }

  async attempt(names, action) {
    if (this.#open(names).length > 0) await action().catch(problem => this.#giveUp(names, problem));
  }

  async playing(names, action) {
    const open = this.#open(names);
    await this.replay?.play(open, true);
    await action().finally(() => this.replay?.play(open, false));
  }

  observe(names, action) {
    return this.attempt(names, () => this.playing(names, action));
  }

  find(name, asAssumed, { seconds, code, detail } = {}) {
    if (this.#open([name]).length === 0) return;
    const fact = this.facts.find(each => each.name === name);
    const rounded = Number.isFinite(seconds) ? Math.round(seconds * 10) / 10 : undefined;
    const result = asAssumed ? 'as assumed' : 'differs';
    this.#results.set(name, { result, seconds: rounded, code });
    const seen = [rounded === undefined ? '' : `${rounded} s`, detail].filter(Boolean).join(', ');
    this.#print(name, result, (asAssumed ? fact.assumed : fact.differs) + (seen && ` (${seen})`));
  }

  differs(name) {
    return this.#results.get(name)?.result === 'differs';
  }

  /** Built from the names of facts.cjs and problems.cjs, numbers, and texts of a fixed form. */
  report(driver, status) {
    const facts = this.facts.map(({ name }) => {
      const { result, reason, seconds, code } = this.#results.get(name);
      return { name, result, reason, seconds, code: Number.isInteger(code) ? code : only(LOGIN_RESULT, code) };
    });
    const version = status.cluster.nodes.find(node => node.id === status.leader)?.version;
    return { schema: 1, driver, understudy: only(OWN_VERSION, version), program: only(PROGRAM_VERSION, status.cell.programVersion), facts };
  }

  #open(names) {
    return names.filter(name => this.wanted.includes(name) && !this.#results.has(name));
  }

  #giveUp(names, problem) {
    if (!(problem instanceof Unchecked && problem.reason in REASONS)) throw problem;
    for (const name of this.#open(names)) {
      this.#results.set(name, { result: 'not checked', reason: problem.reason, code: problem.code });
      this.#print(name, 'not checked', problem.message);
    }
  }

  /** IBKR's words may hold control characters. */
  #print(name, result, text) {
    console.log(`${name.padEnd(18)} ${result.padEnd(12)} ${text.replace(/\p{Cc}/gu, ' ')}`);
  }
};

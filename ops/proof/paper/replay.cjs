// Makes the demo's simulated broker answer as a report says.
const fs = require('node:fs');
const path = require('node:path');
const { FACTS } = require('./facts.cjs');
const { Refusal } = require('./problems.cjs');

const REPORT_MAX = 65536;
const DRIVERS = ['client-portal', 'ib-gateway', 'web-api'];

function read(file) {
  let report;
  try {
    if (fs.statSync(file).size <= REPORT_MAX) report = JSON.parse(fs.readFileSync(file, 'utf8'));
  } catch (problem) {
    throw new Refusal(`--as: ${file} cannot be read: ${problem.message}`);
  }
  if (report?.schema !== 1 || !DRIVERS.includes(report.driver) || !Array.isArray(report.facts)) throw new Refusal(`--as: ${file} is not a report of this check`);
  return report;
}

module.exports = class Replay {
  /** `contexts` is the command line's file. Beside it, only the demo writes the address of its broker. */
  constructor(file, contexts) {
    const report = read(file);
    this.driver = report.driver;
    this.demo = `start ./ops/demo --paper --driver ${report.driver}, and export the UNDERSTUDY_CONFIG that it prints`;
    this.facts = report.facts.filter(each => each?.result === 'differs').map(({ name }) => {
      const fact = FACTS.find(each => each.name === name && each.other);
      if (!fact) throw new Refusal(`--as: ${file} names a fact that this version cannot play`);
      return fact;
    });
    const address = path.join(path.dirname(contexts), 'simulated-broker');
    if (!fs.existsSync(address)) throw new Refusal(`--as needs the simulated broker: ${this.demo}`);
    this.broker = fs.readFileSync(address, 'utf8').trim();
  }

  /** Plays the other answer of those of these facts that the report has as differing, or ends that. */
  async play(names, on) {
    for (const { other } of this.facts.filter(fact => names.includes(fact.name))) {
      for (const kind of other.faults ?? []) await (on ? this.call('POST', 'faults', { kind }) : this.call('DELETE', `faults/${kind}`));
      if (!other.order) continue;
      // A program that has just ended needs no order.
      for (const source of await this.call('GET', 'gateways')) await this.call('POST', 'gateways', { source, fault: on ? other.order : other.undo }).catch(() => {});
    }
  }

  async call(method, page, body) {
    const answer = await fetch(`${this.broker}/simulator/${page}`, { method, body: body && JSON.stringify(body), signal: AbortSignal.timeout(30000) });
    if (!answer.ok) throw new Error(`the simulated broker refuses ${page}: ${await answer.text()}`);
    return answer.json();
  }
};

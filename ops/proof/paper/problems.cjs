// The ways in which a step of the check can end early.

/** Why a fact was not checked. The report has the key, and the user reads the text. */
const REASONS = {
  'one-node': 'it needs a second node that could take over',
  'one-account': 'it needs a user name with two accounts',
  'no-question': 'IBKR asked no question about the order',
  'no-fill': 'the order was not filled; run the check while the US stock market is open',
  'other-orders': 'other orders are open, or IBKR\'s list cannot rule that out',
  'drill-refused': 'the cluster refuses the drill',
  'refused': 'a request was refused',
  'no-answer': 'a request got no answer that the check can read',
  'ended': 'the check has ended early',
  'not-chosen': 'it was not chosen with --fact',
};

/** The facts of this step cannot be checked. Only `reason` and `code` reach the report. */
class Unchecked extends Error {
  constructor(reason, detail = '', code = undefined) {
    super(REASONS[reason] + (detail && `: ${detail}`));
    Object.assign(this, { reason, code });
  }
}

/** Nothing more may be sent: the account is not a paper one, a login has failed, or IBKR has asked for fewer requests. */
class Stop extends Error {}

/** The check does not begin. */
class Refusal extends Error {}

module.exports = { REASONS, Unchecked, Stop, Refusal };

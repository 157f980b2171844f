package io.understudy.node.sim;

import com.google.common.collect.ImmutableList;

/** What may be wrong with one gateway on one machine, while IBKR and the others are well. */
enum Defect {
  NONE,
  CUT_FROM_IBKR,
  /** It has a session, and answers no request for a list. */
  NO_LISTS,
  /** The same, until the program ends. */
  NO_LISTS_UNTIL_RESTART,
  CANNOT_START,
  /** The relay cannot listen. */
  PORT_TAKEN,
  /** Its login page is not the page we know. */
  ODD_PAGE;

  static final ImmutableList<Defect> ALL = ImmutableList.copyOf(values());
}

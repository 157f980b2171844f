package io.understudy.node.spi;

import com.google.common.collect.ImmutableSet;

/**
 * Keeps what the trading programs of one gateway have chosen in their brokerage session, for the
 * node that serves next. No right to act depends on it. Any thread; every call returns within a
 * timeout.
 */
public interface ChoiceStore {
  /**
   * Reads the choices, after a login. There are none after an operator's logout, after a change of
   * the user name, and when the record is damaged.
   */
  Choices read() throws DriverException;

  /** Replaces the choices; fails if a node has claimed the lead since the last {@link #read}. */
  void write(Choices choices) throws DriverException;

  /**
   * What IBKR forgets with a brokerage session.
   *
   * @param questions the ids of the suppressed order questions
   * @param account the selected account; empty if no program has selected one
   * @param dynamicAccount the same for users with dynamic accounts
   */
  record Choices(ImmutableSet<String> questions, String account, String dynamicAccount) {
    public static final Choices NONE = new Choices(ImmutableSet.of(), "", "");

    public Choices withQuestions(ImmutableSet<String> value) {
      return new Choices(value, account, dynamicAccount);
    }

    public Choices withAccount(String value) {
      return new Choices(questions, value, dynamicAccount);
    }

    public Choices withDynamicAccount(String value) {
      return new Choices(questions, account, value);
    }
  }
}

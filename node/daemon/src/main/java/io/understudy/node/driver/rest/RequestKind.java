package io.understudy.node.driver.rest;

import java.util.regex.Pattern;

/** What a request to IBKR is for. When several wait, they leave in this order. */
enum RequestKind {
  /** The daemon's logout, which never waits. */
  LOGOUT("daemon"),
  CANCELLATION("cancellation"),
  /** The answer to a question about an order. */
  REPLY("order"),
  /** A new or changed order. */
  ORDER("order"),
  /** What orders depend on: the selected account, and the suppressed questions. */
  CHOICE("order"),
  /** The daemon's status calls and logins. */
  SESSION("daemon"),
  /** The daemon's other calls. They take turns with the reads of trading programs. */
  DAEMON_READ("daemon"),
  /** Every other request of a trading program. */
  READ("read");

  private static final Pattern ONE_ORDER = Pattern.compile("iserver/account/[^/]+/order/[^/]+");
  private static final Pattern REPLIES = Pattern.compile("iserver/(reply/[^/]+|notification)");
  private static final Pattern CHOICES = Pattern.compile("iserver/(account|questions/.+)");
  private static final Pattern ORDERS =
      Pattern.compile("iserver/account/([^/]+/)?orders?(/(?!whatif$)[^/]+)?");

  private final String label;

  RequestKind(String label) {
    this.label = label;
  }

  /** The kind of a trading program's request. */
  static RequestKind of(String method, IbkrPage page) {
    String path = page.path();
    if (method.equals("DELETE") && ONE_ORDER.matcher(path).matches()) {
      return CANCELLATION;
    }
    if (!method.equals("POST")) {
      return READ;
    }
    if (REPLIES.matcher(path).matches()) {
      return REPLY;
    }
    if (ORDERS.matcher(path).matches()) {
      return ORDER;
    }
    return CHOICES.matcher(path).matches() ? CHOICE : READ;
  }

  /** Its name in the metrics. */
  String label() {
    return label;
  }

  /** Whether IBKR may answer it with a question. */
  boolean mayRaiseQuestion() {
    return this == ORDER || this == REPLY;
  }

  boolean isTrading() {
    return this == CANCELLATION || this == CHOICE || mayRaiseQuestion();
  }

  boolean isRead() {
    return this == READ || this == DAEMON_READ;
  }

  boolean isDaemons() {
    return this == LOGOUT || this == SESSION || this == DAEMON_READ;
  }
}

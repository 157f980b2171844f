package io.understudy.controller.webapi;

import io.understudy.controller.client.ExitCode;
import io.understudy.controller.client.Failure;
import io.understudy.oauth.LiveToken;
import java.time.Duration;

/**
 * Opens a brokerage session, makes a call with a query, and logs out. IBKR gives some users a token
 * and no session. The trial never competes, and logs out only of a session that it has opened.
 */
public final class SessionTrial {
  private static final String API = "/v1/api";
  private static final String STATUS = "/iserver/auth/status";
  private static final int POLLS_MAX = 15;
  private static final Duration POLL_PAUSE = Duration.ofSeconds(1);

  private final IbkrClient ibkr;
  private final LiveToken token;

  /** False once it is certain that the trial has opened no session. */
  private boolean mayHoldSession = true;

  public SessionTrial(IbkrClient ibkr, LiveToken token) {
    this.ibkr = ibkr;
    this.token = token;
  }

  /** Returns when all of it has worked; otherwise says what IBKR answered. */
  public void run() {
    IbkrClient.Response before = ask("POST", STATUS, "");
    // A cluster with the same keys may share its session with this token, and its logout too.
    if (says(before, "authenticated") || says(before, "competing")) {
      throw inUse();
    }
    try {
      open();
      readQuote();
    } catch (Failure failure) {
      if (mayHoldSession) {
        // The first failure says more than one of the logout.
        var _ = loggedOut();
      }
      throw failure;
    }
    if (!loggedOut()) {
      throw refused(
          "The session worked, but IBKR did not confirm the logout. An unused session ends by itself after a few minutes.");
    }
  }

  private void open() {
    IbkrClient.Response status =
        ask("POST", "/iserver/auth/ssodh/init", "{\"publish\":true,\"compete\":false}");
    mayHoldSession = status.ok();
    for (int poll = 0; poll < POLLS_MAX && status.ok(); poll++) {
      if (says(status, "competing")) {
        mayHoldSession = false;
        throw inUse();
      }
      if (says(status, "authenticated")
          && (says(status, "established") || !status.field("established").hasBoolValue())) {
        return;
      }
      pause();
      status = ask("POST", STATUS, "");
    }
    throw refused(
        "IBKR accepts the keys, but opened no brokerage session ("
            + status.quoted()
            + "). Ask IBKR's support whether this user may use OAuth.");
  }

  /** The signature of the second call covers a query. Neither page has a limit of its own. */
  private void readQuote() {
    read("/iserver/accounts", "the accounts");
    read("/iserver/marketdata/snapshot?conids=265598&fields=31,84", "a request with a query");
  }

  private void read(String target, String what) {
    IbkrClient.Response answer = ask("GET", target, "");
    if (!answer.ok()) {
      throw refused("IBKR opened a session, but refused " + what + " (" + answer.quoted() + ").");
    }
  }

  private boolean loggedOut() {
    try {
      return says(ask("POST", "/logout", ""), "status");
    } catch (Failure _) {
      return false;
    }
  }

  private IbkrClient.Response ask(String method, String target, String body) {
    return ibkr.ask(
        method,
        API + target,
        body,
        (address, moment) -> token.authorization(method, address, moment));
  }

  private static boolean says(IbkrClient.Response answer, String flag) {
    return answer.field(flag).getBoolValue();
  }

  private static void pause() {
    try {
      Thread.sleep(POLL_PAUSE);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw Failure.aborted("Interrupted.");
    }
  }

  private static Failure inUse() {
    return new Failure(
        ExitCode.REFUSED,
        "SESSION_IN_USE",
        "IBKR accepts the keys, but another login of this user has the brokerage session, and keeps"
            + " it. Log out there and try again.");
  }

  private static Failure refused(String sentence) {
    return new Failure(ExitCode.REFUSED, "SESSION_REFUSED", sentence);
  }
}

package io.understudy.node.driver.ibgateway;

import com.google.common.collect.ImmutableSet;
import java.util.List;
import java.util.Optional;

/**
 * Refuses an operator's input where it could log in without a permit. Pure; each method returns the
 * reason for a refusal.
 */
final class InputRule {
  /** What the program is doing. */
  enum Stage {
    /** No credentials were submitted, or it is being ended. */
    NO_SESSION,
    /** The node has submitted credentials, and its login with that permit still runs. */
    PERMIT,
    SESSION
  }

  /** A window's field for a password. */
  enum Password {
    NONE,
    /** Disabled, or behind a modal dialog. */
    COVERED,
    OPEN
  }

  /** The properties of a window that matter here. */
  record Facts(ShownWindow.Kind kind, Password password) {
    /** Whether an answer would begin another login. */
    boolean beginsLogin() {
      return password != Password.NONE || BEGIN_LOGIN.contains(kind);
    }
  }

  private static final ImmutableSet<ShownWindow.Kind> BEGIN_LOGIN =
      ImmutableSet.of(
          ShownWindow.Kind.LOGIN_FORM, ShownWindow.Kind.RELOGIN, ShownWindow.Kind.APP_LOCKED);

  private static final ImmutableSet<ShownWindow.Kind> CONTINUE_LOGIN =
      ImmutableSet.<ShownWindow.Kind>builder()
          .addAll(ShownWindow.FACTORS)
          .add(ShownWindow.Kind.SECURITY_CARD, ShownWindow.Kind.TOKEN_EXPIRED)
          .add(ShownWindow.Kind.EXISTING_SESSION)
          .build();

  private InputRule() {}

  /** Checks a press on a button of that window. */
  static Optional<String> press(Stage stage, Facts window) {
    if (stage == Stage.NO_SESSION) {
      return Optional.of(
          "IB Gateway has no session and no login permit: `understudy login` begins a login");
    }
    if (window.beginsLogin()) {
      return Optional.of(
          "IB Gateway shows a window that begins a login, which needs a permit of its own: the node"
              + " logs in by itself, or after `understudy login` if the status asks for that; if it"
              + " still serves, `understudy failover` replaces the program");
    }
    return stage != Stage.PERMIT && CONTINUE_LOGIN.contains(window.kind())
        ? Optional.of(
            "IB Gateway shows a window of a login, and the node has no login permit: it answers by"
                + " itself, or `understudy status` says which command does")
        : Optional.empty();
  }

  /**
   * Checks mouse and keys, which may reach any window. During a login the form may stay behind its
   * dialogs.
   */
  static Optional<String> view(Stage stage, List<Facts> windows) {
    return windows.stream()
        .filter(window -> stage != Stage.PERMIT || window.password() != Password.COVERED)
        .flatMap(window -> press(stage, window).stream())
        .findFirst()
        .or(() -> press(stage, new Facts(ShownWindow.Kind.OTHER, Password.NONE)));
  }
}

package io.understudy.node.driver.ibgateway;

import com.google.common.collect.ImmutableSet;
import java.util.List;
import java.util.Optional;

/** Where an operator's input could log in without a permit. Pure; each answer is the reason. */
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

  /** What counts of a window. */
  record Facts(Shown.Kind kind, Password password) {
    /** Whether an answer would begin another login. */
    boolean beginsLogin() {
      return password != Password.NONE || BEGIN_LOGIN.contains(kind);
    }
  }

  private static final ImmutableSet<Shown.Kind> BEGIN_LOGIN =
      ImmutableSet.of(Shown.Kind.LOGIN_FORM, Shown.Kind.RELOGIN, Shown.Kind.APP_LOCKED);

  private static final ImmutableSet<Shown.Kind> CONTINUE_LOGIN =
      ImmutableSet.<Shown.Kind>builder()
          .addAll(Shown.FACTORS)
          .add(Shown.Kind.SECURITY_CARD, Shown.Kind.TOKEN_EXPIRED)
          .add(Shown.Kind.EXISTING_SESSION, Shown.Kind.HANDOFF)
          .build();

  private InputRule() {}

  /** For a button of that window. */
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
   * For mouse and keys, which may reach any window. During a login the form may stay behind its
   * dialogs.
   */
  static Optional<String> view(Stage stage, List<Facts> windows) {
    return windows.stream()
        .filter(window -> stage != Stage.PERMIT || window.password() != Password.COVERED)
        .flatMap(window -> press(stage, window).stream())
        .findFirst()
        .or(() -> press(stage, new Facts(Shown.Kind.OTHER, Password.NONE)));
  }
}

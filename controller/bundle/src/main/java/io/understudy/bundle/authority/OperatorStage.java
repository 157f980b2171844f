package io.understudy.bundle.authority;

import java.util.Locale;

/**
 * How far an operator's certificate has been replaced.
 *
 * <pre>
 * STEADY  the issued one is valid
 * ISSUED  a new one was issued, the previous ones are still valid
 * REVOKED all are revoked, and none is issued
 * </pre>
 */
enum OperatorStage {
  STEADY,
  ISSUED,
  REVOKED;

  Transition<OperatorStage> on(Signal signal) {
    return switch (signal) {
      case ADVANCE ->
          switch (this) {
            case STEADY -> Transition.go(ISSUED);
            // No previous certificate is valid: there is nothing to wait for.
            case ISSUED, REVOKED -> Transition.go(STEADY);
          };
      case ABORT ->
          switch (this) {
            case STEADY ->
                Transition.refused(
                    "The operator's certificate is not being replaced: there is nothing to abort.");
            case ISSUED ->
                Transition.refused(
                    "The operator's new certificate has been issued, and the previous one is still"
                        + " valid: run `understudy cluster rotate operator` to finish, or"
                        + " `understudy cluster revoke operator` to revoke both.");
            case REVOKED ->
                Transition.refused(
                    "A revocation cannot be undone: run `understudy cluster rotate operator` for a"
                        + " new certificate.");
          };
      case REVOKE -> Transition.go(REVOKED);
    };
  }

  String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}

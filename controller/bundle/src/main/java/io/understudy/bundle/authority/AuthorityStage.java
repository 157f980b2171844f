package io.understudy.bundle.authority;

import java.util.Locale;

/**
 * How far the two certificate authorities have been replaced. Each stage may reach the hosts in any
 * order: hosts of neighbouring stages trust each other's certificates.
 *
 * <pre>
 * STEADY  one generation is trusted and issues
 * TRUSTED both are trusted, the old one issues
 * ISSUED  both are trusted, the new one issues
 * STEADY  the new one is trusted and issues
 * </pre>
 *
 * <p>ISSUED cannot be undone: operators' certificates may have been revoked or issued since, which
 * the old generation does not know.
 */
enum AuthorityStage {
  STEADY,
  TRUSTED,
  ISSUED;

  Transition<AuthorityStage> on(Signal signal) {
    return switch (signal) {
      case ADVANCE ->
          switch (this) {
            case STEADY -> Transition.go(TRUSTED);
            case TRUSTED -> Transition.go(ISSUED);
            case ISSUED -> Transition.go(STEADY);
          };
      case ABORT ->
          switch (this) {
            case STEADY ->
                Transition.refused(
                    "The certificate authorities are not being replaced: there is nothing to"
                        + " abort.");
            case TRUSTED -> Transition.go(STEADY);
            case ISSUED ->
                Transition.refused(
                    "The new authorities have issued certificates, so this rotation can only be"
                        + " finished: run `understudy cluster rotate certificates --authorities`,"
                        + " then start another rotation to replace them again.");
          };
      case REVOKE ->
          Transition.refused(
              "Authorities are not revoked but replaced: run `understudy cluster rotate"
                  + " certificates --authorities`.");
    };
  }

  String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}

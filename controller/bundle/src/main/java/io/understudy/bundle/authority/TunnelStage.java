package io.understudy.bundle.authority;

import java.util.Locale;

/**
 * How far the tunnel's keys have been rotated. Each stage may reach the hosts in any order: hosts
 * of neighbouring stages can talk, because each has the interface that the other sends over.
 *
 * <pre>
 * STEADY     one interface
 * INTRODUCED both, routes prefer the old one
 * PREFERRED  both, routes prefer the new one
 * STEADY     the new one alone
 * </pre>
 */
enum TunnelStage {
  STEADY,
  INTRODUCED,
  PREFERRED;

  Transition<TunnelStage> on(Signal signal) {
    return switch (signal) {
      case ADVANCE ->
          switch (this) {
            case STEADY -> Transition.go(INTRODUCED);
            case INTRODUCED -> Transition.go(PREFERRED);
            case PREFERRED -> Transition.go(STEADY);
          };
      case ABORT ->
          switch (this) {
            case STEADY ->
                Transition.refused(
                    "The tunnel's keys are not being rotated: there is nothing to abort.");
            case INTRODUCED -> Transition.go(STEADY);
            case PREFERRED -> Transition.go(INTRODUCED);
          };
      case REVOKE ->
          Transition.refused(
              "The tunnel's keys are not revoked but rotated: run `understudy cluster rotate"
                  + " wireguard`.");
    };
  }

  String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}

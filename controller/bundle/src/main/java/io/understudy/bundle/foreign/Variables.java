package io.understudy.bundle.foreign;

import java.util.Map;
import java.util.Optional;

/** Where the value of {@code ${NAME}} comes from. */
@FunctionalInterface
interface Variables {
  Variables NONE = _ -> Optional.empty();

  Optional<Value> get(String name);

  /** Sees later changes of the map. */
  static Variables of(Map<String, Setting> settings) {
    return name -> Optional.ofNullable(settings.get(name)).map(Setting::value);
  }

  default Variables or(Variables fallback) {
    return name -> get(name).or(() -> fallback.get(name));
  }

  /**
   * Compose prefers the shell's variables. This shell need not be the one that starts compose, so
   * its values are never taken: where one differs, the variable is in doubt.
   */
  default Variables under(Map<String, String> shell) {
    return name -> {
      Optional<Value> own = get(name);
      String other = shell.get(name);
      return other == null || own.filter(value -> value.text().equals(other)).isPresent()
          ? own
          : Optional.of(Value.fromShell(name));
    };
  }
}

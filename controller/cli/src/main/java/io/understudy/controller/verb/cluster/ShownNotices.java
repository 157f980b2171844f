package io.understudy.controller.verb.cluster;

import static java.util.stream.Collectors.joining;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableSet;
import io.understudy.controller.verb.Environment;
import java.util.Map;
import java.util.Set;

/** Tells install.sh and the doctor which sentences {@code setup} has shown, one on each line. */
final class ShownNotices {
  private static final String VARIABLE = "UNDERSTUDY_SHOWN";

  /** Linux takes 128 KiB for one variable. What does not fit is shown again. */
  private static final int CHARACTERS_MAX = 30_000;

  private ShownNotices() {}

  static Map<String, String> forProgram(Environment environment) {
    String lines = environment.noted().stream().sorted().collect(joining("\n"));
    return Map.of(VARIABLE, Ascii.truncate(lines.replace('\0', ' '), CHARACTERS_MAX, ""));
  }

  static Set<String> ofCaller(Environment environment) {
    return environment
        .variables()
        .getOrDefault(VARIABLE, "")
        .lines()
        .collect(ImmutableSet.toImmutableSet());
  }
}

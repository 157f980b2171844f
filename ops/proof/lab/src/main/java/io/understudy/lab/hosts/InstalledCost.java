package io.understudy.lab.hosts;

import static io.understudy.lab.hosts.KeptGateway.require;

import com.google.common.collect.ImmutableList;
import io.understudy.lab.process.Waiting;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** What our services cost on both nodes while nothing changes, by their control groups. */
final class InstalledCost {
  private static final Duration SPAN = Duration.ofMinutes(1);
  private static final double PERCENT_MAX = 1;
  private static final long MEGABYTES_MAX = 120;
  private static final ImmutableList<String> AGENTS =
      ImmutableList.of("understudy-engine-live.service", "understudy-engine-live.gateway.service");

  /** A control group counts the time of children that have ended, and a slice that of its units. */
  private static final String READING =
      """
      find /sys/fs/cgroup -type d \\( -name 'understudy*.service' -o -name 'system-understudy*.slice' \\) -prune 2>/dev/null | while read -r group; do
        memory=$(for pid in $(find "$group" -name cgroup.procs -exec cat {} +); do cat /proc/$pid/smaps_rollup 2>/dev/null || true; done |
          awk '/^Rss:/ { rss += $2 } /^Pss:/ { pss += $2 } END { print rss + 0, pss + 0 }')
        printf '%s %s %s %s\\n' "${group##*/}" "$(stat -c %i "$group")" "$(sed -n 's/^usage_usec //p' "$group/cpu.stat")" "$memory"
      done
      """;

  private static final Pattern LINE = Pattern.compile("(\\S+) (\\d+) (\\d+) (\\d+) (\\d+)");

  /** A restarted unit has another group. */
  private record Unit(
      String name, String group, long cpuMicros, long rssKilobytes, long pssKilobytes) {}

  private record Reading(ImmutableList<Unit> units, Instant at) {
    static Reading of(DebianHost node) {
      String text = node.shell(READING);
      ImmutableList<Unit> units =
          text.lines()
              .map(LINE::matcher)
              .filter(Matcher::matches)
              .map(line ->
                  new Unit(
                      line.group(1),
                      line.group(2),
                      Long.parseLong(line.group(3)),
                      Long.parseLong(line.group(4)),
                      Long.parseLong(line.group(5))))
              .collect(ImmutableList.toImmutableList());
      require(
          units.stream().filter(unit -> isAgent(unit) && unit.rssKilobytes > 0).count()
              == AGENTS.size(),
          "%s does not run both of %s:\n%s".formatted(node.id(), AGENTS, text));
      return new Reading(units, Instant.now());
    }

    long cpuMicrosOf(String group) {
      return units.stream()
          .filter(unit -> unit.group.equals(group))
          .mapToLong(Unit::cpuMicros)
          .sum();
    }

    List<String> agentGroups() {
      return units.stream().filter(InstalledCost::isAgent).map(Unit::group).sorted().toList();
    }
  }

  record Cost(double percent, long rssMegabytes, long pssMegabytes) {
    private static Cost between(Reading before, Reading after, Predicate<Unit> counted) {
      List<Unit> units = after.units.stream().filter(counted).toList();
      long micros =
          units.stream().mapToLong(unit -> unit.cpuMicros - before.cpuMicrosOf(unit.group)).sum();
      return new Cost(
          micros / 10.0 / Duration.between(before.at, after.at).toMillis(),
          units.stream().mapToLong(Unit::rssKilobytes).sum() / 1024,
          units.stream().mapToLong(Unit::pssKilobytes).sum() / 1024);
    }

    String text() {
      return String.format(
          Locale.ROOT,
          "%.2f %% of a core, RSS %d MB, PSS %d MB",
          percent,
          rssMegabytes,
          pssMegabytes);
    }
  }

  private InstalledCost() {}

  /** What all units cost on each of these nodes, in the same minute. */
  static List<Cost> ofAllUnits(List<DebianHost> nodes) {
    List<Reading> before = nodes.stream().map(Reading::of).toList();
    Waiting.pause(SPAN);
    return IntStream.range(0, nodes.size())
        .mapToObj(i -> Cost.between(before.get(i), Reading.of(nodes.get(i)), _ -> true))
        .toList();
  }

  static String measure(KeptGateway stack) {
    DebianHost leader = stack.leader();
    stack.awaitOrders(leader, Instant.now());
    List<DebianHost> nodes = List.of(leader, stack.world().other(leader));
    List<Reading> before = nodes.stream().map(Reading::of).toList();
    Waiting.pause(SPAN);
    List<Reading> after = nodes.stream().map(Reading::of).toList();

    StringBuilder note = new StringBuilder();
    boolean cheap = true;
    for (int i = 0; i < nodes.size(); i++) {
      require(
          before.get(i).agentGroups().equals(after.get(i).agentGroups()),
          "An agent of %s was started again".formatted(nodes.get(i).id()));
      Cost agents = Cost.between(before.get(i), after.get(i), InstalledCost::isAgent);
      Cost all = Cost.between(before.get(i), after.get(i), _ -> true);
      cheap &= agents.percent <= PERCENT_MAX && agents.rssMegabytes <= MEGABYTES_MAX;
      note.append(
          "%s: agents %s; all units %s"
              .formatted(i == 0 ? "leader" : ". Standby", agents.text(), all.text()));
    }
    require(cheap, "The agents cost too much; " + note);
    return note.toString();
  }

  private static boolean isAgent(Unit unit) {
    return AGENTS.contains(unit.name);
  }
}

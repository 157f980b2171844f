package io.understudy.controller.apply;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.controller.client.Failure;
import io.understudy.testing.LongTier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Edits, deletes, builds, syncs, kills and goes back at random. Each written value is new, so a
 * value says which edit it is. {@code -Dhistories.seed=N} repeats or varies a history.
 */
@LongTier
final class ProjectHistoriesTest extends ProjectNodes {
  private static final int STEPS = 40;
  private static final String IMAGE = "me/trader";
  private static final String SECRET = "trader.vars";
  private static final List<String> ITEMS =
      List.of("strategy/a.py", "strategy/sub/b.py", "app/risk.json", SECRET, IMAGE);

  /** The calls of these programs during a placement burn the fuse. */
  private static final String FUSE =
      """
      install /dev/stdin /usr/local/sbin/burn <<'END'
      #!/bin/bash
      [[ -e /run/fuse && -e /var/lib/understudy-sync/live/placing ]] || exit 0
      echo $(($(</run/fuse) - 1)) >/run/fuse
      [ "$(</run/fuse)" != 0 ] || { rm /run/fuse; kill-step; }
      END
      for program in rsync sync; do
        printf '#!/bin/sh\\nburn; exec /usr/bin/%s "$@"\\n' $program | install /dev/stdin /usr/local/sbin/$program
      done
      ln -s /usr/local/sbin/burn /var/lib/docker/before-tag; ln -s /usr/local/sbin/burn /var/lib/docker/before-compose
      """;

  private final long seed = Long.getLong("histories.seed", System.currentTimeMillis() % 1_000_000);
  private final Random random = new Random(seed);
  private final List<String> story = new ArrayList<>();

  /** What each node was last given, or has last offered. */
  private final Map<Shell, Map<String, String>> recorded = new HashMap<>();

  /** The last version that both have had. */
  private Map<String, String> common = Map.of();

  private int edits;

  @Test
  void noChangeIsLostAndNoMixedVersionStarts() throws Exception {
    carryOut(compare());
    agreeOn(read(a));
    var _ = on(a, FUSE);
    var _ = on(b, FUSE);
    try {
      for (int step = 0; step < STEPS; step++) {
        Shell node = random.nextBoolean() ? a : b;
        switch (random.nextInt(10)) {
          case 0, 1 -> sync(node, 0);
          case 2, 3 -> sync(node, 1 + random.nextInt(7));
          case 4 -> rollBack();
          default -> edit(node);
        }
      }
    } catch (AssertionError | Failure e) {
      throw new AssertionError("With seed %d, after %s".formatted(seed, story), e);
    }
  }

  private void edit(Shell node) {
    String item = ITEMS.get(random.nextInt(ITEMS.size()));
    String value = "SIZE=v" + ++edits;
    String command;
    if (item.equals(IMAGE)) {
      command = "build %s %s; docker image prune".formatted(IMAGE, value);
    } else if (!item.equals(SECRET) && random.nextInt(4) == 0) {
      command = "rm -f " + item;
    } else {
      command = "mkdir -p strategy/sub; echo %s >%s".formatted(value, item);
    }
    story.add(nameOf(node) + ": " + command);
    var _ = on(node, command);
  }

  /** The step that places is killed at that call of a program; never for 0. */
  private void sync(Shell source, int fuse) throws Exception {
    Shell target = source.equals(a) ? b : a;
    story.add("sync from %s with fuse %d".formatted(nameOf(source), fuse));
    Map<String, String> offered = read(source);
    Map<String, String> before = read(target);
    Map<String, String> expected = new TreeMap<>(before);
    ITEMS.stream()
        .filter(item -> Objects.equals(before.get(item), common.get(item)))
        .forEach(item -> expected.put(item, offered.get(item)));
    List<String> conflicts = new ArrayList<>();
    ProjectSync sync = compare(source, Choices.NONE);
    sync.settleConflicts((item, _, _) -> {
      boolean takes = random.nextBoolean();
      conflicts.add(item);
      expected.put(item, (takes ? offered : before).get(item));
      return takes;
    });
    assertThat(conflicts)
        .as("each item that both have changed")
        .containsAll(
            ITEMS.stream()
                .filter(item ->
                    Stream.of(offered, before, common)
                            .map(each -> each.get(item))
                            .distinct()
                            .count()
                        == 3)
                .toList());

    var _ = on(target, fuse == 0 ? "true" : "echo %d >/run/fuse".formatted(fuse));
    boolean isKilled = false;
    try {
      carryOut(sync);
    } catch (Failure failure) {
      assertThat(on(target, "ls /run")).as(failure.sentence()).doesNotContain("fuse");
      assertThat(fuse).as(failure.sentence()).isPositive();
      isKilled = true;
      start(target);
    }
    var _ = on(target, "rm -f /run/fuse");

    assertThat(read(source)).isEqualTo(offered);
    assertThat(read(target)).isEqualTo(isKilled ? before : expected);
    recorded.put(source, offered);
    if (!isKilled) {
      agreeOn(offered);
    }
  }

  private void rollBack() throws Exception {
    gateway.setLeader(random.nextBoolean() ? "a" : "b");
    story.add("rollback while " + gateway.getLeader() + " leads");
    Map<Shell, Map<String, String>> before = Map.of(a, read(a), b, read(b));
    List<String> plan;
    try {
      plan = goBack();
    } catch (Failure refusal) {
      assertThat(refusal.sentence())
          .containsAnyOf("No node has kept a former version", "Nothing would go back");
      return;
    }
    Shell source = plan.getFirst().startsWith("a") ? a : b;
    Map<String, String> result = read(source);
    assertThat(result).containsEntry(SECRET, requireNonNull(before.get(source)).get(SECRET));
    for (Shell node : List.of(a, b)) {
      Map<String, String> own = requireNonNull(before.get(node));
      Map<String, String> now = read(node);
      for (String item : ITEMS) {
        // Each image goes back, whoever has built since.
        boolean isEdited =
            !Objects.equals(own.get(item), requireNonNull(recorded.get(node)).get(item))
                && !item.equals(IMAGE);
        if (isEdited) {
          assertThat(now.get(item)).as("%s of %s", item, nameOf(node)).isEqualTo(own.get(item));
        } else {
          assertThat(now.get(item)).isIn(own.get(item), result.get(item));
        }
      }
    }
    agreeOn(result);
  }

  private void agreeOn(Map<String, String> version) {
    common = version;
    recorded.put(a, version);
    recorded.put(b, version);
  }

  private String nameOf(Shell node) {
    return node.equals(a) ? "a" : "b";
  }

  private static Map<String, String> read(Shell node) {
    String files = String.join(" ", ITEMS).replace(IMAGE, "/var/lib/docker/names/me_trader");
    List<String> values =
        on(node, "for file in %s; do cat $file 2>/dev/null || echo absent; done".formatted(files))
            .lines()
            .toList();
    Map<String, String> items = new TreeMap<>();
    for (int at = 0; at < ITEMS.size(); at++) {
      items.put(ITEMS.get(at), values.get(at));
    }
    return items;
  }
}

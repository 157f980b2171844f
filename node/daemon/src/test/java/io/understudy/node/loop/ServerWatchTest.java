package io.understudy.node.loop;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.model.MonotonicTime;
import io.understudy.node.core.peers.ServerView;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ServerWatchTest {
  private static final ServerView SEEN = new ServerView("10.77.0.1:2281", true, "follower");

  private static final ServerView AWAY = new ServerView(SEEN.server(), false, "does not answer");

  private MonotonicTime now = new MonotonicTime(0);
  private boolean broken;
  private ServerView answer = SEEN;
  private final ServerWatch watch = new ServerWatch(this::servers, () -> now);

  private ImmutableList<ServerView> servers() {
    if (broken) {
      throw new NoClassDefFoundError("io/understudy/Gone");
    }
    return ImmutableList.of(answer);
  }

  @AfterEach
  void stop() {
    watch.close();
  }

  @Test
  void nothingIsSaidBeforeTheFirstProbe() {
    assertThat(watch.latest()).isEmpty();
    now = now.plus(Duration.ofHours(1));
    assertThat(watch.latest()).isEmpty();
  }

  @Test
  void probesAreRareOnlyWhileAllIsWell() {
    watch.probeIfDue(true);
    answer = AWAY;
    now = now.plus(Duration.ofSeconds(10));
    watch.probeIfDue(true);
    assertThat(watch.latest()).containsExactly(SEEN);

    now = now.plus(Duration.ofSeconds(5));
    watch.probeIfDue(true);
    assertThat(watch.latest()).containsExactly(AWAY);

    answer = SEEN;
    watch.probeIfDue(true);
    assertThat(watch.latest()).containsExactly(SEEN);

    answer = AWAY;
    watch.probeIfDue(false);
    assertThat(watch.latest()).containsExactly(AWAY);
  }

  @Test
  void aDecisionDoesNotRestOnAProbeThatWasPutOff() {
    watch.probe();
    answer = AWAY;
    assertThat(watch.fresh()).containsExactly(SEEN);
    now = now.plus(Duration.ofSeconds(5));
    assertThat(watch.fresh()).containsExactly(AWAY);
  }

  @Test
  void aProbeThatFailsLeavesWhatWasSeenForAWhileAndThenNobodyIsUp() {
    watch.probe();
    broken = true;
    now = now.plus(Duration.ofSeconds(30));
    watch.probe();
    assertThat(watch.latest()).containsExactly(SEEN);

    now = now.plus(Duration.ofMillis(1));
    assertThat(watch.latest())
        .containsExactly(
            new ServerView(SEEN.server(), false, "not checked for 30 s; last seen: follower"));

    broken = false;
    watch.probe();
    assertThat(watch.latest()).containsExactly(SEEN);
  }
}

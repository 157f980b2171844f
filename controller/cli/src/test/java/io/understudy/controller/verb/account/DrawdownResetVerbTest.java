package io.understudy.controller.verb.account;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.controller.Clusters;
import io.understudy.controller.FakeControlPlane;
import io.understudy.controller.Harness;
import io.understudy.v1.Result;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
final class DrawdownResetVerbTest {
  private final Harness harness;
  private final FakeControlPlane node;

  DrawdownResetVerbTest(@TempDir Path folder) {
    harness = new Harness(folder);
    node = harness.node("127.0.0.1:7101", Clusters.serving());
  }

  @AfterEach
  void close() {
    harness.close();
  }

  @Test
  void onlyAConfirmedResetOfAKnownKindOfNumberIsSent() {
    var _ = node.end(Result.Outcome.OUTCOME_DONE, "measured from 88.00 USD");

    Harness.Run unconfirmed = harness.run("drawdown", "reset", "-m", "withdrawal");
    assertThat(unconfirmed.exitCode()).isEqualTo(1);
    assertThat(unconfirmed.err()).contains("each account of live", "--yes");
    for (String account : List.of("0", "17", "U1234567")) {
      Harness.Run wrong = harness.run("drawdown", "reset", "-m", "x", "-y", "--account", account);
      assertThat(wrong.exitCode()).isEqualTo(1);
      assertThat(wrong.err()).contains("1 to 16");
    }
    assertThat(node.requests).isEmpty();

    Harness.Run all = harness.run("drawdown", "reset", "-m", "withdrawal", "--yes");
    assertThat(all.exitCode()).isZero();
    assertThat(all.out()).contains("measured from 88.00 USD");
    var _ = harness.run("drawdown", "reset", "-m", "withdrawal", "--yes", "--account", "2");
    assertThat(node.requests).containsExactly("reset of account 0", "reset of account 2");
  }
}

package io.understudy.bundle.doctor.check;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import io.understudy.bundle.cluster.StateCopies;
import io.understudy.bundle.doctor.HostManifest;
import io.understudy.bundle.doctor.HostManifest.InstalledFile;
import io.understudy.bundle.doctor.Hosts;
import io.understudy.bundle.doctor.machine.Answer;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class StateCheckTest {
  private static final String SETTINGS = StateCopies.settings("live");
  private static final HostManifest WITH_STATE =
      HostManifest.of(
          Hosts.CLUSTER,
          Hosts.ALPHA,
          ImmutableList.of(Hosts.OLD),
          ImmutableList.of(new InstalledFile(SETTINGS, "0644", "root:root")));

  private final StagedMachine machine = new StagedMachine(Instant.EPOCH);

  @Test
  void eachLineOfTheAgentIsAFinding() {
    machine.output(
        StateCheck.command(SETTINGS),
        """
        sound\t/opt/a\tIt can take the engine's state.\t
        unusable\trsync\tIt is not installed.\tsudo apt-get install rsync
        aside\t/store\tOne.\tls
        crowded\t/store\tTen.\tls
        nonsense
        """);

    assertThat(new StateCheck().findings(WITH_STATE, machine))
        .extracting(Finding::symptom)
        .containsExactly(
            Symptom.HEALTHY,
            Symptom.STATE_UNUSABLE,
            Symptom.STATE_SET_ASIDE,
            Symptom.STATE_SET_ASIDE_FULL,
            Symptom.TOOL_FAILED);
  }

  @Test
  void onlyRootCanCheckAndOnlyWhereThereIsState() {
    machine.output(StateCheck.command(SETTINGS), Answer.Cause.NOT_PERMITTED, "Permission denied");

    assertThat(new StateCheck().findings(WITH_STATE, machine))
        .extracting(Finding::symptom)
        .containsExactly(Symptom.NOT_PERMITTED);
    assertThat(new StateCheck().findings(Hosts.alpha(), machine)).isEmpty();
  }
}

package io.understudy.bundle.doctor.check;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import io.understudy.bundle.doctor.HostManifest;
import io.understudy.bundle.doctor.Hosts;
import io.understudy.bundle.doctor.ManifestJson;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** What the engine's agent prints becomes findings. */
final class EngineCheckTest {
  private final StagedMachine machine = new StagedMachine(Instant.EPOCH);

  private ImmutableList<Finding> findings(String printed) {
    HostManifest manifest =
        ManifestJson.read(
            ManifestJson.write(Hosts.alpha()).replace("tls/node.key", "engine-live.conf"));
    machine.output(EngineCheck.command("live"), printed);
    return new EngineCheck().findings(manifest, machine);
  }

  @Test
  void aHostWithoutAnEngineHasNoFinding() {
    assertThat(new EngineCheck().findings(Hosts.alpha(), machine)).isEmpty();
  }

  @Test
  void whatBothAgentsOfAGatewaySayIsOneFinding() {
    HostManifest manifest =
        ManifestJson.read(
            ManifestJson.write(Hosts.alpha())
                .replace("tls/node.key", "engine-live.conf")
                .replace("tls/node.crt", "engine-live.gateway.conf"));
    String common = "EngineIncomplete\tA call fails.\tfix it\n";
    machine.output(EngineCheck.command("live"), common);
    machine.output(EngineCheck.command("live.gateway"), common + "Unadopted\tIt runs.\tlog in");

    assertThat(new EngineCheck().findings(manifest, machine))
        .extracting(Finding::sentence)
        .containsExactlyInAnyOrder("A call fails.", "It runs.");
  }

  @Test
  void silenceIsHealthAndEachLineIsAFinding() {
    assertThat(findings("")).extracting(Finding::symptom).containsExactly(Symptom.HEALTHY);
    assertThat(findings("EngineUnguarded\tIt starts.\tstop it\nEngineCutOff\tNo relay.\tjoin\n"))
        .containsExactly(
            new Finding(Symptom.ENGINE_UNGUARDED, "engine of live", "It starts.", "stop it"),
            new Finding(Symptom.ENGINE_CUT_OFF, "engine of live", "No relay.", "join"));
  }
}

package io.understudy.bundle.doctor.check;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.understudy.bundle.doctor.HostManifest;
import io.understudy.bundle.doctor.Hosts;
import io.understudy.bundle.doctor.machine.ListeningSocket;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PortCheckTest {
  @ParameterizedTest
  @CsvSource({
    "true, docker-proxy, PORT_UNEXPECTED",
    "true, java, PORT_OPEN_TO_ALL",
    "false, docker-proxy, PORT_OPEN_TO_ALL"
  })
  void onlyOnASingleNodeMayAContainerStillHaveTheRelaysPort(
      boolean single, String program, Symptom symptom) {
    HostManifest alpha = Hosts.alpha();
    HostManifest manifest =
        new HostManifest(
            alpha.version(),
            alpha.cluster(),
            alpha.host(),
            alpha.role(),
            alpha.address(),
            alpha.publicAddress(),
            alpha.subnet(),
            alpha.tunnels(),
            alpha.files(),
            alpha.credentials(),
            alpha.units(),
            ImmutableList.of(
                new HostManifest.ExpectedSocket(
                    "tcp", alpha.address(), 5000, "relay of gateway live", false)),
            alpha.coordination(),
            single ? ImmutableList.of() : alpha.nodes(),
            alpha.certificates(),
            alpha.gateways());

    assertThat(
            PortCheck.judge(
                manifest,
                ImmutableList.of(new ListeningSocket("tcp", "*", 5000, program)),
                ImmutableSet.of()))
        .singleElement()
        .returns(symptom, Finding::symptom)
        .satisfies(finding -> assertThat(finding.remedy()).contains("your former gateway"));
  }
}

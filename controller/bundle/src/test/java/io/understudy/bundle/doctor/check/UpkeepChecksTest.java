package io.understudy.bundle.doctor.check;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import io.understudy.bundle.doctor.HostManifest;
import io.understudy.bundle.doctor.HostManifest.Coordination;
import io.understudy.bundle.doctor.Hosts;
import io.understudy.bundle.doctor.machine.Answer;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class UpkeepChecksTest {
  private static final HostManifest ALPHA = Hosts.alpha();
  private static final String REBOOTS = "REBOOT='true'\nINTERVAL='1'\n";

  @Test
  void anOldJavaAndAutomaticRebootsAreMentionedWithoutFailingTheDoctor() throws Exception {
    for (HostManifest manifest : List.of(ALPHA, Hosts.gamma())) {
      StagedMachine machine = rebooting(Healthy.machine(manifest), REBOOTS + "TIME='02:00'\n");
      java(machine, "2025-01-21");

      ImmutableList<Finding> found = DoctorTest.wrong(DoctorTest.examine(manifest, machine));

      assertThat(found)
          .extracting(Finding::symptom)
          .containsExactly(Symptom.JAVA_OLD, Symptom.AUTOMATIC_REBOOT);
      assertThat(found.getFirst().sentence()).contains("25.0.3", "2025-01-21");
      assertThat(found.getLast().sentence()).contains("02:00");
      assertThat(Doctor.worst(found)).isLessThan(Severity.WARNING);
    }
  }

  @ParameterizedTest
  @CsvSource({"2025-09-01, HEALTHY", "2025-08-31, JAVA_OLD"})
  void javaIsOldAfterSixMonths(String released, Symptom expected) {
    StagedMachine machine = new StagedMachine(Healthy.NOW);
    java(machine, released);

    assertThat(new JavaCheck().findings(ALPHA, machine))
        .extracting(Finding::symptom)
        .containsExactly(expected);
  }

  @Test
  void questionsWithoutAnAnswerDoNotFailTheDoctor() throws Exception {
    StagedMachine machine = rebooting(Healthy.machine(ALPHA), REBOOTS);
    machine.output(JavaCheck.COMMAND, Answer.Cause.TIMED_OUT, "it did not end within 5 s");
    machine.output(RebootCheck.SETTINGS, Answer.Cause.FAILED, "Syntax error");

    assertThat(DoctorTest.wrong(DoctorTest.examine(ALPHA, machine))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "INTERVAL='1'\n",
        "REBOOT='false'\nINTERVAL='1'\n",
        "REBOOT='true'\n",
        "REBOOT='true'\nINTERVAL='0'\n",
        REBOOTS + "PERIODIC='0'\n"
      })
  void settingsThatRebootNothingAreNotMentioned(String settings) {
    assertThat(reboots(ALPHA, rebooting(new StagedMachine(Healthy.NOW), settings))).isEmpty();
  }

  @Test
  void withoutTheProgramOrItsTimerNothingReboots() {
    StagedMachine machine = rebooting(new StagedMachine(Healthy.NOW), REBOOTS);
    assertThat(reboots(ALPHA, machine).getFirst().sentence()).contains("\"now\"");

    machine.output(RebootCheck.TIMER, "inactive\n");
    assertThat(reboots(ALPHA, machine)).isEmpty();

    rebooting(machine, REBOOTS).files.remove(RebootCheck.PROGRAM);
    assertThat(reboots(ALPHA, machine)).isEmpty();
  }

  @Test
  void aSingleMachineAndAHostWithoutAVoteMayReboot() {
    StagedMachine machine = rebooting(new StagedMachine(Healthy.NOW), REBOOTS);
    HostManifest single =
        new HostManifest(
            ALPHA.version(),
            ALPHA.cluster(),
            ALPHA.host(),
            ALPHA.role(),
            ALPHA.address(),
            ALPHA.publicAddress(),
            ALPHA.subnet(),
            ALPHA.tunnels(),
            ALPHA.files(),
            ALPHA.credentials(),
            ALPHA.units(),
            ALPHA.sockets(),
            new Coordination(ALPHA.coordination().servers().subList(0, 1), 30_000, 500),
            ImmutableList.of(),
            ALPHA.certificates(),
            ALPHA.gateways());

    assertThat(reboots(single, machine)).isEmpty();
    assertThat(reboots(Hosts.desk(), machine)).isEmpty();
  }

  private static ImmutableList<Finding> reboots(HostManifest manifest, StagedMachine machine) {
    return new RebootCheck().findings(manifest, machine);
  }

  private static StagedMachine rebooting(StagedMachine machine, String settings) {
    machine.file(RebootCheck.PROGRAM, 0755, "root:root");
    machine.output(RebootCheck.SETTINGS, settings);
    machine.output(RebootCheck.TIMER, "active\n");
    return machine;
  }

  private static void java(StagedMachine machine, String released) {
    machine.output(
        JavaCheck.COMMAND,
        """
        openjdk 25.0.3 %s LTS
        OpenJDK Runtime Environment Temurin-25.0.3+9 (build 25.0.3+9-LTS)
        """
            .formatted(released));
  }
}

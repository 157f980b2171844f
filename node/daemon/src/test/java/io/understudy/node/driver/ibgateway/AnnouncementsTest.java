package io.understudy.node.driver.ibgateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.ImmutableList;
import io.understudy.node.core.gateway.ProgramReport.Deadline;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.spi.DriverException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AnnouncementsTest {
  @TempDir private Path directory;
  private boolean inSession;

  private Announcements started(String version) throws DriverException {
    GatewayFolder folder = new GatewayFolder(directory, new GatewayId("live"));
    folder.prepare(Optional.empty());
    Announcements said =
        new Announcements(folder, () -> Instant.parse("2026-11-20T12:00:00Z"), () -> inSession);
    said.starting(installed(version));
    return said;
  }

  private InstalledGateway installed(String version) {
    return new InstalledGateway(directory, directory, ImmutableList.of(), "", version, version);
  }

  private static ShownWindow window(ShownWindow.Kind kind, String text) {
    return new ShownWindow("1", kind, "", text, ImmutableList.of());
  }

  @ParameterizedTest
  @CsvSource({
    "'running, 1045.1, needs to be upgraded, as it will be desupported on 20261215.', 2026-12-15T00:00:00Z",
    "It ends on 2027-01-31., 2027-01-31T00:00:00Z",
    "It will expire in 5 days., 2026-11-25T00:00:00Z",
    "It ends on 20261345.,",
    "Please upgrade.,"
  })
  void readsTheDate(String words, @Nullable Instant date) throws DriverException {
    Announcements said = started("10.45");
    said.warn(Deadline.VERSION, words);

    assertThat(said.report().deadlines())
        .containsExactly(new Deadline(Deadline.VERSION, words, Optional.ofNullable(date)));
  }

  @Test
  void aWarningLastsUntilALoginWithoutIt() throws DriverException {
    Announcements said = started("10.45");
    said.see(window(ShownWindow.Kind.VERSION_NOTICE, "desupported on 20261215"));
    said.submitting();
    said.see(window(ShownWindow.Kind.PASSWORD_NOTICE, "The password of jdoe will expire"));
    said.starting(installed("10.45"));
    assertThat(said.report().deadlines()).hasSize(2).asString().doesNotContain("jdoe");
    assertThat(said.report().onStandby().deadlines())
        .extracting(Deadline::subject)
        .containsExactly(Deadline.VERSION);

    said.submitting();
    assertThat(said.report().deadlines()).isEmpty();
  }

  @Test
  void aRefusalOutlastsTheDaemonButNotTheInstallation() throws DriverException {
    started("10.45").see(window(ShownWindow.Kind.VERSION_REFUSED, ""));

    assertThatThrownBy(() -> started("10.45")).hasMessageContaining("cluster apply --program FILE");
    assertThat(started("10.50").isRefused()).isFalse();
  }

  @Test
  void duringASessionItIsOnlyAWarning() throws DriverException {
    inSession = true;
    Announcements said = started("10.45");
    said.see(window(ShownWindow.Kind.VERSION_REFUSED, "This version is no longer supported."));

    assertThat(said.isRefused()).isFalse();
    assertThat(said.report().deadlines()).hasSize(1);
  }

  @Test
  void aWarningOutlastsTheDaemonUntilItsCauseIsGone() throws DriverException {
    Announcements said = started("10.45");
    said.warn(Deadline.VERSION, "Please\nupgrade.");
    said.warn(Deadline.PASSWORD, "It will expire in 5 days.");

    assertThat(started("10.45").report()).isEqualTo(said.report());
    assertThat(started("10.50").report().deadlines())
        .extracting(Deadline::subject)
        .containsExactly(Deadline.PASSWORD);
    started("10.45").submitting();
    assertThat(started("10.45").report().deadlines()).isEmpty();
  }
}

package io.understudy.bundle.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.google.common.net.HostAndPort;
import io.understudy.settings.gateway.Driver;
import io.understudy.settings.gateway.GatewayKeys;
import io.understudy.settings.gateway.Mode;
import io.understudy.settings.gateway.SecondFactor;
import io.understudy.testing.Release;
import io.understudy.testing.Release.Stored;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The file of each release's {@code setup}, or else of its {@code cluster init}. */
final class ReleasedClusterFileTest {
  @TempDir private Path folder;

  @ParameterizedTest
  @MethodSource(Release.ALL)
  void itHasTheUsersAnswers(Release release) throws Exception {
    ClusterFile cluster = ClusterFile.load(release.unpack(folder).resolve("cluster.yaml"));

    assertThat(cluster.name()).isEqualTo("main");
    assertThat(cluster.nodes().getFirst())
        .isEqualTo(new Host("alpha", HostRole.PRIMARY, endpoint("198.51.100.1"), "10.77.0.1"));
    assertThat(cluster.operators().values())
        .extracting(Operator::name, Operator::role)
        .containsExactly(tuple("anna", Operator.Role.OPERATOR));
    assertThat(cluster.gateways().values())
        .extracting(
            Gateway::name,
            Gateway::driver,
            Gateway::mode,
            Gateway::secondFactor,
            Gateway::relayPort)
        .containsExactly(
            tuple(
                "live",
                release.has(Stored.CHOICE_OF_DRIVER) ? Driver.IB_GATEWAY : Driver.CLIENT_PORTAL,
                Mode.LIVE,
                SecondFactor.PUSH,
                4001));
  }

  /** Each release has chosen other things for its user. */
  @ParameterizedTest
  @MethodSource(Release.ALL)
  void whatTheReleaseHasChosenStillCounts(Release release) throws Exception {
    Path file = release.unpack(folder).resolve("cluster.yaml");
    String text = Files.readString(file);
    ClusterFile cluster = ClusterFile.load(file);
    Gateway gateway = cluster.gateways().values().asList().getFirst();

    assertThat(cluster.sessionTimeout())
        .isEqualTo(
            Duration.parse("PT" + written(text, "session-timeout(?:-alone)?").orElse("30s")));
    assertThat(gateway.values().chosen(GatewayKeys.ON_HALT).map(this::word))
        .isEqualTo(written(text, "on-halt"));
    assertThat(gateway.values().chosen(GatewayKeys.MAINTENANCE_REGION).map(this::word))
        .isEqualTo(written(text, "maintenance-region"));
    assertThat(gateway.values().chosen(GatewayKeys.EXPLAINED).map(this::word))
        .isEqualTo(written(text, "explained"));
    assertThat(gateway.values().chosen(GatewayKeys.ON_DIFFERENCE).map(this::word))
        .isEqualTo(written(text, "on-difference"));
  }

  @ParameterizedTest
  @MethodSource(Release.ALL)
  void theGrownOneHasThreeVoters(Release release) throws Exception {
    ClusterFile cluster = ClusterFile.load(release.unpack(folder).resolve("grown.yaml"));

    assertThat(cluster.voters())
        .containsExactly(
            new Host("alpha", HostRole.PRIMARY, endpoint("198.51.100.1"), "10.77.0.1"),
            new Host("beta", HostRole.STANDBY, endpoint("198.51.100.2"), "10.77.0.2"),
            new Host("gamma", HostRole.WITNESS, endpoint("198.51.100.3"), "10.77.0.3"));
    assertThat(cluster.gateways().values())
        .extracting(Gateway::manualTakeover)
        .containsExactly(release.has(Stored.MANUAL_TAKEOVER));
  }

  private static Optional<HostAndPort> endpoint(String address) {
    return Optional.of(HostAndPort.fromParts(address, 51820));
  }

  private static Optional<String> written(String text, String key) {
    return Pattern.compile("(?m)^ +" + key + ": (\\S+)")
        .matcher(text)
        .results()
        .map(found -> found.group(1))
        .findFirst();
  }

  private String word(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}

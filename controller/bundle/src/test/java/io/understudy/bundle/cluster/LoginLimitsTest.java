package io.understudy.bundle.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.MoreCollectors;
import io.understudy.settings.gateway.GatewayKeys;
import io.understudy.settings.gateway.GatewayValues;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** No default ends a step that a real program is reported to complete. */
final class LoginLimitsTest {
  private static final Path MANUAL = Path.of("../../docs/reference/ibkr.md");

  private static Gateway gateway(String keys) {
    return Gateways.of("live", "mode: live, relay-port: 4001, " + keys);
  }

  private static Gateway external(String keys) {
    return gateway("driver: external, external: {units: [gw.service], " + keys);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          client-portal | totp | `client-portal`: start
          client-portal | totp | `client-portal`: login page
          client-portal | totp | `client-portal`: login
          client-portal | push | a tap
          client-portal | totp | REST: session after a login
          client-portal | totp | REST: logout
          ib-gateway    | totp | `ib-gateway`: start or restart
          ib-gateway    | totp | `ib-gateway`: login
          ib-gateway    | push | `ib-gateway`: login with a tap
          ib-gateway    | push | a tap
          ib-gateway    | totp | TWS API: logout
          """)
  void aDriversLimitOutlastsTheSlowestReport(String driver, String factor, String step)
      throws IOException {
    assertOutlasts(gateway("driver: %s, second-factor: %s".formatted(driver, factor)), step);
  }

  @Test
  void soDoThoseOfTheWebApi() throws IOException {
    assertOutlasts(gateway("driver: web-api"), "REST: session after a login");
    assertOutlasts(gateway("driver: web-api"), "REST: logout");
  }

  @ParameterizedTest
  @CsvSource({"ibc", "ibcontroller", "ibg-controller", "ibga"})
  void soDoThoseOfEachKnownTool(String tool) throws IOException {
    Gateway alone = external("tool: " + tool + "}");
    Gateway attended = external("unattended: false, tool: " + tool + "}");

    assertOutlasts(alone, "`external`: login");
    assertOutlasts(alone, "`external`: restart");
    assertOutlasts(alone, "TWS API: logout");
    assertOutlasts(attended, "`external`: login with a tap");
    assertOutlasts(attended, "`external`: restart with a tap");
    assertThat(GatewayWarnings.of(alone, 1)).isEmpty();
  }

  /** The manual's row has the step, the key, its default, and the slowest reported time. */
  private static void assertOutlasts(Gateway gateway, String step) throws IOException {
    List<String> row =
        Files.readAllLines(MANUAL).stream()
            .filter(line -> line.startsWith("| " + step + " |"))
            .map(Splitter.on('|').trimResults().omitEmptyStrings()::splitToList)
            .collect(MoreCollectors.onlyElement());
    Duration limit =
        gateway
            .values()
            .get(
                ImmutableList.of(
                        GatewayKeys.START_TIMEOUT,
                        GatewayKeys.LOGIN_TIMEOUT,
                        GatewayKeys.VERIFY_TIMEOUT,
                        GatewayKeys.LOGOUT_TIMEOUT,
                        GatewayKeys.PUSH_TIMEOUT,
                        GatewayKeys.PORTAL_PAGE_TIMEOUT)
                    .stream()
                    .filter(key -> row.get(1).equals("`" + key.path() + "`"))
                    .collect(MoreCollectors.onlyElement()));

    assertThat(limit).as(step).isEqualTo(seconds(row.get(2))).isGreaterThan(seconds(row.get(3)));
  }

  private static Duration seconds(String cell) {
    return Duration.ofSeconds(Long.parseLong(cell.replace(" s", "")));
  }

  @ParameterizedTest
  @CsvSource({"true, 40, 120", "false, 60, 300"})
  void aFileWithoutAToolKeepsItsLimitsAndSaysHowToRaiseThem(boolean alone, int login, int known) {
    Gateway released = external("unattended: " + alone + "}");
    GatewayValues values = released.values();

    assertThat(values.get(GatewayKeys.LOGIN_TIMEOUT)).hasSeconds(login);
    assertThat(values.get(GatewayKeys.START_TIMEOUT)).hasSeconds(90);
    assertThat(values.get(GatewayKeys.EXTERNAL_TOOL).submissions(alone)).isEqualTo(3);
    assertThat(GatewayWarnings.of(released, 1))
        .singleElement()
        .asString()
        .contains("external.tool is not set", "for " + known + " s");
    assertThat(GatewayWarnings.of(external("tool: other}"), 1)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"other, login-timeout, 41", "other, start-timeout, 91", "ibga, login-timeout, 121"})
  void moreTimeThanTheCountCoversIsAWarning(String tool, String key, int seconds) {
    Gateway slow = external("tool: %s}, timings: {%s: %ds}".formatted(tool, key, seconds));

    assertThat(GatewayWarnings.of(slow, 1))
        .singleElement()
        .asString()
        .contains("timings." + key, "more than " + (seconds - 1) + " s", "may lock");
  }
}

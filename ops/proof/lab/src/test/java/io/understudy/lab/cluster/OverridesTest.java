package io.understudy.lab.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import io.understudy.lab.process.Pace;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class OverridesTest {
  private static final String INSTALLED =
      """
      coordination: {session-timeout: 30s}
      gateways:
        live:
          second-factor: {kind: totp, secret-file: /run/live-totp}
          client-portal: {browser: {engine: chromium}}
      """;
  private static final Pace IDLE = new Pace(1);
  private static final LabSettings DEMO = LabSettings.asInstalled(Driver.CLIENT_PORTAL);

  @ParameterizedTest
  @EnumSource
  void theDemoChangesNothingOnAnIdleMachineWithChromium(Driver driver) {
    assertThat(changes(new Overrides(LabSettings.asInstalled(driver), IDLE, true))).isEmpty();
  }

  @Test
  void withoutChromiumTheBrowserIsNamed() {
    assertThat(changes(new Overrides(DEMO, IDLE, false)))
        .containsExactly("client-portal.browser.engine: htmlunit (installed: chromium)");
  }

  @Test
  void aBusyMachineStretchesTheTimeLimitsButNotTheSessionTimeout() {
    assertThat(changes(new Overrides(DEMO, new Pace(2), true)))
        .containsExactlyInAnyOrder(
            "timings.start-timeout: 60s (installed: the default)",
            "timings.login-timeout: 180s (installed: the default)",
            "timings.verify-timeout: 120s (installed: the default)",
            "client-portal.page-timeout: 30s (installed: the default)");
  }

  @Test
  void theShortcutsOfTheOtherLabsAreDifferences() {
    LabSettings runbooks = LabSettings.firstLeads(LabSettings.SecondFactor.NONE);

    assertThat(changes(new Overrides(runbooks, IDLE, true)))
        .contains(
            "client-portal.pre-submit-delay: 0ms (installed: the default)",
            "second-factor.kind: none (installed: totp)",
            "second-factor.secret-file: not set (installed: /run/live-totp)");
  }

  private static ImmutableList<String> changes(Overrides overrides) {
    // A gateway with its own login has no second factor of ours.
    String text =
        overrides.settings().drivers().contains(Driver.EXTERNAL)
            ? INSTALLED.replaceAll(".*second-factor.*\n", "")
            : INSTALLED;
    YamlTree used = YamlTree.parse(text);
    overrides.apply(used);
    return Differences.ofDaemon(YamlTree.parse(text), used).all().stream()
        .map(Object::toString)
        .collect(ImmutableList.toImmutableList());
  }
}

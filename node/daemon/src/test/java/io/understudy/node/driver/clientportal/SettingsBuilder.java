package io.understudy.node.driver.clientportal;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.understudy.node.config.Browser;
import io.understudy.node.config.ProgramCertificate;
import io.understudy.node.core.login.SecondFactorKind;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.driver.clientportal.ClientPortalSettings.Program;
import io.understudy.node.driver.clientportal.ClientPortalSettings.Timings;
import io.understudy.node.driver.clientportal.ClientPortalSettings.Upstream;
import io.understudy.node.spi.Secret;
import io.understudy.node.spi.SecretSource;
import io.understudy.settings.gateway.CountOrders;
import io.understudy.settings.gateway.Dialect;
import io.understudy.settings.gateway.Mode;
import io.understudy.settings.gateway.PageElement;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * The settings of a test's driver. Unless the test says otherwise, they are those of a node with
 * HtmlUnit, live and TOTP, without artificial waiting.
 */
final class SettingsBuilder {
  private final Path stateDirectory;
  private final Upstream upstream;
  private Program program;
  private int port;
  private Optional<ProgramCertificate> certificate = Optional.empty();
  private Mode mode = Mode.LIVE;
  private SecondFactorKind secondFactor = SecondFactorKind.TOTP;

  /** Wide, because getting a fresh code moves the broker's clock. */
  private Duration clockSkewMax = Duration.ofDays(1);

  private SecretSource password = () -> Secret.of(PlayedIbkr.PASSWORD);
  private Browser browser = PlayedIbkr.HTMLUNIT;
  private ImmutableMap<PageElement, ImmutableList<String>> selectors = ImmutableMap.of();
  private Timings timings = PlayedIbkr.quick();
  private Dialect dialect = Dialect.DAEMON;

  SettingsBuilder(Path stateDirectory, Upstream upstream, Program program, int port) {
    this.stateDirectory = stateDirectory;
    this.upstream = upstream;
    this.program = program;
    this.port = port;
  }

  ClientPortalSettings build() {
    return new ClientPortalSettings(
        new GatewayId("live"),
        stateDirectory,
        program,
        port,
        certificate,
        upstream,
        mode,
        secondFactor,
        clockSkewMax,
        () -> Secret.of(PlayedIbkr.USER),
        password,
        browser,
        CountOrders.AUTO,
        selectors,
        timings,
        dialect);
  }

  SettingsBuilder dialect(Dialect value) {
    dialect = value;
    return this;
  }

  SettingsBuilder program(Program value) {
    program = value;
    return this;
  }

  SettingsBuilder port(int value) {
    port = value;
    return this;
  }

  SettingsBuilder certificate(ProgramCertificate value) {
    certificate = Optional.of(value);
    return this;
  }

  SettingsBuilder mode(Mode value) {
    mode = value;
    return this;
  }

  SettingsBuilder secondFactor(SecondFactorKind value) {
    secondFactor = value;
    return this;
  }

  SettingsBuilder clockSkewMax(Duration value) {
    clockSkewMax = value;
    return this;
  }

  SettingsBuilder password(SecretSource value) {
    password = value;
    return this;
  }

  SettingsBuilder browser(Browser value) {
    browser = value;
    return this;
  }

  SettingsBuilder selectors(ImmutableMap<PageElement, ImmutableList<String>> value) {
    selectors = value;
    return this;
  }

  SettingsBuilder timings(Timings value) {
    timings = value;
    return this;
  }
}

package io.understudy.node.driver.webapi;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.node.config.ConsumerKeyFiles;
import io.understudy.node.driver.endpoint.PlayedEndpoint;
import io.understudy.node.driver.rest.IbkrLimits;
import io.understudy.oauth.BearerToken;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.Optional;

/** What the driver has once IBKR has given it a token. */
public final class SignedLogin {
  private SignedLogin() {}

  public static PlayedEndpoint.Login at(URI broker, Path keys, IbkrLimits limits)
      throws IOException {
    WebApiSettings settings = PlayedWebApi.settings(broker, 1, () -> ConsumerKeyFiles.read(keys));
    SignedCalls calls = new SignedCalls(settings, Clock.systemUTC(), limits);
    assertThat(TokenRequest.run(settings, Clock.systemUTC(), calls, () -> false).agreed()).isTrue();
    return new PlayedEndpoint.Login(new SignedUpstream(calls), calls, calls::close);
  }

  /** With any server in IBKR's place. */
  public static PlayedEndpoint.Login through(URI server, IbkrLimits limits) throws IOException {
    WebApiSettings settings =
        PlayedWebApi.settings(server, 1, () -> ConsumerKeyFiles.read(Path.of("unused")));
    SignedCalls calls = new SignedCalls(settings, Clock.systemUTC(), limits);
    calls.sign(Optional.of(BearerToken.given("of-the-session", Instant.now())));
    return new PlayedEndpoint.Login(new SignedUpstream(calls), calls, calls::close);
  }
}

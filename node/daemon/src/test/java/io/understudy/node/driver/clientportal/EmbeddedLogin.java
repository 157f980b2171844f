package io.understudy.node.driver.clientportal;

import io.understudy.node.driver.endpoint.PlayedEndpoint;
import io.understudy.node.driver.rest.IbkrLimits;
import io.understudy.simulator.gateway.EmbeddedGateway;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Path;

/** What the driver has after a login, with the gateway program in this process. */
public final class EmbeddedLogin {
  private EmbeddedLogin() {}

  public static PlayedEndpoint.Login at(URI broker, Path folder, IbkrLimits limits)
      throws IOException {
    EmbeddedGateway program = new EmbeddedGateway(folder, broker);
    program.logIn(PlayedEndpoint.USER, PlayedEndpoint.PASSWORD);
    PlayedEndpoint.Login login = through(program.address(), limits);
    return new PlayedEndpoint.Login(
        login.upstream(),
        login.calls(),
        () -> {
          login.end().run();
          program.close();
        });
  }

  /** With any server in the program's place. */
  public static PlayedEndpoint.Login through(URI program, IbkrLimits limits) {
    GatewayCalls calls =
        new GatewayCalls(PlayedEndpoint.GATEWAY, program, HttpClient.newBuilder(), limits);
    return new PlayedEndpoint.Login(new ProgramUpstream(calls), calls, calls::close);
  }
}

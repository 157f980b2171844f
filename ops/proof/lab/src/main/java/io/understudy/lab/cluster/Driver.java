package io.understudy.lab.cluster;

import io.understudy.lab.process.LabException;
import java.util.Arrays;
import java.util.Locale;

/** The gateway program by which a node reaches IBKR, called as its driver in a configuration. */
public enum Driver {
  /** The Client Portal Gateway, with the Web API. */
  CLIENT_PORTAL,
  /** The desktop program IB Gateway, with the TWS API. */
  IB_GATEWAY,
  /** No program: the daemon speaks with the Web API itself. */
  WEB_API,
  /** An IB Gateway that the user's own tool logs in. */
  EXTERNAL;

  public boolean speaksTws() {
    return this == IB_GATEWAY || this == EXTERNAL;
  }

  /** Reads what {@link #toString} writes. */
  public static Driver parse(String text) {
    return Arrays.stream(values())
        .filter(driver -> driver.toString().equals(text))
        .findFirst()
        .orElseThrow(() ->
            new LabException(
                "Driver " + text + " (expected one of: " + Arrays.toString(values()) + ")"));
  }

  GatewayProgram program() {
    return switch (this) {
      case CLIENT_PORTAL -> new ClientPortalProgram();
      case IB_GATEWAY -> new IbGatewayProgram();
      case WEB_API -> new WebApiAccess();
      case EXTERNAL -> new OwnGateway();
    };
  }

  /** Whether that command line is one of the program. */
  public boolean runs(String commandLine) {
    return program().mainClass().filter(commandLine::contains).isPresent();
  }

  /** As in a configuration, and as an option of the lab takes it. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}

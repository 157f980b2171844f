package io.understudy.node.command;

import io.understudy.node.driver.ibgateway.IbGatewayDriver;
import io.understudy.node.spi.DriverException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Saves a picture of a gateway program's windows. */
@Command(
    name = "picture",
    description = {
      "Saves a picture of the windows of GATEWAY's program on this machine, as PNG.",
      "Fields are blanked. With driver ib-gateway only; run it as root or as the daemon's user."
    },
    mixinStandardHelpOptions = true)
public final class PictureCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Option(
      names = "--state",
      paramLabel = "DIRECTORY",
      description = "The daemon's state directory, default ${DEFAULT-VALUE}.")
  private Path state = Path.of("/var/lib/understudy");

  @Parameters(index = "0", paramLabel = "GATEWAY")
  private String gateway = "";

  @Parameters(index = "1", paramLabel = "FILE", description = "Replaced if it exists.")
  private Path file = Path.of("");

  @Override
  public Integer call() {
    try {
      Files.write(file, IbGatewayDriver.picture(state, gateway));
      return 0;
    } catch (DriverException e) {
      spec.commandLine().getErr().println("understudyd: " + e.getMessage());
    } catch (IOException e) {
      spec.commandLine()
          .getErr()
          .println("understudyd: " + file + " cannot be written: " + e.getMessage());
    }
    return ExitStatus.USAGE;
  }
}

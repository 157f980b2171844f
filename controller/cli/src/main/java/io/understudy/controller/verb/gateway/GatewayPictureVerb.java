package io.understudy.controller.verb.gateway;

import io.understudy.controller.client.ClusterClient;
import io.understudy.controller.client.ClusterSnapshot;
import io.understudy.controller.client.ExitCode;
import io.understudy.controller.client.Failure;
import io.understudy.controller.text.Fields;
import io.understudy.controller.verb.Understudy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Saves a picture of what a gateway's program shows. */
@Command(
    name = "picture",
    description =
        "Save a picture of the program's windows, or of its login page, with fields blanked.")
final class GatewayPictureVerb implements Callable<Integer> {
  private final Understudy root;

  @Parameters(index = "0", paramLabel = "NAME", description = "The gateway.")
  private String name = "";

  @Parameters(
      index = "1",
      paramLabel = "FILE",
      description = "The PNG file to write; an existing one is replaced.")
  private Path file = Path.of("");

  @Option(
      names = "--node",
      paramLabel = "NODE",
      description = "The node that runs the program (default: the leader).")
  private @Nullable String node;

  GatewayPictureVerb(Understudy root) {
    this.root = root;
  }

  @Override
  public Integer call() {
    try (ClusterClient client = root.connect()) {
      ClusterSnapshot snapshot = client.snapshot();
      String gateway = root.gatewayOf(snapshot.cluster(), name).getId();
      byte[] png = client.picture(snapshot, gateway, Optional.ofNullable(node));
      Files.write(file, png);
    } catch (IOException e) {
      throw Failure.usage("The file " + file + " cannot be written: " + e.getMessage() + ".");
    }
    root.printer().fact("Saved " + file + ".", Fields.of("file", file));
    return ExitCode.DONE.number();
  }
}

package io.understudy.lab.cluster;

import com.google.common.collect.ImmutableList;
import io.understudy.lab.process.LabException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;

/** The stand-in of IB Gateway, which shows its windows on a display without a screen. */
final class IbGatewayProgram implements GatewayProgram {
  private static final Path DISPLAY = Path.of("/usr/bin/Xvfb");

  /**
   * The program closes for longer than a node waits for one that hangs. Each run of the program
   * loses the first settings that it is to save.
   */
  private static final String DEMANDING =
      """
      set restart-closing 7s
      set restart-form 7s
      at start lose-clicks save 1
      """;

  /** That installer with the scenario that makes the stand-in behave so. */
  static ImmutableList<String> behaving(
      LabSettings.Desktop desktop, ImmutableList<String> installer, Path labDirectory) {
    if (desktop == LabSettings.Desktop.QUICK) {
      return installer;
    }
    Path scenario = labDirectory.resolve("ib-gateway.scenario");
    try {
      Files.writeString(
          scenario,
          desktop == LabSettings.Desktop.DEMANDING ? DEMANDING : "set restart-timer yes\n");
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot write " + scenario, e);
    }
    return ImmutableList.<String>builder().addAll(installer).add("scenario=" + scenario).build();
  }

  @Override
  public String folder() {
    return "ibgateway";
  }

  @Override
  public Optional<String> mainClass() {
    return Optional.of("ibgateway.GWClient");
  }

  @Override
  public ImmutableList<String> installer(Path directory, String name, SimulatedBroker broker) {
    if (!Files.isExecutable(DISPLAY)) {
      throw new LabException(
          "IB Gateway needs a display; install xvfb and x11-utils (Debian: apt-get install xvfb"
              + " x11-utils)");
    }
    return ImmutableList.of(
        "io.understudy.simulator.InstallIbGateway", directory.toString(), "broker=" + broker.uri());
  }

  @Override
  public String brokerKey() {
    return "ib-gateway.clock";
  }

  /** Also gives the stand-in its name, so a node has at most one gateway with this driver. */
  @Override
  public void locate(YamlTree section, Path directory, LabNode.Endpoints endpoints, int gateway) {
    section.set("program", directory);
    Path options = directory.resolve("simulator.properties");
    try {
      Files.write(
          options,
          ImmutableList.of("name=" + LabCluster.source(endpoints.id(), gateway)),
          StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot write " + options, e);
    }
  }
}

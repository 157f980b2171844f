package io.understudy.controller.verb.cluster;

import io.understudy.bundle.render.TunnelCode;
import io.understudy.controller.client.ExitCode;
import io.understudy.controller.client.Failure;
import io.understudy.controller.verb.Understudy;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Shows the tunnel of a phone to its camera. */
@Command(
    name = "qr",
    description = {
      "Show a device's tunnel as a QR code, for the camera of its WireGuard app.",
      "The code contains the device's private key. It is shown only on a terminal."
    })
final class ClusterQrVerb implements Callable<Integer> {
  /** More than any QR code holds. */
  private static final long BYTES_MAX = 4096;

  private final Understudy root;

  @Parameters(
      paramLabel = "FILE",
      description = "The device's file, like bundles/anna.phone/understudy.conf.")
  private Path file = Path.of("");

  ClusterQrVerb(Understudy root) {
    this.root = root;
  }

  @Override
  public Integer call() {
    if (!root.environment().terminal().outIsScreen()) {
      throw Failure.usage(
          "The code contains a private key and is shown only on a terminal: use the picture"
              + " understudy.svg beside the file instead.");
    }
    TunnelCode code = code();
    root.environment()
        .terminal()
        .columns()
        .filter(columns -> columns < code.size())
        .ifPresent(columns -> {
          throw Failure.usage(
              "The code needs %d columns, and this terminal has %d: enlarge it, use a smaller font, or open the picture understudy.svg beside the file."
                  .formatted(code.size(), columns));
        });
    root.environment().out().print(code.terminal());
    return ExitCode.DONE.number();
  }

  private TunnelCode code() {
    try {
      String text = Files.size(file) > BYTES_MAX ? "" : Files.readString(file);
      if (text.contains("[Interface]")) {
        return TunnelCode.of(text);
      }
    } catch (NoSuchFileException _) {
      throw Failure.usage(
          file
              + ": no such file; `understudy cluster render --out bundles` writes one for each device.");
    } catch (CharacterCodingException | IllegalArgumentException _) {
      // Answered below.
    } catch (IOException e) {
      throw Failure.usage(file + ": cannot be read; check its owner and permissions.");
    }
    throw Failure.usage(
        file + ": is not the tunnel of a device (expected: a file understudy.conf).");
  }
}

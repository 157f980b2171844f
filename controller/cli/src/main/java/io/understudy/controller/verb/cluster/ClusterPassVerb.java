package io.understudy.controller.verb.cluster;

import io.understudy.bundle.PemFile;
import io.understudy.bundle.render.PagePass;
import io.understudy.bundle.render.TunnelCode;
import io.understudy.controller.client.ExitCode;
import io.understudy.controller.client.Failure;
import io.understudy.controller.verb.Understudy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Signs a pass for the status page with an operator's key. */
@Command(
    name = "pass",
    description = "Print an operator's pass for the status page and its HTTP API. Keep it secret.")
final class ClusterPassVerb implements Callable<Integer> {
  private static final long BYTES_MAX = 64 << 10;
  private static final String PICTURE = "open the picture pass.svg in the device's folder";

  private final Understudy root;

  @Parameters(paramLabel = "FILE", description = "The key, like bundles/anna.phone/anna.key.")
  private Path file = Path.of("");

  @Option(names = "--qr", paramLabel = "URL", description = "Show a QR code that opens this page.")
  private @Nullable String page;

  ClusterPassVerb(Understudy root) {
    this.root = root;
  }

  @Override
  public Integer call() {
    if (page == null) {
      root.environment().page().println(pass());
      return ExitCode.DONE.number();
    }
    if (!page.matches("https://[\\w.:-]{1,100}/?")) {
      throw Failure.usage("--qr: not the address of a page (expected: https://10.77.0.1:7481).");
    }
    var terminal = root.environment().terminal();
    if (!terminal.outIsScreen()) {
      throw Failure.usage(
          "The code contains the pass and is shown only on a terminal: %s.".formatted(PICTURE));
    }
    TunnelCode code = PagePass.code(page, pass());
    if (terminal.columns().filter(columns -> columns < code.size()).isPresent()) {
      throw Failure.usage(
          "The code needs %d columns and %d lines: use a smaller font, or %s."
              .formatted(code.size(), Math.ceilDiv(code.size(), 2), PICTURE));
    }
    root.environment().out().print(code.terminal());
    return ExitCode.DONE.number();
  }

  private String pass() {
    try {
      Path certificate = Path.of(file.toString().replaceFirst("\\.key$", ".crt"));
      return PagePass.of(read(certificate), read(file));
    } catch (IOException | GeneralSecurityException _) {
      throw Failure.usage(
          file
              + ": cannot be used (expected: a readable EC key NAME.key with its certificate"
              + " NAME.crt beside it).");
    }
  }

  private static PemFile read(Path pem) throws IOException {
    if (!Files.isRegularFile(pem) || Files.size(pem) > BYTES_MAX) {
      throw new IOException("not a small file");
    }
    return PemFile.read(pem);
  }
}

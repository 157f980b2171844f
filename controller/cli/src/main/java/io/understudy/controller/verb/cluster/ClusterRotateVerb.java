package io.understudy.controller.verb.cluster;

import io.understudy.bundle.authority.Progress;
import io.understudy.bundle.authority.Rotation;
import io.understudy.bundle.authority.Signal;
import io.understudy.controller.client.ExitCode;
import io.understudy.controller.output.OutputFormat;
import io.understudy.controller.output.Style;
import io.understudy.controller.output.Table;
import io.understudy.controller.text.Fields;
import io.understudy.controller.verb.Understudy;
import io.understudy.controller.verb.VerbGroup;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Replaces keys and certificates, one stage at a time. */
@Command(
    name = "rotate",
    description = {
      "Replace keys and certificates, one stage at a time.",
      "After each stage: run `understudy cluster apply`. Hosts of neighbouring"
          + " stages can talk, so their order does not matter; hosts two stages apart may not."
    })
final class ClusterRotateVerb extends VerbGroup {
  private static final String ABORT = "Undo the last stage.";

  private final Understudy root;

  ClusterRotateVerb(Understudy root) {
    this.root = root;
  }

  @Override
  protected String withoutVerb(String name) {
    return "Say what to rotate.";
  }

  @Command(
      name = "wireguard",
      description =
          "The tunnel's keys: a second interface is added, then preferred, then the first one is"
              + " dropped.")
  int wireguard(
      @Mixin AuthorityOptions options,
      @Option(names = "--abort", description = ABORT) boolean abort) {
    return rotate(options, new Rotation.TunnelKeySet(), abort);
  }

  @Command(
      name = "certificates",
      description =
          "All certificates, from the same authorities; or, in three stages, the authorities too.")
  int certificates(
      @Mixin AuthorityOptions options,
      @Option(
              names = "--authorities",
              description =
                  "Replace the authorities too: the new ones are trusted, then issue, then the old"
                      + " ones are dropped.")
          boolean authorities,
      @Option(names = "--abort", description = ABORT) boolean abort) {
    Rotation rotation = authorities ? new Rotation.Authorities() : new Rotation.Certificates();
    return rotate(options, rotation, abort);
  }

  @Command(
      name = "operator",
      description =
          "One operator's certificate: a new one is issued, then the previous ones are revoked.")
  int operator(
      @Mixin AuthorityOptions options,
      @Parameters(paramLabel = "NAME", description = "The operator's name.") String name) {
    return rotate(options, new Rotation.OperatorCertificate(name), false);
  }

  @Command(
      name = "status",
      description = "Show the stage of each rotation, and the command that continues it.")
  int status(@Mixin ClusterOptions options) {
    List<Progress> progress =
        AuthorityOperation.on(root, options, (authority, _) -> authority.progress());
    if (root.output() == OutputFormat.table) {
      new Table<>(progress)
          .text("WHAT", Progress::what, _ -> Style.BOLD)
          .text("STAGE", Progress::stage, each -> each.next().isEmpty() ? Style.GOOD : Style.BUSY)
          .text("IN USE", Progress::meaning)
          .text("GOES ON WITH", Progress::next)
          .print(root.environment().page());
    } else {
      root.printer()
          .fact("", Fields.of("rotations", progress.stream().map(ClusterRotateVerb::data)));
    }
    return ExitCode.DONE.number();
  }

  private int rotate(AuthorityOptions options, Rotation rotation, boolean abort) {
    Signal signal = abort ? Signal.ABORT : Signal.ADVANCE;
    return new AuthorityOperation(root, options)
        .change(
            (authority, cluster) -> authority.plan(rotation, signal, cluster),
            (authority, cluster) -> authority.carryOut(rotation, signal, cluster));
  }

  private static Fields data(Progress rotation) {
    return Fields.of("what", rotation.what())
        .put("stage", rotation.stage())
        .put("meaning", rotation.meaning())
        .put("next", rotation.next());
  }
}

package io.understudy.controller.verb.cluster;

import static io.understudy.controller.verb.cluster.ClusterOptions.parsed;

import com.google.common.collect.ImmutableList;
import io.understudy.bundle.GitIgnore;
import io.understudy.bundle.cluster.ClusterDraft;
import io.understudy.bundle.cluster.ClusterDraft.PublicHost;
import io.understudy.bundle.cluster.GatewayDraft;
import io.understudy.bundle.doctor.check.AgentReport;
import io.understudy.bundle.foreign.Import;
import io.understudy.controller.client.ExitCode;
import io.understudy.controller.client.Failure;
import io.understudy.controller.text.Fields;
import io.understudy.controller.text.Words;
import io.understudy.controller.verb.Understudy;
import io.understudy.files.AtomicFile;
import io.understudy.settings.ConfigException;
import io.understudy.settings.Format;
import io.understudy.settings.gateway.Mode;
import io.understudy.settings.gateway.SecondFactor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Makes a cluster file and a folder of secrets from another program's settings. */
@Command(
    name = "import",
    description = {
      "Import the settings of ib-gateway-docker, IBGA, IBeam or IBC.",
      "It writes the cluster file of one machine and a private folder of secrets, and lists what"
          + " has no equivalent. Secrets are not shown."
    })
final class ClusterImportVerb implements Callable<Integer> {

  private final Understudy root;

  @Parameters(
      arity = "1..*",
      paramLabel = "FILE",
      description = "A file of variables such as .env, a compose file, or IBC's config.ini.")
  private List<Path> files = new ArrayList<>();

  @Option(
      names = "--mode",
      paramLabel = "MODE",
      description = "live or paper, where the files do not say it or disagree.")
  private Optional<String> mode = Optional.empty();

  @Option(
      names = "--keep-gateway",
      description = "Run the compose file's gateway with the driver external, and take no secrets.")
  private boolean keep;

  @Option(
      names = "--second-factor",
      paramLabel = "KIND",
      description = "totp, push, operator, none or passkey (default: what the files suggest).")
  private Optional<String> secondFactor = Optional.empty();

  @Option(
      names = "--single",
      paramLabel = "HOST[=ADDRESS]",
      defaultValue = "alpha",
      description = "The host that does everything (default: alpha).")
  private String single = "alpha";

  @Option(
      names = "--operator",
      paramLabel = "NAME",
      description = "Name of the operator (default: your user name).")
  private Optional<String> operator = Optional.empty();

  @Option(
      names = "--out",
      paramLabel = "FILE",
      defaultValue = ClusterOptions.FILE_DEFAULT,
      description = "The cluster file to write (default: ./" + ClusterOptions.FILE_DEFAULT + ").")
  private Path out = Path.of(ClusterOptions.FILE_DEFAULT);

  @Option(
      names = "--secrets",
      paramLabel = "DIR",
      defaultValue = "secrets",
      description = "The folder for the secrets, which must not exist yet (default: ./secrets).")
  private Path secrets = Path.of("secrets");

  /** Setup takes the next steps by itself. */
  @Option(names = "--within-setup", hidden = true)
  private boolean withinSetup;

  @Option(names = "--ask", hidden = true)
  private boolean asks;

  ClusterImportVerb(Understudy root) {
    this.root = root;
  }

  @Override
  public Integer call() {
    for (Path path : keep ? List.of(out) : List.of(out, secrets)) {
      if (Files.exists(path)) {
        throw Failure.usage(path + " already exists, and nothing was changed. Name another one.");
      }
    }
    try {
      Import taken =
          Import.of(
              files,
              new Import.Choices(
                  mode.map(word -> parsed("--mode", word, Format.oneOf(Mode.class))),
                  secondFactor.map(
                      word -> parsed("--second-factor", word, Format.oneOf(SecondFactor.class))),
                  keep),
              root.environment().variables());
      ClusterDraft draft = draft(taken);
      var _ = draft.check(out.toString());
      write(taken, draft);
      root.printer().fact(told(taken), data(taken));
      if (taken.checks().containsKey(Import.SAFETY_SETTINGS)) {
        root.environment().noted().add(AgentReport.UNREAD_TOOL);
      }
      taken
          .state()
          .ifPresent(state ->
              ClusterOptions.write(
                  out,
                  new PlaceOffer(root.environment(), asks)
                      .written(draft.text(), taken.gateways().getFirst().name(), state)));
      return ExitCode.DONE.number();
    } catch (ConfigException e) {
      throw Failure.usage("Nothing was written. " + ClusterOptions.sentence(e));
    } catch (IOException e) {
      throw Failure.usage(
          "%s or %s cannot be written: check their folders and your permissions there."
              .formatted(out, secrets));
    }
  }

  private ClusterDraft draft(Import taken) {
    String standard = ClusterOptions.defaultOperator(root.environment());
    PublicHost host = parsed("--single", single, ClusterDraft.SINGLE_HOST);
    return new ClusterDraft(
        "main",
        ClusterDraft.SUBNET_DEFAULT,
        host,
        ImmutableList.of(),
        ImmutableList.of(),
        host.id(),
        ImmutableList.of(parsed("--operator", operator.orElse(standard), Format.NAME)),
        ImmutableList.of(),
        taken.gateways());
  }

  /** Leaves nothing when it fails, so that the next try finds no file in its way. */
  private void write(Import taken, ClusterDraft draft) throws IOException {
    List<Path> made = new ArrayList<>();
    try {
      if (!keep) {
        made.addAll(List.of(secrets, secrets.resolve(GitIgnore.FILE_NAME)));
        GitIgnore.write(secrets);
      }
      for (Map.Entry<String, String> secret : taken.secrets().entrySet()) {
        Path file = secrets.resolve(secret.getKey());
        made.add(file);
        AtomicFile.replace(file, secret.getValue() + "\n", AtomicFile.PRIVATE);
      }
      made.add(Files.createFile(out));
      var _ = Files.writeString(out, draft.text());
    } catch (IOException e) {
      for (Path path : made.reversed()) {
        Files.deleteIfExists(path);
      }
      throw e;
    }
  }

  private String told(Import taken) {
    StringBuilder text = new StringBuilder();
    text.append(
        "%s the settings of %s: %s.\n"
            .formatted(
                withinSetup ? "Found" : "Wrote " + out + " with",
                taken.program(),
                taken.gateways().stream()
                    .map(ClusterImportVerb::described)
                    .collect(Collectors.joining("; "))));
    text.append("Read %s.\n".formatted(Words.visible(String.join(", ", names(taken.files())))));
    if (!taken.secrets().isEmpty() && !withinSetup) {
      text.append(
          "Wrote to %s, readable by you alone: %s.\n"
              .formatted(secrets, String.join(", ", taken.secrets().keySet())));
    }
    taken
        .missing()
        .forEach(name ->
            text.append(
                withinSetup
                    ? "Missing: setup will ask for " + name + ".\n"
                    : "Missing: write %s yourself, on one line. Or let `setup` ask for it.\n"
                        .formatted(secrets.resolve(name))));
    list(text, "Imported, but check these", taken.checks());
    text.append(taken.changes().isEmpty() ? "" : "What will change:\n");
    taken.changes().forEach(change -> text.append("  %s\n".formatted(Words.visible(change))));
    taken
        .state()
        .ifPresent(state ->
            state.text().lines().forEach(line -> text.append(Words.visible(line)).append('\n')));
    list(text, "Not imported", taken.remarks());
    if (withinSetup) {
      return text.toString().stripTrailing();
    }
    text.append(
        "Next: understudy cluster check%s\n"
            .formatted(out.equals(Path.of(ClusterOptions.FILE_DEFAULT)) ? "" : " " + out));
    text.append(
        keep
            ? ""
            : "Later, run `understudy cluster apply --secrets %s`, and remove that folder."
                .formatted(secrets));
    return text.toString().stripTrailing();
  }

  private static void list(StringBuilder text, String title, Map<String, String> reasons) {
    if (!reasons.isEmpty()) {
      text.append(title).append(":\n");
      reasons.entrySet().stream()
          .sorted(Comparator.comparing(each -> !each.getValue().startsWith(Import.IMPORTANT)))
          .forEach(each ->
              text.append(
                  "  %s: %s\n"
                      .formatted(Words.visible(each.getKey()), Words.visible(each.getValue()))));
    }
  }

  private static String described(GatewayDraft gateway) {
    return "%s with %s on port %d, second factor %s"
        .formatted(
            gateway.name(),
            Format.printConstant(gateway.driver()),
            gateway.relayPort(),
            Format.printConstant(gateway.secondFactor()));
  }

  private Fields data(Import taken) {
    return Fields.of("file", out)
        .put("secrets", secrets)
        .put("program", taken.program())
        .put("missing", taken.missing())
        .put("read", names(taken.files()))
        .put("changes", taken.changes())
        .put("to-check", taken.checks())
        .put("not-taken-over", taken.remarks());
  }

  private static List<String> names(List<Path> files) {
    return files.stream().map(Path::toString).toList();
  }
}

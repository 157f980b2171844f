package io.understudy.controller.apply;

import static io.understudy.controller.apply.Shell.LARGE;
import static io.understudy.controller.apply.Shell.PRIVATE;
import static io.understudy.controller.apply.Shell.quote;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import com.google.common.io.MoreFiles;
import com.google.common.io.Resources;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Struct;
import com.google.protobuf.Value;
import com.google.protobuf.util.JsonFormat;
import io.understudy.bundle.cluster.FirewallMode;
import io.understudy.bundle.cluster.HostRole;
import io.understudy.bundle.doctor.HostManifest;
import io.understudy.bundle.doctor.ManifestJson;
import io.understudy.bundle.render.SecretScript;
import io.understudy.controller.apply.Shell.Reply;
import io.understudy.controller.client.ExitCode;
import io.understudy.controller.client.Failure;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Inspects and changes one host. Its bundle's install.sh makes every change, and {@code target.sh}
 * has the steps around it.
 */
public final class Target {
  private static final int DIFFERS = 3;

  /** The codes of a host that cannot get this version as it is. */
  private static final String UNFIT = "Failed (TooOld|NoDocker)";

  private final String id;
  private final HostRole role;
  private final String operator;
  private final Shell shell;
  private String firewall = "";

  /**
   * A host that the shell leads to.
   *
   * @param operator whose files the user of ssh gets if no user has that name; may be empty
   */
  public Target(String id, HostRole role, String operator, Shell shell) {
    this.id = id;
    this.role = role;
    this.operator = operator;
    this.shell = shell;
  }

  /** A finding of the doctor. Its sentence and remedy are only for people. */
  record Finding(String level, String name, String subject, String sentence, String remedy) {}

  /** A secret, which is never printed. */
  static final class Secret {
    final String value;
    final boolean sealed;

    Secret(String value, boolean sealed) {
      this.value = value;
      this.sealed = sealed;
    }
  }

  String id() {
    return id;
  }

  HostRole role() {
    return role;
  }

  Shell shell() {
    return shell;
  }

  boolean fresh() {
    return shell.run("test -e /etc/understudy/host.json").status() != 0;
  }

  /** For its first installation; the host remembers it. */
  void choose(FirewallMode mode) {
    firewall = mode.word();
  }

  /** Copies the bundle to the temporary folder, and the packages unless the host has them. */
  void stage(Sources sources, Consumer<String> progress) {
    require(sendBundle(shell, sources.bundles(), id));
    List<Path> needed =
        sources.debs().stream()
            .filter(deb -> role.votes() || !name(deb).startsWith("understudy-node_"))
            .toList();
    if (!needed.stream().allMatch(this::has) && !wereSent(needed, "debs")) {
      progress.accept("copying the packages");
      send(needed, "debs");
    }
    if (role.node() && !sources.replaced().isEmpty() && !wereSent(sources.programs(), "named")) {
      progress.accept("copying IBKR's download");
      send(sources.programs(), "named");
    }
  }

  /** `cluster replace` inspects each host twice through one shell. */
  private boolean wereSent(List<Path> files, String folder) {
    for (Path file : files) {
      Reply sum = shell.run("sha256sum " + quote(LARGE + "/" + folder + "/" + name(file)));
      try {
        if (sum.status() != 0
            || !sum.output().contains("" + MoreFiles.asByteSource(file).hash(Hashing.sha256()))) {
          return false;
        }
      } catch (IOException e) {
        throw Failure.usage(file + " cannot be read.");
      }
    }
    return true;
  }

  /** Without dpkg-deb here, only the host can tell. */
  private boolean has(Path deb) {
    Shell.Input sums = stream -> pipe(stream, "dpkg-deb", "--info", "" + deb, "md5sums");
    return shell.run(step("has_package", name(deb)), Shell.BRIEF, sums, _ -> {}).status() == 0;
  }

  static Reply sendBundle(Shell shell, Path bundles, String host) {
    return shell.run(
        "tar -x --no-same-owner -f - -C " + PRIVATE,
        Shell.BRIEF,
        stream -> pipe(stream, "tar", "-c", "-f", "-", "-C", "" + bundles, host),
        _ -> {});
  }

  static void pipe(OutputStream stream, String... command) throws IOException {
    ProcessBuilder program = new ProcessBuilder(command).redirectError(Redirect.DISCARD);
    // The tar of macOS would add files of its own.
    program.environment().put("COPYFILE_DISABLE", "1");
    try (InputStream output = program.start().getInputStream()) {
      output.transferTo(stream);
    }
  }

  void send(List<Path> files, String folder) {
    for (Path file : files) {
      String there = LARGE + "/" + folder + "/" + name(file);
      try {
        require(
            shell.run(
                step("receive", there, "" + Files.size(file)),
                Shell.LONG,
                stream -> Files.copy(file, stream),
                _ -> {}));
      } catch (IOException e) {
        throw Failure.usage(file + " cannot be read.");
      }
    }
  }

  private static String name(Path file) {
    return String.valueOf(file.getFileName());
  }

  Survey survey() {
    Reply reply = shell.run(script("--check"));
    Survey survey = Survey.of(fresh(), reply.output());
    if (survey.has("Failed WrongFolder")) {
      throw new Failure(
          ExitCode.REFUSED,
          "WRONG_FOLDER",
          "No host was changed. %s says: %s."
              .formatted(id, survey.sentences("Failed WrongFolder").getFirst()));
    }
    if (survey.has(UNFIT)) {
      throw Failure.usage(
          "No host was changed. %s says: %s.".formatted(id, survey.sentences(UNFIT).getFirst()));
    }
    if (reply.status() != DIFFERS) {
      require(reply);
    }
    return survey;
  }

  /** Runs install.sh, and returns the restarts that it left due. */
  Survey install(String options, Consumer<Survey.Fact> progress) {
    Reply reply =
        shell.run(
            script(options),
            Shell.LONG,
            _ -> {},
            line -> {
              // Advice about restarts and the bundle's copy is for an installation by hand.
              if (!line.matches(
                  "@(?!FirstLogin|NoProgram|Ahead).*|understudy-node: .*: systemctl restart .*")) {
                progress.accept(Survey.Fact.of(line.replaceFirst("^working: ", "")));
              }
            });
    require(reply);
    return Survey.of(false, reply.output());
  }

  private String script(String options) {
    return step("run_install", PRIVATE, LARGE, id, operator, firewall) + " " + options;
  }

  /** The script that calls one function of {@code target.sh}. */
  static String step(String function, String... arguments) {
    try {
      return Resources.toString(Resources.getResource("io/understudy/bundle/target.sh"), UTF_8)
          + function
          + " "
          + Shell.words(List.of(arguments));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Runs a command on another node of that cluster, with a secret of this one as its input; returns
   * its status.
   */
  public int passSecret(
      String name, String cluster, Target other, List<String> command, Consumer<String> lines) {
    Secret secret = secret(name).orElseThrow(() -> Failure.usage(name + " cannot be read here."));
    String manifest = other.shell.tools().output("cat", HostManifest.TARGET).orElse("");
    if (!ManifestJson.describes(manifest, cluster, other.id)) {
      lines.accept("ssh leads to another machine");
      return 1;
    }
    String script = Shell.words(command);
    byte[] value = secret.value.getBytes(UTF_8);
    return other.shell.run(script, Shell.BRIEF, stream -> stream.write(value), lines).status();
  }

  Optional<Secret> secret(String name) {
    Reply reply = shell.run(step("print_secret", name));
    String line = reply.lastLine();
    if (reply.status() != 0 || !line.matches("(sealed|plain) [A-Za-z0-9+/]+={0,2}")) {
      return Optional.empty();
    }
    byte[] value = Base64.getDecoder().decode(line.substring(line.indexOf(' ') + 1));
    return Optional.of(new Secret(new String(value, UTF_8), line.startsWith("sealed")));
  }

  /** Refuses a secret that install.sh would refuse here. */
  void check(String name, Secret secret) {
    byte[] value = secret.value.getBytes(UTF_8);
    Reply reply =
        shell.run(
            Shell.words(SecretScript.check(name)),
            Shell.BRIEF,
            stream -> stream.write(value),
            _ -> {});
    if (reply.status() != 0) {
      throw Failure.usage(
          "No host was changed. On %s, the secret %s: %s.".formatted(id, name, reply.lastLine()));
    }
  }

  /** For the next run of install.sh, which removes it. */
  void offer(String name, Secret secret) {
    byte[] value = secret.value.getBytes(UTF_8);
    require(
        shell.run(
            step("receive_secret", PRIVATE + "/.secrets/" + name, "" + value.length),
            Shell.BRIEF,
            stream -> stream.write(value),
            _ -> {}));
  }

  /** Empty if the doctor did not run. */
  List<Finding> doctor() {
    String output = shell.run("understudy cluster doctor -o json 2>/dev/null").output();
    Struct.Builder report = Struct.newBuilder();
    try {
      JsonFormat.parser().merge(output.substring(Math.max(0, output.indexOf('{'))), report);
    } catch (InvalidProtocolBufferException e) {
      return List.of();
    }
    return report
        .getFieldsOrDefault("findings", Value.getDefaultInstance())
        .getListValue()
        .getValuesList()
        .stream()
        .map(each ->
            new Finding(
                text(each, "level"),
                text(each, "finding"),
                text(each, "subject"),
                text(each, "sentence"),
                text(each, "remedy")))
        .toList();
  }

  private static String text(Value finding, String key) {
    return finding
        .getStructValue()
        .getFieldsOrDefault(key, Value.getDefaultInstance())
        .getStringValue();
  }

  private void require(Reply reply) {
    if (reply.status() != 0) {
      throw stopped(id, Survey.Fact.of(reply.lastLine()).sentence());
    }
  }

  static Failure stopped(String host, String why) {
    return new Failure(
        ExitCode.DEGRADED,
        "APPLY_STOPPED",
        "Stopped at %s: %s. `understudy cluster apply` continues from here."
            .formatted(host, why.replaceFirst("\\.$", "")));
  }
}

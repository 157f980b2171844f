package io.understudy.controller.apply;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import com.google.common.primitives.Bytes;
import com.google.common.primitives.Longs;
import io.understudy.bundle.cluster.ClusterFile;
import io.understudy.bundle.doctor.HostManifest;
import io.understudy.bundle.doctor.ManifestJson;
import io.understudy.controller.apply.Shell.Input;
import io.understudy.controller.apply.Shell.Reply;
import io.understudy.controller.client.ExitCode;
import io.understudy.controller.client.Failure;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A node, for the supervisor's {@code SyncSteps}.
 *
 * @param script the engine's agent there
 * @param prelude what runs before each step
 */
public record SyncHost(String id, Shell shell, String script, String prelude) {
  /** The reason of a step's failure. */
  static final String STOPPED = "SYNC_STOPPED";

  /** What a step has printed: lines that begin with a tag. A file's name may be any bytes. */
  static final class Answer {
    private final byte[] bytes;

    private Answer(byte[] bytes) {
      this.bytes = bytes;
    }

    List<String> tagged(String tags) {
      return new String(bytes, UTF_8)
          .lines()
          .map(line -> line.split("\t", 2))
          .filter(fields -> fields.length == 2 && fields[0].matches(tags))
          .map(fields -> fields[1])
          .toList();
    }

    /** Empty if it has no such line. */
    String value(String tag) {
      return tagged(tag).stream().findFirst().orElse("");
    }

    /** That of the version that the node holds; 0 without one. */
    long serial() {
      return Objects.requireNonNullElse(Longs.tryParse(value("Serial")), 0L);
    }

    Answer and(List<String> more) {
      return new Answer(
          Bytes.concat(
              bytes, more.stream().map(line -> line + "\n").collect(joining()).getBytes(UTF_8)));
    }

    /** With one character for each byte, so that names compare exactly. */
    Stream<String> lines() {
      return new String(bytes, ISO_8859_1).lines();
    }

    Answer only(Predicate<String> wanted) {
      return new Answer(
          lines().filter(wanted).collect(joining("\n", "", "\n")).getBytes(ISO_8859_1));
    }

    Input asInput() {
      return stream -> stream.write(bytes);
    }
  }

  public static SyncHost installed(ClusterFile cluster, String id, Shell shell) {
    String manifest = shell.tools().output("cat", HostManifest.TARGET).orElse("");
    if (!ManifestJson.describes(manifest, cluster.name(), id)) {
      throw Failure.usage(
          "%s is not installed, or ssh leads to another machine: run `understudy cluster apply`, or add --ssh %1$s=USER@ADDRESS. No host was changed."
              .formatted(id));
    }
    return new SyncHost(id, shell, HostManifest.ENGINE_AGENT, "");
  }

  /** With its bundle and the offered packages, which need not be installed yet. */
  static SyncHost staged(Target target) {
    String files = "%s/%s/files".formatted(Shell.PRIVATE, target.id());
    return new SyncHost(
        target.id(),
        target.shell(),
        files + HostManifest.ENGINE_AGENT,
        Target.step("use_offered_supervisor", Shell.LARGE) + "\n");
  }

  /** Renews the digests that its daemon publishes. */
  Answer report(String agent) {
    return ask(agent, "report", _ -> {});
  }

  Answer ask(String agent, String step, Input input) {
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    require(run(agent, step, input, output));
    return new Answer(output.toByteArray());
  }

  Reply run(String agent, String step, Input input, OutputStream output) {
    return shell.copy(
        prelude
            + """
            script=%s; conf=${script%%/*}/engine-%s.conf
            [ -e "$conf" ] ||
              { echo 'its installation is older than the cluster file (run understudy cluster apply)' >&2; exit 1; }
            bash "$script" %2$s sync %s
            """
                .formatted(Shell.quote(script), agent, step),
        input,
        output);
  }

  void require(Reply reply) {
    if (reply.status() != 0) {
      throw new Failure(ExitCode.DEGRADED, STOPPED, "On %s, %s.".formatted(id, reply.lastLine()));
    }
  }
}

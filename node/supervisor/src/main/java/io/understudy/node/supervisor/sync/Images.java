package io.understudy.node.supervisor.sync;

import io.understudy.node.supervisor.host.Command;
import io.understudy.node.supervisor.host.Docker;
import io.understudy.node.supervisor.host.HostException;
import io.understudy.node.supervisor.host.Outcome;
import io.understudy.node.supervisor.host.ProgramRunner;
import io.understudy.node.supervisor.model.Words;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** This node's images, and their way to another one. */
record Images(ProgramRunner runner) {
  private static final Pattern ID = Pattern.compile("(?m)sha256:[0-9a-f]{64}$");
  private static final String SILENT = "Docker does not answer";

  /** Images are compared and copied only between nodes with the same. */
  String processor() {
    return runner.run(Command.of("uname", "-m").within(Command.LONG)).output().strip();
  }

  Outcome docker(String... arguments) {
    return runner.run(Docker.command(arguments).within(Command.LONG));
  }

  /** Docker's status for a missing image is also that of a daemon that is down. */
  void requireAnswer() throws HostException {
    if (!docker("ps").succeeded()) {
      throw new HostException(SILENT);
    }
  }

  /** By name, the digests of those that exist. */
  Map<String, String> of(Survey survey) throws HostException {
    requireAnswer();
    Map<String, String> digests = new TreeMap<>();
    for (String image : survey.whole.images().values().stream().distinct().toList()) {
      digest(image).ifPresent(digest -> digests.put(image, digest));
    }
    return digests;
  }

  /** Empty if it is missing. */
  Optional<String> digest(String image) throws HostException {
    return Optional.of(
            new Docker(runner).imageDigest(image).orElseThrow(() -> new HostException(SILENT)))
        .filter(digest -> !digest.equals(Docker.MISSING));
  }

  Optional<String> id(String image) {
    return docker("image", "inspect", "--format", "{{.Id}}", image).text();
  }

  /** By its id, because loading a name would replace the other node's image too early. */
  void save(String image) throws HostException {
    String id = id(image).orElseThrow(() -> new HostException("Docker lacks the image " + image));
    Outcome saved = runner.run(Transfers.compressing(Docker.command("save", id)));
    if (!saved.succeeded()) {
      throw new HostException("the image " + image + " cannot be read: " + saved.complaint());
    }
  }

  /** Returns its id. It gets no name yet. */
  String load(String image) throws HostException, IOException {
    Optional<String> id =
        runner
            .run(Transfers.expanding(Docker.command("load")))
            .text()
            .flatMap(said -> ID.matcher(said).results().map(MatchResult::group).findFirst());
    if (id.isEmpty()) {
      Transfers.discardInput();
      throw new HostException(
          "the image " + image + " has not arrived whole (is Docker's disk full?)");
    }
    requireUsable(image, id.get());
    return id.get();
  }

  void pull(String image) throws HostException {
    Outcome pulled = runner.run(Docker.command("pull", image).within(Transfers.TIME_MAX));
    if (!pulled.succeeded()) {
      throw new HostException("the image " + image + " cannot be pulled: " + pulled.complaint());
    }
    requireUsable(image, image);
  }

  /** Docker 29 says that it has loaded an image that it could not unpack. */
  private void requireUsable(String image, String id) throws HostException {
    Outcome created =
        runner.run(
            Docker.command("create", "--network", "none", "--entrypoint", "/never-started", id)
                .within(Transfers.TIME_MAX));
    List<String> container = Words.of(created.output());
    if (!created.succeeded() || container.isEmpty()) {
      throw new HostException(
          "Docker cannot create a container from the image " + image + ": " + created.complaint());
    }
    var _ = docker("rm", "--volumes", container.getLast());
  }
}

package io.understudy.controller.apply;

import com.google.common.collect.ImmutableMap;
import io.understudy.controller.apply.Shell.Input;
import io.understudy.controller.apply.Shell.Reply;
import io.understudy.controller.client.ExitCode;
import io.understudy.controller.client.Failure;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** What one node lacks of another one's project, and the way there. */
record ProjectCopy(Project.Version version, SyncHost to, Choices choices, SyncHost.Answer plan) {
  private static final int NAMES_MAX = 12;

  /** The tags of what is put in place as a whole. */
  private static final String VERSION = "Replace|Newer|Add|Spare|Remove|Mode|Folder|Image|Tag|Pull";

  /** By the tags of the plan. */
  private static final ImmutableMap<String, String> WORK =
      ImmutableMap.<String, String>builder()
          .put("Replace|Newer", "replace %s")
          .put("Add|Spare", "add %s")
          .put("Remove", "remove %s")
          .put("Mode", "change the owner or mode of %s")
          .put("Protect", "make %s as private as at the source")
          .put("Folder", "create the folder %s")
          .put("Settings", "copy the gateway's %s")
          .put("Image", "copy the image %s")
          .put("Tag", "use the kept image %s again")
          .put("Pull", "pull the image %s")
          .buildOrThrow();

  private static final ImmutableMap<String, String> NOTES =
      ImmutableMap.of(
          "Foreign",
          "it has another processor, so no image is copied: pull or build %s there, in the same version",
          "State",
          "it gets no %s, which lies in engine.state, and so moves only from the leader",
          "Lacks",
          "it lacks %s, which is outside the project's folder or in engine.local: provide that yourself",
          "Outside",
          "it has another %s, which is outside the project's folder: correct that yourself, or name it in engine.local");

  boolean hasWork() {
    return has(String.join("|", WORK.keySet()));
  }

  /** Whether that node has no compose file yet. It may have other files there. */
  boolean isFirst() {
    return has("New");
  }

  /** Whether it lacks a change of the source that decides how the project runs. */
  boolean differs() {
    return has("Differs|Conflict");
  }

  /** The files and images that both nodes have changed. */
  List<String> conflicts() {
    return plan.tagged("Conflict").stream().map(ProjectCopy::name).toList();
  }

  /** Whether it stays different, because of a change of its own. */
  boolean keepsChanges() {
    return has("Keeps");
  }

  long highestSerial() {
    return Math.max(version.description().serial(), plan.serial());
  }

  void requireNoConflict() {
    if (!conflicts().isEmpty()) {
      throw new Failure(
          ExitCode.REFUSED,
          "PROJECT_CONFLICT",
          "Both %s and %s have changed %s in %s. For each, give `understudy cluster sync --from %1$s` the option `--take NAME` for that of %1$s, or `--keep NAME` for that of %2$s. No host was changed."
              .formatted(
                  version.host().id(), to.id(), names(conflicts()), version.project().folder()));
    }
  }

  /** Whether it has another processor, so that no copy brings them. */
  boolean lacksImages() {
    return has("Foreign");
  }

  boolean runsThere() {
    return has("Runs");
  }

  private boolean has(String tags) {
    return !plan.tagged(tags).isEmpty();
  }

  List<String> work() {
    return workOf(plan);
  }

  static List<String> workOf(SyncHost.Answer plan) {
    return sentences(plan, WORK, ".*");
  }

  /** The part of its work that touches files which exist. */
  List<String> losses() {
    return sentences(plan, WORK, "Replace.*|Remove|Mode|Protect");
  }

  /** The part that suits whichever version that node has: repairs, and what its gateway lacks. */
  ProjectCopy withoutVersion() {
    return only("Rights|Protect|Settings");
  }

  ProjectCopy onlyRepairs() {
    return only("Rights|Protect");
  }

  private ProjectCopy only(String tags) {
    return new ProjectCopy(
        version, to, choices, plan.only(line -> line.matches("(?s)(" + tags + ")\t.*")));
  }

  boolean bringsVersion() {
    return has(VERSION + "|Record");
  }

  /** Whether it brings any file or image. */
  boolean copies() {
    return has(VERSION + "|Settings");
  }

  /** Fails if the files would be more exposed there than at their source. */
  void requirePrivate() {
    if (has("Exposed")) {
      throw new Failure(
          ExitCode.REFUSED,
          "PROJECT_EXPOSED",
          "On %s, %s. No host was changed.".formatted(to.id(), plan.tagged("Exposed").getFirst()));
    }
  }

  /** What stays more exposed there, although all repairs are made. */
  List<String> exposures() {
    return plan.tagged("Exposed|Open").stream().map(text -> to.id() + ": " + text).toList();
  }

  /** What would keep the former version trading, if that node leads. */
  List<String> obstaclesToDeploy() {
    return sentences(plan, NOTES, "Foreign|State|Outside");
  }

  /** Asks that node why it could not start the project. */
  List<String> obstaclesToStart() {
    return to.ask(version.project().agent(), "check", _ -> {}).tagged("Unable");
  }

  /** What the owner has to do. */
  List<String> notes() {
    // A standby gets the state at a takeover.
    String tags = runsThere() ? ".*" : "(?!State).*";
    return Stream.of(
            exposures().stream(),
            ownChanges().stream(),
            sentences(plan, NOTES, tags).stream().map(note -> to.id() + ": " + note),
            version.description().tagged("note").stream()
                .map(note -> version.host().id() + ": " + note))
        .flatMap(notes -> notes)
        .toList();
  }

  private List<String> ownChanges() {
    String from = version.host().id();
    List<String> notes = new ArrayList<>();
    if (keepsChanges()) {
      notes.add(
          "%s keeps its own %s: `understudy cluster sync --from %1$s` gives that to the others, and --take replaces it"
              .formatted(to.id(), names(plan.tagged("Keeps"))));
    }
    if (has("Skips")) {
      notes.add(
          "%s keeps its own %s, which nothing uses: --take replaces it with that of %s"
              .formatted(to.id(), names(plan.tagged("Skips")), from));
    }
    return notes;
  }

  private static List<String> sentences(
      SyncHost.Answer plan, ImmutableMap<String, String> forms, String keys) {
    return forms.entrySet().stream()
        .filter(form -> form.getKey().matches(keys) && !plan.tagged(form.getKey()).isEmpty())
        .map(form -> form.getValue().replace("%s", names(plan.tagged(form.getKey()))))
        .toList();
  }

  private static String name(String name) {
    return name.equals(".") ? "the folder itself" : name.replaceFirst("^\\./", "");
  }

  static String names(List<String> all) {
    List<String> first = all.stream().limit(NAMES_MAX).map(ProjectCopy::name).toList();
    return String.join(", ", first)
        + (all.size() > NAMES_MAX ? " and %d more".formatted(all.size() - NAMES_MAX) : "");
  }

  /**
   * It changes that node's project in one step, as a whole or not at all.
   *
   * @param mayRun the operator has agreed although the project runs there
   */
  void carryOut(boolean mayRun, Project.Recording recording, Consumer<String> progress) {
    Consumer<String> tell = line -> progress.accept(to.id() + ": " + line);
    if (has(VERSION)) {
      copyVersion(mayRun, recording, tell);
    } else {
      if (has("Protect|Settings")) {
        var _ = to.ask(version.project().agent(), "protect", version.description().asInput());
      }
      if (has("Record")) {
        version.recordOn(to, recording);
      }
    }
    for (String name : plan.tagged("Settings")) {
      tell.accept("copying the gateway's " + names(List.of(name)));
      transfer("save-settings " + Shell.quote(name), _ -> {}, "load-settings " + Shell.quote(name));
    }
  }

  private void copyVersion(boolean mayRun, Project.Recording recording, Consumer<String> tell) {
    String agent = version.project().agent();
    tell.accept("copying the files of " + version.project().folder());
    transfer("pack", plan.asInput(), "receive");
    for (String image : plan.tagged("Image")) {
      tell.accept("copying the image " + image);
      transfer("save " + Shell.quote(image), _ -> {}, "load " + Shell.quote(image));
    }
    for (String image : plan.tagged("Pull")) {
      tell.accept("pulling the image " + image);
      var _ = to.ask(agent, "pull " + Shell.quote(image), _ -> {});
    }
    Input offer = version.description().and(recording.lines()).and(choices.lines()).asInput();
    to.ask(agent, mayRun ? "place running" : "place", offer)
        .tagged("Kept")
        .forEach(folder -> tell.accept("its former files are in " + folder));
  }

  private void transfer(String sending, Input input, String receiving) {
    String agent = version.project().agent();
    CompletableFuture<Reply> sender = new CompletableFuture<>();
    Reply received =
        to.run(
            agent,
            receiving,
            stream -> sender.complete(version.host().run(agent, sending, input, stream)),
            OutputStream.nullOutputStream());
    Reply sent = sender.getNow(new Reply(0, ""));
    // A sender also fails when its receiver has ended.
    if (sent.status() != Shell.NOT_READ) {
      version.host().require(sent);
    }
    to.require(received);
  }
}

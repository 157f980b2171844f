package io.understudy.node.supervisor;

import io.understudy.node.supervisor.check.Check;
import io.understudy.node.supervisor.host.Bundle;
import io.understudy.node.supervisor.host.HostException;
import io.understudy.node.supervisor.host.Journal;
import io.understudy.node.supervisor.loop.Supervisor;
import io.understudy.node.supervisor.model.Declaration;
import io.understudy.node.supervisor.sync.SyncSteps;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.List;

/**
 * {@code understudy-supervisor FOLDER AGENT VERB}, which the bundle's engine-agent.sh runs. AGENT
 * is GATEWAY for its engine, or GATEWAY.gateway for the user's own gateway.
 *
 * <pre>
 * listen     serves the socket that systemd passes
 * serve      for remove.sh and the first login: answers the lines of the standard input
 * release    after the unit of either has ended: stops what it has started
 * check      for install.sh and the doctor; prints FINDING, SENTENCE and REMEDY, with tabs between
 * preview    the same from a bundle that is not installed yet, without what its installation
 *            corrects. It adds the lines of places, and what will change
 * places     prints what the engine can write to without an answer, and what each node has of its own
 * volumes    prints NAME PROJECT KEY of each named volume of the state that is missing
 * sync STEP  see {@link SyncSteps}
 * restore    from a bundle, after uninstall.sh: starts it as its owner does
 * </pre>
 */
public final class Main {
  private static final int FAILED = 1;
  private static final int USAGE = 2;
  private static final String VERBS =
      "listen|serve|release|check|preview|places|volumes|restore|sync";

  private Main() {}

  public static void main(String[] arguments) {
    // systemd then runs the release, which is safer than an agent that has lost a thread.
    Thread.setDefaultUncaughtExceptionHandler((_, failure) -> {
      try {
        var _ = Journal.bug(failure);
      } finally {
        Runtime.getRuntime().halt(FAILED);
      }
    });
    System.exit(run(arguments));
  }

  static int run(String... arguments) {
    if (arguments.length < 3
        || !arguments[1].matches("[a-z][a-z0-9-]*(\\.gateway)?")
        || !arguments[2].matches(VERBS)
        || arguments[2].equals("sync") != (arguments.length > 3)) {
      System.err.println("usage: understudy-supervisor FOLDER AGENT " + VERBS);
      return USAGE;
    }
    Bundle bundle = new Bundle(Path.of(arguments[0]).toAbsolutePath().normalize(), arguments[1]);
    try {
      Declaration declared =
          bundle
              .find(bundle.name())
              .orElseThrow(() ->
                  new HostException(
                      bundle.file(bundle.name())
                          + " cannot be read (run understudy cluster apply)"));
      run(arguments[2], List.of(arguments).subList(3, arguments.length), bundle, declared);
      return 0;
    } catch (FileSystemException e) {
      // Its message may be a mere path.
      System.err.println("a file cannot be used: " + e.getMessage());
      return FAILED;
    } catch (HostException | IOException e) {
      System.err.println(e.getMessage());
      return FAILED;
    }
  }

  private static void run(String verb, List<String> words, Bundle bundle, Declaration declared)
      throws HostException, IOException {
    String invocation =
        System.getenv().getOrDefault("INVOCATION_ID", "" + ProcessHandle.current().pid());
    switch (verb) {
      case "listen" -> new Supervisor(bundle, declared, invocation).listen();
      case "serve" -> new Supervisor(bundle, declared, invocation).serve();
      case "release" -> new Supervisor(bundle, declared, invocation).release();
      case "check" -> Check.installed(bundle, declared).forEach(System.out::println);
      case "preview" -> Check.preview(bundle, declared).forEach(System.out::println);
      case "places" -> Check.places(declared).forEach(System.out::println);
      case "volumes" -> BundleCommands.missingVolumes(declared).forEach(System.out::println);
      case "sync" ->
          new SyncSteps(bundle, declared).run(words.getFirst(), words.subList(1, words.size()));
      case "restore" -> BundleCommands.restore(bundle, declared);
      default -> throw new IllegalArgumentException(verb);
    }
  }
}

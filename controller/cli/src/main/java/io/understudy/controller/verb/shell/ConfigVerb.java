package io.understudy.controller.verb.shell;

import com.google.common.collect.Maps;
import io.understudy.controller.client.ContextFile;
import io.understudy.controller.client.Contexts;
import io.understudy.controller.client.Credentials;
import io.understudy.controller.client.Endpoint;
import io.understudy.controller.client.ExitCode;
import io.understudy.controller.client.Failure;
import io.understudy.controller.output.OutputFormat;
import io.understudy.controller.output.Style;
import io.understudy.controller.output.Table;
import io.understudy.controller.text.Fields;
import io.understudy.controller.verb.Understudy;
import io.understudy.controller.verb.VerbGroup;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The file of contexts: which clusters there are, and which one is meant. */
@Command(name = "config", description = "Show and change the contexts, which name clusters.")
public final class ConfigVerb extends VerbGroup {
  private final Understudy root;

  public ConfigVerb(Understudy root) {
    this.root = root;
  }

  @Command(name = "view", description = "Show the file of contexts as it is read.")
  int view() {
    Contexts contexts = root.contexts();
    root.printer().fact(ContextFile.text(contexts).stripTrailing(), data(contexts));
    return ExitCode.DONE.number();
  }

  @Command(name = "current-context", description = "Show the name of the current context.")
  int currentContext() {
    Contexts contexts = root.contexts();
    String name = contexts.select(root.contextName()).name();
    root.printer().fact(name, Fields.of("name", name));
    return ExitCode.DONE.number();
  }

  @Command(name = "get-contexts", description = "List the contexts.")
  int getContexts() {
    Contexts contexts = root.contexts();
    if (root.output() == OutputFormat.table) {
      Optional<String> current = contexts.current();
      new Table<>(List.copyOf(contexts.byName().keySet()))
          .text("CURRENT", name -> current.equals(Optional.of(name)) ? "*" : "", _ -> Style.GOOD)
          .text("NAME", name -> name, _ -> Style.BOLD)
          .text("ENDPOINTS", name -> String.join(",", contexts.require(name).endpoints()))
          .text("CERTIFICATE", name -> contexts.require(name).certificate())
          .print(root.environment().page());
    } else {
      root.printer().fact("", data(contexts));
    }
    return ExitCode.DONE.number();
  }

  @Command(name = "use-context", description = "Make a context the current one.")
  int useContext(@Parameters(paramLabel = "NAME") String name) {
    Contexts contexts = root.contexts();
    var _ = contexts.require(name);
    // An installed file has one context. Writing it would change its mode and owner.
    if (!contexts.current().equals(Optional.of(name))) {
      ContextFile.write(contexts.withCurrent(name));
    }
    root.printer().fact("The current context is " + name + ".", Fields.of("name", name));
    return ExitCode.DONE.number();
  }

  private static Fields data(Contexts contexts) {
    return Fields.of("file", contexts.file())
        .put("current-context", contexts.current().orElse(""))
        .put("contexts", Maps.transformValues(contexts.byName(), ConfigVerb::data));
  }

  private static Fields data(Contexts.Settings settings) {
    return Fields.of("endpoints", settings.endpoints())
        .put("certificate", settings.certificate())
        .put("key", settings.key())
        .put("authority", settings.authority());
  }

  /** Makes or changes one context. */
  @Command(
      name = "set-context",
      description =
          "Create a context, or change the given settings of one; the first becomes current.")
  public static final class SetContext implements Callable<Integer> {
    private final Understudy root;

    @Parameters(paramLabel = "NAME", description = "Name of the context.")
    private String name = "";

    @Option(
        names = "--endpoint",
        split = ",",
        paramLabel = "HOST:PORT",
        description = "Nodes of the cluster; one is enough, all are better.")
    private List<String> endpoints = new ArrayList<>();

    @Option(names = "--certificate", paramLabel = "FILE", description = "The operator's, PEM.")
    private @Nullable Path certificate;

    @Option(
        names = "--key",
        paramLabel = "FILE",
        description = "Its private key, readable only by its owner.")
    private @Nullable Path key;

    @Option(names = "--authority", paramLabel = "FILE", description = "The cluster's, PEM.")
    private @Nullable Path authority;

    @Option(names = "--current", description = "Make it the current context.")
    private boolean current;

    public SetContext(Understudy root) {
      this.root = root;
    }

    @Override
    public Integer call() {
      Contexts contexts = ContextFile.readOrEmpty(root.configFile());
      Optional<Contexts.Settings> before = Optional.ofNullable(contexts.byName().get(name));
      Contexts.Settings settings =
          new Contexts.Settings(
              endpoints(before),
              path("--certificate", certificate, before.map(Contexts.Settings::certificate)),
              path("--key", key, before.map(Contexts.Settings::key)),
              path("--authority", authority, before.map(Contexts.Settings::authority)));
      Contexts changed = contexts.with(name, settings);
      if (current || changed.current().isEmpty()) {
        changed = changed.withCurrent(name);
      }
      ContextFile.write(changed);
      root.printer()
          .fact("Context " + name + " is set in " + changed.file() + ".", Fields.of("name", name));
      warn(changed);
      return ExitCode.DONE.number();
    }

    private List<String> endpoints(Optional<Contexts.Settings> before) {
      for (String endpoint : endpoints) {
        if (Endpoint.parse(endpoint).isEmpty()) {
          throw Failure.usage("--endpoint: " + endpoint + " (expected: host:port)");
        }
      }
      return endpoints.isEmpty()
          ? before.orElseThrow(() -> missing("--endpoint")).endpoints()
          : endpoints;
    }

    private String path(String option, @Nullable Path given, Optional<String> before) {
      return given != null
          ? given.toAbsolutePath().normalize().toString()
          : before.orElseThrow(() -> missing(option));
    }

    private Failure missing(String option) {
      return Failure.usage("Context " + name + " is new and needs " + option + ".");
    }

    /** The files may come later; until then it is good to know. */
    private void warn(Contexts contexts) {
      try {
        var _ = Credentials.read(contexts.select(Optional.of(name)), root.environment().clock());
      } catch (Failure unusable) {
        root.environment().tell("not usable yet: " + unusable.sentence());
      }
    }
  }
}

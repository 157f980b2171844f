package io.understudy.node.supervisor.sync;

import io.understudy.node.supervisor.host.Bundle;
import io.understudy.node.supervisor.host.Compose;
import io.understudy.node.supervisor.host.ComposeFiles;
import io.understudy.node.supervisor.host.GitCheckout;
import io.understudy.node.supervisor.host.HostException;
import io.understudy.node.supervisor.host.HostFiles;
import io.understudy.node.supervisor.host.ProgramRunner;
import io.understudy.node.supervisor.model.Declaration;
import io.understudy.node.supervisor.model.EngineEnvironment;
import io.understudy.node.supervisor.model.Json;
import io.understudy.node.supervisor.model.Mount;
import io.understudy.node.supervisor.model.Project;
import io.understudy.node.supervisor.model.Resolution;
import io.understudy.node.supervisor.model.Service;
import io.understudy.node.supervisor.rules.Dockerfile;
import io.understudy.node.supervisor.rules.FileNames;
import io.understudy.node.supervisor.rules.PathPatterns;
import io.understudy.node.supervisor.rules.Scope;
import io.understudy.node.supervisor.rules.Scope.Use;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The project as every node resolves it, and the paths that it uses on this one. */
final class Survey {
  final Declaration declared;
  final Compose compose;

  /** With all profiles, and with the gateway among its services. */
  final Project whole;

  /** The images that a start or a timer needs. Those of other profiles may be absent. */
  final Set<String> neededImages = new TreeSet<>();

  /** What the project uses, and no copy brings. */
  final Set<Path> notCopied = new TreeSet<>();

  /** What would belong to the version, if it lay in the project's folder. */
  final Set<Path> outside = new TreeSet<>();

  /** The files of variables and of secrets, by their names. */
  final Set<String> secrets = new TreeSet<>();

  final GitCheckout checkout;
  final Optional<GitCheckout.Index> index;

  /** What this node has recorded. */
  final Optional<Holding> holding;

  /** What else a copy from this node leaves out, each as a sentence. */
  final Set<String> notes = new TreeSet<>();

  final boolean hasAllProfiles;

  final ProjectFiles files;

  private final Bundle bundle;
  private final Project allServices;
  private final Tree tree;
  private final List<Declaration> agents;
  private final PathPatterns localPaths;
  private final Set<Scope.Place> places = new LinkedHashSet<>();
  private final Set<Scope.Build> builds = new LinkedHashSet<>();

  Survey(Bundle bundle, Declaration declared) throws HostException, IOException {
    this(bundle, declared, List.of());
  }

  /** For a version whose record is not written yet, and that has these tracked files. */
  Survey(Bundle bundle, Declaration declared, List<String> alsoTracked)
      throws HostException, IOException {
    this.bundle = bundle;
    this.declared = declared;
    agents = bundle.all();
    tree = Tree.at(declared.folder());
    compose =
        Compose.find(
            new ProgramRunner(),
            declared,
            EngineEnvironment.NONE.variables("127.0.0.1", declared.relayPort()));
    Compose.Config config = compose.config();
    Resolution own = config.partOf(declared, compose.runner());
    allServices = config.whole();
    whole = allServices.only(name -> declared.covers(name) || isGateway(name));
    neededImages.addAll(own.project().images().values());
    neededImages.addAll(whole.only(this::isGateway).images().values());

    hasAllProfiles = config.hasAllProfiles();
    if (!hasAllProfiles) {
      notes.add(
          "services with a profile are left out, because `docker compose --profile '*' config` fails");
    }

    checkout = new GitCheckout(compose.runner(), declared.folder());
    index = checkout.index();
    holding = Holding.read(declared);
    Set<String> tracked = Holding.tracked(holding, index);
    tracked.addAll(alsoTracked);
    List<String> local = localPatterns();
    localPaths = new PathPatterns(local);

    addAnswers();
    addComposeFiles();
    whole.mounts().stream().filter(each -> each.volume().isEmpty()).forEach(this::addMount);
    whole.services().forEach(this::addBuilds);
    // It says what to leave out, even if nothing is built from there.
    if (builds.stream().noneMatch(build -> build.context().equals(Scope.ROOT))) {
      builds.add(
          new Scope.Build(Scope.ROOT, ignored(tree.root().resolve(".dockerignore")), List.of()));
    }
    Scope.Definition definition =
        new Scope.Definition(
            Lines.bytesOf("" + tree.root()),
            isHome(),
            List.copyOf(places),
            List.copyOf(builds),
            local,
            List.copyOf(tracked));
    files = new ProjectFiles(declared, tree, new Scope(definition));
    if (definition.home() && files.scope().is(Use.READ, Scope.ROOT)) {
      notes.add(
          "a service mounts the whole home folder, so that mount brings no files: name its code in engine.code");
    }
    if (files.scope().is(Use.STATE, Scope.ROOT)) {
      notes.add(
          "the project's folder is engine.state, so only what Compose reads and engine.code are copied");
    }
    for (String place : files.scope().unanswered()) {
      notes.add(
          "only what git tracks is copied of %s, until the cluster file says what that place is"
              .formatted(tree.pathOf(place)));
    }
  }

  /** Those that begin with the project's folder, by its path without links. */
  private List<String> localPatterns() {
    String folder = declared.folder() + "/";
    return agents.stream()
        .flatMap(agent -> agent.local().stream())
        .filter(pattern -> pattern.startsWith("/"))
        .map(pattern ->
            (pattern + "/").startsWith(folder)
                ? tree.root() + pattern.substring(folder.length() - 1)
                : pattern)
        .map(Lines::bytesOf)
        .toList();
  }

  /** Whether {@code engine.local} names that path of the host, or a folder above it. */
  boolean isLocal(Path path) {
    return localPaths.matches(Lines.bytesOf(path.toString().substring(1)));
  }

  boolean isGateway(String service) {
    return service.equals(declared.ownService()) || service.equals(declared.gatewayService());
  }

  /** What this project does not use may then be what the other one writes. */
  boolean sharesFolder() {
    return !neighbours().isEmpty();
  }

  private List<Declaration> neighbours() {
    return agents.stream()
        .filter(other -> other.compose().isPresent() && !other.compose().equals(declared.compose()))
        .filter(other -> {
          Path folder = HostFiles.real(other.folder());
          return folder.startsWith(tree.root()) || tree.root().startsWith(folder);
        })
        .toList();
  }

  /** What any service mounts, also one outside the engine, or of a project in the same folder. */
  Set<Path> mounts() {
    Set<Path> mounts = new TreeSet<>(ownMounts());
    for (Declaration other : neighbours()) {
      try {
        mounts.addAll(new Survey(bundle, other).ownMounts());
      } catch (HostException | IOException _) {
        mounts.add(HostFiles.real(other.folder()));
      }
    }
    return mounts;
  }

  private List<Path> ownMounts() {
    return Stream.of(
            allServices.mounts().stream().flatMap(mount -> mount.path().stream()),
            allServices.secretFiles().stream(),
            allServices.configFiles().stream())
        .flatMap(paths -> paths)
        .map(this::real)
        .toList();
  }

  private boolean isHome() {
    Stream<Path> homes =
        HostFiles.read(Path.of("/etc/passwd"))
            .orElse("")
            .lines()
            .map(line -> line.split(":", -1))
            .filter(fields ->
                fields.length > 6
                    && fields[5].startsWith("/")
                    && !fields[6].matches(".*/(nologin|false)"))
            .map(fields -> HostFiles.real(Path.of(Lines.textOf(fields[5]))));
    return declared.folder().toString().matches("/root|/home(/[^/]+)?")
        || homes.anyMatch(home -> home.startsWith(tree.root()));
  }

  private boolean isState(Path path) {
    return agents.stream().anyMatch(agent -> agent.moves(path));
  }

  private void addAnswers() {
    if (isState(tree.root())) {
      places.add(new Scope.Place(Use.STATE, Scope.ROOT));
    }
    agents.stream()
        .flatMap(agent -> agent.state().stream())
        .flatMap(folder -> tree.nameOf(HostFiles.real(folder)).stream())
        .forEach(name -> places.add(new Scope.Place(Use.STATE, name)));
    for (Path code : declared.code()) {
      Path real = HostFiles.real(code);
      tree.nameOf(real)
          .ifPresentOrElse(
              name -> places.add(new Scope.Place(Use.CODE, name)), () -> outside.add(real));
    }
  }

  private void addComposeFiles() throws HostException {
    ComposeFiles named = ComposeFiles.of(compose, whole);
    named.read().forEach(file -> add(Files.isDirectory(file) ? Use.READ : Use.COMPOSE, file));
    named.requireComplete();
    named.secrets().forEach(file -> tree.nameOf(HostFiles.real(file)).ifPresent(secrets::add));
    secrets.add(ProjectFiles.ENV);
    // Compose takes these by itself, so one that was deleted here must not stay on another node.
    String stem = declared.compose().orElseThrow().toString().replaceFirst("\\.[^./]*$", "");
    Stream.concat(
            Stream.of(".env", stem + ".override.yml", stem + ".override.yaml"),
            Compose.OVERRIDE_NAMES.stream())
        .map(name -> tree.root().resolve(Path.of(name).getFileName()))
        .filter(file -> !Compose.isOwners(declared, file))
        .flatMap(file -> tree.nameOf(file).stream())
        .forEach(name -> places.add(new Scope.Place(Use.COMPOSE, name)));
  }

  private void addMount(Mount mount) {
    mount.path().map(declared.folder()::resolve).ifPresent(path -> add(useOf(mount, path), path));
  }

  private Use useOf(Mount mount, Path path) {
    if (!isGateway(mount.service())) {
      return mount.readOnly() ? Use.READ : Use.WRITE;
    }
    // The file of its login tool is often mounted without ":ro".
    if (mount.readOnly() || (Files.isRegularFile(path) && !FileNames.isGatewaySetting("" + path))) {
      return isState(HostFiles.real(path)) ? Use.BESIDE_STATE : Use.READ;
    }
    return Use.GATEWAY;
  }

  private void add(Use use, Path path) {
    Path real = HostFiles.real(path);
    boolean ofGateway = use == Use.GATEWAY || use == Use.BESIDE_STATE;
    if (isState(real) && use != Use.COMPOSE && !(ofGateway && isExcepted(real))) {
      return;
    }
    Optional<String> name = tree.nameOf(real);
    name.ifPresent(each -> places.add(new Scope.Place(use, each)));
    if (name.isEmpty() ? Files.exists(real) : isLocal(real) && Files.isRegularFile(real)) {
      notCopied.add(real);
    }
    if (name.isEmpty() && (use == Use.COMPOSE || use == Use.READ)) {
      outside.add(real);
    }
    addLinksTo(path);
  }

  /** What that service mounts, by its paths without links, and whether it can write there. */
  Map<Path, Boolean> mountsOf(String service) {
    return mountsOf(whole.only(service::equals));
  }

  Map<Path, Boolean> mountsOf(Project own) {
    Map<Path, Boolean> mounts = new TreeMap<>();
    Stream.concat(own.secretFiles().stream(), own.configFiles().stream())
        .forEach(file -> mounts.put(real(file), false));
    for (Mount mount : own.mounts()) {
      mount
          .path()
          .ifPresent(path -> mounts.merge(real(path), !mount.readOnly(), Boolean::logicalOr));
    }
    return mounts;
  }

  private Path real(Path path) {
    return HostFiles.real(declared.folder().resolve(path));
  }

  private void addLinksTo(Path path) {
    for (Path step = path.normalize(); step.getParent() != null; step = step.getParent()) {
      Path link = HostFiles.real(step.getParent()).resolve(step.getFileName());
      if (Files.isSymbolicLink(link)) {
        tree.nameOf(link).ifPresent(name -> places.add(new Scope.Place(Use.COMPOSE, name)));
      }
    }
  }

  /** By {@code engine.state-except}. */
  private boolean isExcepted(Path path) {
    List<String> patterns =
        HostFiles.read(bundle.folder().resolve("state-" + declared.gateway() + ".conf"))
            .orElse("")
            .lines()
            .filter(line -> line.startsWith("except "))
            .map(line -> line.substring("except ".length()))
            .map(pattern -> pattern.startsWith("/") ? pattern : "**/" + pattern)
            .toList();
    return new PathPatterns(patterns).matches(path.toString().substring(1));
  }

  private void addBuilds(Service service) {
    Json build = service.get("build");
    if (!build.isPresent()) {
      return;
    }
    Path context = declared.folder().resolve(build.findText().orElse(build.get("context").text()));
    Path file = context.resolve(build.get("dockerfile").findText().orElse("Dockerfile"));
    Optional<String> instructions =
        build
            .get("dockerfile_inline")
            .findText()
            .map(Lines::bytesOf)
            .or(() -> HostFiles.read(file));
    // The other node must keep its sources, which may be the only ones.
    if (instructions.isEmpty()) {
      if (Files.isDirectory(context) && !isState(HostFiles.real(context))) {
        notes.add(
            file + " is missing, so no sources are copied: sync from the node with your checkout");
      }
      var _ = addContext(context, context.resolve(".dockerignore"), List.of());
      return;
    }
    Path ownIgnore = file.resolveSibling(file.getFileName() + ".dockerignore");
    Path ignore = Files.exists(ownIgnore) ? ownIgnore : context.resolve(".dockerignore");
    if (addContext(context, ignore, Dockerfile.sources(instructions.get()))) {
      Stream.of(file, ownIgnore, context.resolve(".dockerignore"))
          .forEach(each -> add(Use.READ, each));
    }
    for (Json other : build.get("additional_contexts").fields().values()) {
      Path folder = declared.folder().resolve(other.text());
      var _ = addContext(folder, folder.resolve(".dockerignore"), Dockerfile.EVERYTHING);
    }
  }

  /** Returns whether it is a folder in the project's. It may also be a URL. */
  private boolean addContext(Path context, Path ignore, List<String> sources) {
    Path real = HostFiles.real(context);
    Optional<String> name = tree.nameOf(real).filter(_ -> Files.isDirectory(real));
    if (name.equals(Optional.of(Scope.ROOT)) && sources.equals(Dockerfile.EVERYTHING) && isHome()) {
      notes.add(
          "a build takes the whole home folder, so its sources are not copied: name them in its Dockerfile");
      builds.add(new Scope.Build(Scope.ROOT, List.of(), List.of()));
    } else if (name.isPresent()) {
      builds.add(new Scope.Build(name.get(), ignored(ignore), sources));
    } else if (Files.isDirectory(real)) {
      notes.add(
          "the sources in "
              + real
              + " are not copied, because they lie outside the project's folder");
    }
    return name.isPresent();
  }

  private static List<String> ignored(Path file) {
    return PathPatterns.inIgnoreFile(HostFiles.read(file).orElse(""));
  }
}

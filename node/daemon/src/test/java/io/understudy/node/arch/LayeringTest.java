package io.understudy.node.arch;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSetMultimap;
import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaCall;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import io.understudy.node.core.cell.CellFacts;
import io.understudy.node.core.cell.CellMemory;
import io.understudy.node.core.cell.CellPass;
import io.understudy.node.core.cell.HeldProhibitions;
import io.understudy.node.core.cell.NodePass;
import io.understudy.node.core.cell.Observations;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.rules.NodeDecider;
import io.understudy.node.core.rules.Routine;
import io.understudy.node.core.rules.commands.DeskRules;
import io.understudy.node.core.rules.engine.EnginePass;
import io.understudy.node.loop.NodeControl;
import io.understudy.node.spi.OrderIntake;
import io.understudy.node.spi.TradingRelay;
import io.understudy.node.undertaker.Undertaker;
import java.time.Clock;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Who may use whom. A new package needs a row here, and a new library a home. */
class LayeringTest {
  private static final String ROOT = "io.understudy.node";
  private static final String PROTO = "io.understudy.v1..";
  private static final String SETTINGS = "io.understudy.settings..";
  private static final String GATEWAY_KEYS = "io.understudy.settings.gateway";
  private static final String FILES = "io.understudy.files";
  private static final String OAUTH = "io.understudy.oauth..";

  /** Everything of ours that a package may use besides itself; names are relative to the root. */
  private static final ImmutableMap<String, ImmutableList<String>> MAY_USE =
      ImmutableMap.<String, ImmutableList<String>>builder()
          .put("core.model", ImmutableList.of())
          .put("core.leadership", ImmutableList.of("core.model"))
          .put("core.login", ImmutableList.of("core.model"))
          .put("core.holdings", ImmutableList.of("core.model"))
          .put("core.positions", ImmutableList.of("core.model", "core.holdings"))
          .put("core.peers", ImmutableList.of("core.model", "core.leadership"))
          .put("core.engine", ImmutableList.of("core.model"))
          .put("core.account", ImmutableList.of("core.model"))
          .put("core.interruptions", ImmutableList.of("core.model"))
          .put("core.drill", ImmutableList.of("core.model", "core.leadership", "core.login"))
          .put("core.gateway", ImmutableList.of("core.model", "core.login"))
          .put("core.records", concepts())
          .put("core.ports", concepts("core.records"))
          .put("core.cell", concepts("core.records", "core.ports"))
          .put("core.rules.watch", rules())
          .put("core.rules.engine", rules())
          .put("core.rules.positions", rules("core.rules.watch"))
          .put(
              "core.rules.phases",
              rules("core.rules.watch", "core.rules.engine", "core.rules.positions"))
          .put("core.rules.drill", rules("core.rules.engine"))
          .put(
              "core.rules.commands",
              rules("core.rules.engine", "core.rules.phases", "core.rules.drill"))
          .put("core.rules", rules("core.rules.*"))
          .put("spi", ImmutableList.of("core.."))
          .put("tls", ImmutableList.of("spi"))
          .put("config", ImmutableList.of("core..", "spi", "tls", SETTINGS, OAUTH, FILES))
          .put("program", ImmutableList.of("core.model", "spi"))
          .put("wire", ImmutableList.of("core..", PROTO))
          .put("desk", ImmutableList.of("core..", "spi"))
          .put("loop", ImmutableList.of("core..", "spi", "desk"))
          .put("status", ImmutableList.of("core..", "loop", "wire", PROTO))
          .put(
              "api",
              ImmutableList.of(
                  "core..", "desk", "loop", "status", "wire", "spi", "tls", PROTO, SETTINGS))
          .put(
              "http", ImmutableList.of("core..", "loop", "status", "wire", "metrics", "spi", PROTO))
          .put(
              "page",
              ImmutableList.of(
                  "core..", "loop", "status", "api", "wire", "spi", "tls", PROTO, FILES))
          .put("metrics", ImmutableList.of("core..", "loop", "status", "spi"))
          .put("log", ImmutableList.of("config"))
          .put("undertaker", ImmutableList.of())
          .put(
              "input",
              ImmutableList.of(
                  "core..",
                  "spi",
                  "config",
                  "program",
                  "loop",
                  "driver.file",
                  "driver.postgresql",
                  GATEWAY_KEYS))
          .put(
              "command", ImmutableList.of("core..", "spi", "config", "input", "driver.*", SETTINGS))
          .put(
              "rehearsal",
              ImmutableList.of("core.model", "config", "program", "driver.*", "undertaker", ROOT))
          .buildOrThrow();

  /** Which rules may call a method that changes what is remembered; any other is for the phases. */
  private static final ImmutableMap<String, ImmutableList<String>> MEMORY_OWNERS =
      ImmutableMap.<String, ImmutableList<String>>builder()
          .put("poll", ImmutableList.of("watch"))
          .put("outlive", ImmutableList.of("watch"))
          // A former leader that still acts makes a takeover strict.
          .put("stay", ImmutableList.of("phases", "watch"))
          // The result of a comparison opens the gate, or calls an operator.
          .put("advance", ImmutableList.of("phases", "positions"))
          .put("transition", ImmutableList.of("phases", "positions"))
          .put("needOperator", ImmutableList.of("phases", "positions"))
          .put("watch", ImmutableList.of("positions"))
          .put("compared", ImmutableList.of("positions"))
          .put("notCompared", ImmutableList.of("positions"))
          .put("notRechecked", ImmutableList.of("positions"))
          .put("refuseOrders", ImmutableList.of("positions"))
          // A failing engine makes its leader cede.
          .put("engine", ImmutableList.of("engine", "phases"))
          .put("keep", ImmutableList.of("engine", "phases"))
          .put("hold", ImmutableList.of("commands"))
          .put("drill", ImmutableList.of("drill"))
          .put("pending", ImmutableList.of("commands"))
          .put("commandAnswered", ImmutableList.of("commands"))
          .put("obeyRestart", ImmutableList.of("commands"))
          .put("orderLogin", ImmutableList.of("commands"))
          .buildOrThrow();

  private static final ImmutableList<String> SHARED_MEMORY =
      ImmutableList.of("explain", "needNewRecords");

  /** What every {@code driver.<technology>} may use: never another driver. */
  private static final ImmutableList<String> DRIVER_MAY_USE =
      ImmutableList.of("core..", "spi", "config", "tls", "wire", "program", GATEWAY_KEYS, FILES);

  /** What single drivers may use besides. */
  private static final ImmutableSetMultimap<String, String> DRIVER_MAY_ALSO_USE =
      ImmutableSetMultimap.<String, String>builder()
          .put("driver.clientportal", "driver.rest")
          .put("driver.clientportal", "driver.endpoint")
          .put("driver.endpoint", "driver.rest")
          .put("driver.webapi", "driver.endpoint")
          .put("driver.webapi", "driver.rest")
          .put("driver.webapi", OAUTH)
          .put("driver.ibgateway", "driver.twsapi")
          .put("driver.ibgateway", "driver.rest")
          .put("driver.external", "driver.twsapi")
          .put("driver.external", "driver.rest")
          .put("driver.external", "driver.engine")
          .put("driver.external", "supervisor.api")
          .put("driver.engine", "supervisor.api")
          .put("driver.peer", PROTO)
          .put("driver.zookeeper", PROTO)
          .put("driver.undertaker", "undertaker")
          .build();

  /** The packages that may use a library; nobody else may. */
  private static final ImmutableMap<String, ImmutableList<String>> LIBRARY_HOMES =
      ImmutableMap.<String, ImmutableList<String>>builder()
          .put("org.apache.curator..", ImmutableList.of("driver.zookeeper"))
          .put("org.apache.zookeeper..", ImmutableList.of("driver.zookeeper"))
          .put("org.openqa.selenium..", ImmutableList.of("driver.clientportal"))
          .put("org.htmlunit..", ImmutableList.of("driver.clientportal"))
          .put("com.eatthepath..", ImmutableList.of("driver.totp"))
          .put("org.postgresql..", ImmutableList.of("driver.postgresql"))
          .put("com.zaxxer..", ImmutableList.of("driver.postgresql"))
          .put("org.apache.commons.csv..", ImmutableList.of("driver.file"))
          .put("java.lang.foreign..", ImmutableList.of("driver.systemd"))
          .put(
              "io.netty..",
              ImmutableList.of("api", "driver.peer", "driver.relay", "driver.endpoint", "page"))
          .put("io.micrometer..", ImmutableList.of("metrics"))
          .put("io.prometheus..", ImmutableList.of("metrics"))
          .put("io.grpc..", ImmutableList.of("api", "driver.peer"))
          .put("com.google.rpc..", ImmutableList.of("api"))
          .put(
              "com.google.protobuf..",
              ImmutableList.of(
                  "wire",
                  "status",
                  "api",
                  "page",
                  "driver.zookeeper",
                  "driver.peer",
                  "driver.twsapi"))
          .put(
              "com.fasterxml..",
              ImmutableList.of(
                  "driver.journal",
                  "driver.clientportal",
                  "driver.endpoint",
                  "driver.monitoring",
                  "driver.rest",
                  "driver.webapi",
                  "driver.totp",
                  "driver.file",
                  "http",
                  "log",
                  "page"))
          .put("ch.qos.logback..", ImmutableList.of("log", "driver.clientportal"))
          .buildOrThrow();

  private static final JavaClasses CLASSES =
      new ClassFileImporter()
          .importUrls(
              Stream.of(NodeDecider.class, NodeControl.class, Undertaker.class)
                  .map(sample -> sample.getProtectionDomain().getCodeSource().getLocation())
                  .toList());

  /** The packages of the core that each hold the data of one subject, and these. */
  private static ImmutableList<String> concepts(String... more) {
    return Stream.concat(
            Stream.of(
                    "model",
                    "leadership",
                    "login",
                    "holdings",
                    "positions",
                    "peers",
                    "engine",
                    "account",
                    "drill",
                    "gateway")
                .map("core."::concat),
            Stream.of(more))
        .collect(ImmutableList.toImmutableList());
  }

  private static ImmutableList<String> rules(String... more) {
    return ImmutableList.<String>builder()
        .addAll(concepts("core.records", "core.ports", "core.cell"))
        .add(more)
        .build();
  }

  private static String absolute(String pattern) {
    return pattern.startsWith("io.understudy.") ? pattern : ROOT + "." + pattern;
  }

  private static DescribedPredicate<JavaClass> ours(String own, Iterable<String> others) {
    ImmutableList.Builder<String> allowed = ImmutableList.builder();
    allowed.add(absolute(own));
    others.forEach(pattern -> allowed.add(absolute(pattern)));
    return not(resideInAPackage("io.understudy.."))
        .or(resideInAnyPackage(allowed.build().toArray(String[]::new)));
  }

  private static ImmutableList<String> packages() {
    return CLASSES.stream()
        .map(JavaClass::getPackageName)
        .filter(name -> !name.equals(ROOT))
        .map(name -> name.substring(ROOT.length() + 1))
        .distinct()
        .sorted()
        .collect(ImmutableList.toImmutableList());
  }

  private static boolean isDriver(String name) {
    return name.matches("driver\\.[a-z0-9]+");
  }

  @Test
  void everyPackageHasARow() {
    assertThat(packages().stream().filter(name -> !isDriver(name)))
        .as("a new package needs a row in LayeringTest.MAY_USE, or a place in one that has a row")
        .isSubsetOf(MAY_USE.keySet());
  }

  @Test
  void everyPackageUsesOnlyWhatItsRowNames() {
    MAY_USE.forEach((own, others) ->
        classes()
            .that()
            .resideInAPackage(absolute(own))
            .should()
            .onlyDependOnClassesThat(ours(own, others))
            .because(
                own
                    + " may use "
                    + others
                    + " only: move what both need down to where it belongs, or let the loop hand"
                    + " it over as an observation or an effect")
            .check(CLASSES));
  }

  @Test
  void aFeaturesRulesChangeOnlyItsOwnMemory() {
    List<JavaMethod> methods =
        Stream.of(CellMemory.class, CellPass.class, EnginePass.class)
            .flatMap(pass -> CLASSES.get(pass).getMethods().stream())
            .filter(method -> method.getModifiers().contains(JavaModifier.PUBLIC))
            .collect(Collectors.toCollection(ArrayList::new));
    methods.add(
        CLASSES.get(NodePass.class).getMethod("hold", GatewayId.class, HeldProhibitions.class));
    for (JavaMethod change : methods) {
      if (change.getRawReturnType().isEquivalentTo(void.class)
          && !SHARED_MEMORY.contains(change.getName())) {
        assertThat(
                change.getAccessesToSelf().stream()
                    .map(access -> access.getOriginOwner().getPackageName()))
            .as("who calls %s: ask the rules that own it", change.getFullName())
            .isSubsetOf(
                Stream.concat(
                        Stream.of("core.cell"),
                        MEMORY_OWNERS
                            .getOrDefault(change.getName(), ImmutableList.of("phases"))
                            .stream()
                            .map("core.rules."::concat))
                    .map(LayeringTest::absolute)
                    .toList());
      }
    }
  }

  @Test
  void noRuleChangesWhatANodeKnowsOfItsPeers() {
    noClasses()
        .that()
        .doNotBelongToAnyOf(NodePass.class, NodeDecider.class)
        .should()
        .setField(NodePass.class, "peers")
        .check(CLASSES);
  }

  @Test
  void theEdgesSeeNeitherAPassNorARule() {
    noClasses()
        .that()
        .resideOutsideOfPackage(ROOT + ".core..")
        .should()
        .dependOnClassesThat(
            resideInAPackage(ROOT + ".core.rules..")
                .and(not(belongToAnyOf(NodeDecider.class, Routine.class, DeskRules.class)))
                .or(
                    belongToAnyOf(
                        NodePass.class, CellPass.class, CellMemory.class, CellFacts.class)))
        .because("they are public only for the other packages of the core")
        .check(CLASSES);
  }

  @Test
  void onlyTheLoopAndItsJournalSeeWhatANodeRemembers() {
    noClasses()
        .that()
        .resideOutsideOfPackages(
            ROOT + ".core..", ROOT + ".loop", ROOT + ".spi", ROOT + ".driver.journal")
        .should()
        .dependOnClassesThat(
            resideInAPackage(ROOT + ".core.cell")
                .and(not(belongToAnyOf(Observations.AccountSnapshot.class))))
        .because("everybody else reads the published status")
        .check(CLASSES);
  }

  @Test
  void aDriverUsesNoOtherDriver() {
    packages().stream()
        .filter(LayeringTest::isDriver)
        .forEach(own ->
            classes()
                .that()
                .resideInAPackage(absolute(own))
                .should()
                .onlyDependOnClassesThat(
                    ours(
                        own,
                        ImmutableList.<String>builder()
                            .addAll(DRIVER_MAY_USE)
                            .addAll(DRIVER_MAY_ALSO_USE.get(own))
                            .build()))
                .because(
                    "a driver can be exchanged alone: what two of them share belongs to spi, and"
                        + " only the root package puts drivers together")
                .check(CLASSES));
  }

  @Test
  void everyLibraryStaysInItsHome() {
    LIBRARY_HOMES.forEach((library, homes) ->
        noClasses()
            .that()
            .resideOutsideOfPackages(
                homes.stream().map(LayeringTest::absolute).toArray(String[]::new))
            .should()
            .dependOnClassesThat()
            .resideInAPackage(library)
            .because(
                "only "
                    + homes
                    + " may know "
                    + library
                    + ": offer what is needed through spi, or as a method of that package")
            .check(CLASSES));
  }

  @Test
  void packagesHaveNoCycles() {
    slices()
        .matching(ROOT + ".(**)")
        .should()
        .beFreeOfCycles()
        .because("of two packages one is below: move the shared type there, or turn the call round")
        .check(CLASSES);
  }

  @Test
  void classesOfTheCoreHaveNoCycles() {
    slices()
        .assignedFrom(new CoreClass())
        .should()
        .beFreeOfCycles()
        .because(
            "whoever changes a rule must see what depends on it: a rule that ends a phase advances"
                + " the cell, and NodeDecider calls the next phase's rules")
        .check(CLASSES);
  }

  /**
   * Each class of the core is a slice, together with those inside it and their generated builders.
   */
  private static final class CoreClass implements SliceAssignment {
    @Override
    public SliceIdentifier getIdentifierOf(JavaClass javaClass) {
      return resideInAPackage(ROOT + ".core..").test(javaClass)
          ? SliceIdentifier.of(outermost(javaClass).getName())
          : SliceIdentifier.ignore();
    }

    private static JavaClass outermost(JavaClass javaClass) {
      return javaClass
          .getEnclosingClass()
          .or(() -> builtBy(javaClass))
          .map(CoreClass::outermost)
          .orElse(javaClass);
    }

    private static Optional<JavaClass> builtBy(JavaClass builder) {
      return builder
          .tryGetMethod("build")
          .map(JavaMethod::getRawReturnType)
          .filter(built ->
              built.isRecord()
                  && builder.getName().equals(built.getName().replace("$", "") + "Builder"));
    }

    @Override
    public String getDescription() {
      return "classes of the core";
    }
  }

  @Test
  void theCoreTouchesNothingOfTheWorld() {
    noClasses()
        .that()
        .resideInAPackage(ROOT + ".core..")
        .should()
        .dependOnClassesThat(
            resideInAnyPackage(
                    "java.io..",
                    "java.net..",
                    "java.nio.file..",
                    "java.nio.channels..",
                    "java.util.concurrent..",
                    "java.util.logging..",
                    "org.slf4j..")
                .or(belongToAnyOf(Thread.class, Clock.class, InstantSource.class, Random.class)))
        .because(
            "the same input must give the same decision: time is the parameter Now, what is to be"
                + " done is an Effect, and what was seen is an Observation")
        .check(CLASSES);
  }

  @Test
  void theCoreReadsNoClock() {
    noClasses()
        .that()
        .resideInAPackage(ROOT + ".core..")
        .should()
        .callMethodWhere(
            describe(
                "a clock is read",
                call ->
                    (call.getTargetOwner().isEquivalentTo(System.class)
                            && !call.getName().equals("arraycopy"))
                        || (call.getTargetOwner().getPackageName().equals("java.time")
                            && call.getName().equals("now"))))
        .because("time is the parameter Now, so that a journal can be replayed")
        .check(CLASSES);
  }

  @Test
  void theCoreUsesNoCollectionWithoutAStableOrder() {
    noClasses()
        .that()
        .resideInAPackage(ROOT + ".core..")
        .should()
        .dependOnClassesThat(belongToAnyOf(HashMap.class, HashSet.class))
        .orShould()
        .callMethodWhere(describe("Set.of, Map.of or a copyOf of them", LayeringTest::isUnordered))
        .because(
            "their order changes from run to run, which would break replay: use Guava's immutable"
                + " collections")
        .check(CLASSES);
  }

  @Test
  void aScrapeReadsThePublishedStatusAndCallsNothing() {
    noClasses()
        .that()
        .resideInAPackage(ROOT + ".metrics")
        .should()
        .callMethodWhere(
            describe(
                "more is asked of the loop than its status",
                call ->
                    call.getTargetOwner().isEquivalentTo(NodeControl.class)
                        && !ImmutableSet.of("status", "subscribe").contains(call.getName())))
        .orShould()
        .dependOnClassesThat(
            resideInAPackage(ROOT + ".spi")
                .and(not(belongToAnyOf(TradingRelay.Traffic.class, OrderIntake.Undelivered.class))))
        .because(
            "a scrape must cost no call to the broker, to coordination or to a peer: have the loop"
                + " publish what is to be measured")
        .check(CLASSES);
  }

  private static boolean isUnordered(JavaCall<?> call) {
    String owner = call.getTargetOwner().getName();
    return (owner.equals("java.util.Set") || owner.equals("java.util.Map"))
        && ImmutableSet.of("of", "ofEntries", "copyOf").contains(call.getName());
  }

  @Test
  void noClassIsNamedAfterNothing() {
    noClasses()
        .should()
        .haveNameMatching(".*(Impl|Manager|Helper|Utils?)(\\$.*)?")
        .because("a class is named after what it is; what has no such name is two things or none")
        .check(CLASSES);
  }
}

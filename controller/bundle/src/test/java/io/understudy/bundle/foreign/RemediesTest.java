package io.understudy.bundle.foreign;

import static io.understudy.bundle.foreign.Owner.GATEWAY;
import static io.understudy.settings.gateway.Mode.LIVE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import io.understudy.settings.ConfigException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each remedy that a refusal names leads to a cluster file that passes the check. */
final class RemediesTest {
  private static final Path SOURCES = Path.of("src/main/java/io/understudy/bundle/foreign");
  private static final Pattern REFUSES =
      Pattern.compile("Refusal[.](of|at)[(]|(throw |[.])(refused|notFollowed)[(]");

  /** These only say what is wrong. */
  private static final Pattern WITHOUT_REMEDY =
      Pattern.compile("is not valid YAML|names no file|never closed|NAME=VALUE\"|character code");

  private static final String PAPER =
      GATEWAY.replace("gw", "paper").replace("anna", "ben").replace("live", "paper");
  private static final String IBEAM = "gw: {image: voyz/ibeam, environment: {IBEAM_ACCOUNT: anna}}";
  private static final String SAVE = "save the output of `docker compose config`";
  private static final String OTHER_FOLDER = "as a compose project in another folder";
  private static final String INSTEAD = "cluster import without --keep-gateway";
  private static final String MODE = "add --mode live";
  private static final String INI = "volumes: ['./config.ini:/home/ibgateway/ibc/config.ini']";

  @TempDir private Path root;

  /**
   * @param words of the refusal, which name what {@code follow} does
   */
  record Remedy(String words, Consumer<Owner> fault, Consumer<Owner> follow) {
    @Override
    public String toString() {
      return words;
    }
  }

  static List<Remedy> remedies() {
    return ImmutableList.copyOf(
        Iterables.concat(ofSyntax(), ofFiles(), ofModes(), ofLogins(), ofContainers()));
  }

  private static void saves(Owner owner) {
    owner.file("saved.yml", "name: desk", "services:", "  " + GATEWAY).names("saved.yml");
  }

  private static void withEnvFile(Owner owner, String... lines) {
    owner.file("e", lines).names("e");
  }

  private static List<Remedy> ofSyntax() {
    String[] many = IntStream.range(0, 2001).mapToObj(at -> "A" + at + "=1").toArray(String[]::new);
    return List.of(
        new Remedy(
            "write NAME=VALUE",
            it -> it.services(GATEWAY, "bot: {environment: ['A =1']}"),
            it -> it.edits("A =", "A=")),
        new Remedy(
            "remove one of the two", it -> it.sets("A: 1, A: 2"), it -> it.edits("A: 1, ", "")),
        new Remedy("put it in quotes", it -> it.sets("A: [1]"), it -> it.edits("[1]", "'[1]'")),
        new Remedy("write $$", it -> it.sets("A: 'a${'"), it -> it.edits("${", "$${")),
        new Remedy(
            "write the value itself",
            it -> it.sets("A: '%s1%s'".formatted("${B:-".repeat(40), "}".repeat(40))),
            it -> it.services(GATEWAY).sets("A: 1")),
        new Remedy(
            "close them before it",
            it -> withEnvFile(it, "TWS_USERID=anna", "A='1", "TRADING_MODE=live", "B=2'"),
            it -> withEnvFile(it, "TWS_USERID=anna", "A='1'", "TRADING_MODE=live")),
        new Remedy(
            "expected: a file like .env",
            it -> withEnvFile(it, many),
            it -> withEnvFile(it, "TWS_USERID=anna", "TRADING_MODE=live")),
        new Remedy(
            "a number like 4001",
            it -> withEnvFile(it, "IbLoginId=anna", "TradingMode=live", "OverrideTwsApiPort=x"),
            it ->
                withEnvFile(it, "IbLoginId=anna", "TradingMode=live", "OverrideTwsApiPort=4001")));
  }

  private static List<Remedy> ofFiles() {
    Consumer<Owner> includes = it -> it.file("compose.yml", "include: [other.yml]");
    Consumer<Owner> listed =
        it -> it.file(".env", "COMPOSE_FILE=compose.yml:more.yml").file("more.yml", "services: {}");
    Consumer<Owner> twoFiles =
        it ->
            it.file("a", "TWS_USERID=anna", "TRADING_MODE=live")
                .file("b", "TWS_USERID=ben")
                .names("a", "b");
    Consumer<Owner> namesIni =
        it -> it.file("copy.ini", "IbLoginId=anna").names("compose.yml", "copy.ini");
    Consumer<Owner> template = it -> it.adds(INI.replace(".ini", ".ini.tmpl"));
    Consumer<Owner> onlyVariables =
        it -> withEnvFile(it.keeps(true), "TWS_USERID=anna", "TRADING_MODE=live");
    return List.of(
        new Remedy(SAVE, includes, RemediesTest::saves),
        new Remedy(SAVE, it -> it.adds("extends: {file: b.yml, service: b}"), RemediesTest::saves),
        new Remedy(SAVE, it -> it.sets("READ_ONLY_API: !reset null"), RemediesTest::saves),
        new Remedy(SAVE, it -> it.exports("COMPOSE_ENV_FILES", "a.env"), RemediesTest::saves),
        new Remedy(SAVE, listed, RemediesTest::saves),
        new Remedy("name exactly those", listed, it -> it.names("compose.yml", "more.yml")),
        new Remedy(
            SAVE,
            it ->
                it.edits("live", "'${M:-paper}'")
                    .file(".env", "M=live")
                    .file("e", "A=1")
                    .names("compose.yml", "e"),
            RemediesTest::saves),
        new Remedy(
            "on a machine with Docker Compose",
            includes.andThen(it -> it.keeps(true)),
            it -> it.hasCompose("live")),
        new Remedy(
            "name them too",
            it -> withEnvFile(it, "COMPOSE_FILE=compose.yml"),
            it -> it.names("e", "compose.yml")),
        new Remedy(
            "remove the profiles of the gateway there",
            it -> it.adds("profiles: [live]"),
            it -> it.file("copy.yml", "services:", "  " + GATEWAY).names("copy.yml")),
        new Remedy(
            "put it there", it -> it.adds("env_file: gone.env"), it -> it.file("gone.env", "A=1")),
        new Remedy(
            "name the file that the other program uses",
            it -> it.names("gone"),
            it -> it.names("compose.yml")),
        new Remedy("make them agree", twoFiles, it -> it.file("b", "TWS_USERID=anna")),
        new Remedy("name only the file", twoFiles, it -> it.names("a")),
        new Remedy(
            "name that file too, with IbLoginId", it -> it.sets("CUSTOM_CONFIG: 'yes'"), namesIni),
        new Remedy("name a copy of that file too", it -> it.adds(INI), namesIni),
        new Remedy("and name that file too", template, namesIni),
        new Remedy("and name that file too", template.andThen(it -> it.keeps(true)), namesIni),
        new Remedy("can be kept: name that file", onlyVariables, it -> it.names("compose.yml")),
        new Remedy(INSTEAD, onlyVariables, it -> it.keeps(false)),
        new Remedy("move it", it -> it.keeps(true).movesTo("my desk"), it -> it.movesTo("../desk")),
        new Remedy(INSTEAD, it -> it.keeps(true).movesTo("my desk"), it -> it.keeps(false)),
        new Remedy(
            "set it in .env", it -> it.edits("anna", "'${U}'"), it -> it.file(".env", "U=anna")),
        new Remedy(
            "set it in .env",
            it -> it.adds("ports: ['${P}']"),
            it -> it.file(".env", "P=4001:4003")),
        new Remedy(
            "set it in .env",
            it -> it.services(GATEWAY, "bot: {environment: ['${N}=1']}"),
            it -> it.file(".env", "N=A")));
  }

  private static List<Remedy> ofModes() {
    Consumer<Owner> disputed = it -> it.sets("IB_MODE: paper");
    Consumer<Owner> fromShell = it -> it.edits("live", "'${M}'");
    Consumer<Owner> unsaid = it -> it.edits(", TRADING_MODE: live", "");
    Consumer<Owner> live = it -> it.chooses(LIVE);
    Consumer<Owner> contrary = it -> it.edits("live", "paper").chooses(LIVE);
    return List.of(
        new Remedy(
            "expected: live, paper", it -> it.edits("live", "lve"), it -> it.edits("lve", "live")),
        new Remedy(MODE, disputed, live),
        new Remedy("make them agree", disputed, it -> it.edits("paper", "live")),
        new Remedy("omit the option", contrary, it -> it.chooses()),
        new Remedy("change the file", contrary, it -> it.edits("paper", "live")),
        new Remedy(
            "make them agree",
            it -> it.edits("live", "both").file(".env", "TRADING_MODE=paper"),
            it -> it.file(".env", "TRADING_MODE=both")),
        new Remedy(MODE, fromShell, live),
        new Remedy("set it in .env", fromShell, it -> it.file(".env", "M=live")),
        new Remedy(MODE, it -> it.services(IBEAM), live),
        new Remedy(MODE, unsaid.andThen(it -> it.adds("command: my-start")), live),
        new Remedy(
            MODE,
            unsaid.andThen(
                it -> it.edits("TWS_", "IBC_").adds("volumes: ['./a:/ibcontroller.toml']")),
            live));
  }

  private static List<Remedy> ofLogins() {
    Consumer<Owner> oneUser = it -> it.edits("live", "both").sets("TWS_USERID_PAPER: ' Anna'");
    Consumer<Owner> nameless =
        it -> it.services("a: {image: own, environment: {TRADING_MODE: live}}");
    Consumer<Owner> paperOutside =
        it ->
            it.services(GATEWAY)
                .runsImage("gnzsnz/ib-gateway", "ben", "paper", "paper/compose.yml");
    return List.of(
        new Remedy(OTHER_FOLDER, it -> it.services(GATEWAY, PAPER).keeps(true), paperOutside),
        new Remedy(OTHER_FOLDER, it -> it.services(GATEWAY, PAPER), paperOutside),
        new Remedy(OTHER_FOLDER, oneUser.andThen(it -> it.keeps(true)), paperOutside),
        new Remedy(
            "needs an entrypoint, and no user name",
            it -> it.services(GATEWAY, PAPER).keeps(true),
            it ->
                it.services(GATEWAY, "job: {image: gnzsnz/ib-gateway, entrypoint: [chown, a, b]}")),
        new Remedy(
            "give those only to the gateway",
            it -> it.services(GATEWAY, "bot: {environment: {TWS_USERID: anna}}"),
            it -> it.services(GATEWAY, "bot: {image: bot}")),
        new Remedy("the user name of your paper account", oneUser, it -> it.edits(" Anna", "ben")),
        new Remedy("set the mode to live", oneUser, it -> it.edits("both", "live")),
        new Remedy("expected one of: TWS_USERID", nameless, it -> it.sets("TWS_USERID: anna")),
        new Remedy(
            "call the gateway's service ib-gateway",
            nameless.andThen(it -> it.keeps(true)),
            it -> it.edits("a: {", "ib-gateway: {")),
        new Remedy(
            "leave out --driver external, or --keep-gateway",
            it -> it.services(IBEAM).chooses(LIVE).keeps(true),
            it -> it.keeps(false)),
        new Remedy(
            "If it is IB Gateway, publish the port of its API",
            it -> it.services("gw: {build: ., ports: ['5000:5000']}").chooses(LIVE).keeps(true),
            it -> it.edits("'5000:5000'", "'5000:5000', '4001:4001'")),
        new Remedy(
            "run the bot as a service of its own",
            it -> it.sets("TBOT_IBKR_PORT: 1").keeps(true),
            it -> it.services(GATEWAY, "bot: {image: tbot, environment: {TBOT_IBKR_PORT: 1}}")));
  }

  private static List<Remedy> ofContainers() {
    Consumer<Owner> running =
        it ->
            it.keeps(true)
                .hasCompose("live")
                .file("b.yml", "services: {}")
                .runs("desk", "compose.yml");
    Consumer<Owner> further = running.andThen(it -> it.names("compose.yml", "b.yml"));
    Consumer<Owner> twice = running.andThen(it -> it.runs("old", "old/compose.yml"));
    return List.of(
        new Remedy("name only those", further, it -> it.names("compose.yml")),
        new Remedy(
            "start it as it shall run",
            further,
            it -> it.removesContainer().runs("desk", "compose.yml", "b.yml")),
        new Remedy(
            "give each project a folder",
            running.andThen(it -> it.runsImage("gnzsnz/ib-gateway", "ben", "two", "compose.yml")),
            it ->
                it.removesContainer()
                    .runsImage("gnzsnz/ib-gateway", "ben", "two", "two/compose.yml")),
        new Remedy(
            "with all that they need",
            running.andThen(
                it -> it.runs("desk", "compose.yml", "b.yml").runs("desk", "compose.yml", "c.yml")),
            it ->
                it.removesContainer()
                    .removesContainer()
                    .removesContainer()
                    .runs("desk", "compose.yml", "b.yml", "c.yml")),
        new Remedy(
            "set it in .env",
            it -> it.keeps(true).hasCompose("paper").file("in-shell.json", Owner.resolved("live")),
            it -> it.hasCompose("live")),
        new Remedy(
            "Put what came from your shell into .env",
            running.andThen(it -> it.hasCompose("paper")),
            it -> it.hasCompose("live")),
        new Remedy(
            "run `docker compose up -d` first",
            running.andThen(it -> it.hasCompose("paper")),
            it -> it.alters("=live", "=paper")),
        new Remedy(
            "in its folder says why",
            running.andThen(it -> it.file("resolved.json", "{")),
            it -> it.hasCompose("live")),
        new Remedy("remove it", twice, it -> it.removesContainer()),
        new Remedy("give it another user name", twice, it -> it.alters("=anna", "=ben")),
        new Remedy(
            "import its own files",
            it ->
                it.keeps(true)
                    .hasCompose("live")
                    .file("old/compose.yml", "services: {}")
                    .runs("old", "old/compose.yml"),
            it -> it.names("old/compose.yml")),
        new Remedy(
            "docker network disconnect desk_default",
            running.andThen(it ->
                it.runsImage("page", "", "guest", "guest/compose.yml")
                    .alters("guest_default", "desk_default")),
            it -> it.alters("desk_default", "guest_default")));
  }

  private static ConfigException refusal(Owner owner, Remedy remedy) {
    remedy.fault().accept(owner);
    return assertThatExceptionOfType(ConfigException.class).isThrownBy(owner::imports).actual();
  }

  @ParameterizedTest
  @MethodSource("remedies")
  void aRemedyLeadsToAClusterFileThatPassesTheCheck(Remedy remedy) throws Exception {
    Owner owner = new Owner(root);
    assertThat(refusal(owner, remedy)).hasMessageContaining(remedy.words());

    remedy.follow().accept(owner);

    assertThat(owner.cluster().gateways()).isNotEmpty();
  }

  @Test
  void eachRefusalOfTheSourcesIsAmongThem() throws IOException {
    Set<String> reached = new HashSet<>();
    for (Remedy remedy : remedies()) {
      for (StackTraceElement frame : refusal(new Owner(root), remedy).getStackTrace()) {
        reached.add(frame.getFileName() + ":" + frame.getLineNumber());
      }
    }
    List<String> places = new ArrayList<>();
    try (Stream<Path> files = Files.list(SOURCES)) {
      for (Path file : files.toList()) {
        List<String> lines = Files.readAllLines(file);
        IntStream.range(0, lines.size())
            .filter(at ->
                REFUSES.matcher(lines.get(at)).find()
                    && !WITHOUT_REMEDY.matcher(lines.get(at)).find())
            .forEach(at -> places.add(file.getFileName() + ":" + (at + 1)));
      }
    }
    assertThat(places).isNotEmpty().filteredOn(place -> !reached.contains(place)).isEmpty();
  }
}

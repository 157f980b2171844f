package io.understudy.controller.apply;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import io.understudy.bundle.cluster.EnginePlace;
import io.understudy.bundle.doctor.check.AgentReport;
import io.understudy.bundle.doctor.check.Finding;
import io.understudy.bundle.doctor.check.Severity;
import io.understudy.bundle.doctor.check.Symptom;
import io.understudy.bundle.foreign.HostUse;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * How a host differs from its bundle, by the codes of {@code install.sh --codes}. Its sentences are
 * only shown.
 *
 * @param fresh no installation has been completed there
 */
public record Survey(boolean fresh, ImmutableList<Fact> facts) {
  private static final String WARNING = "warning: ";

  /** One line; a line without a code has an empty one. */
  record Fact(String code, String sentence) {
    static Fact of(String line) {
      int tab = line.startsWith("@") ? line.indexOf('\t') : -1;
      return new Fact(tab < 0 ? "" : line.substring(1, tab), line.substring(tab + 1));
    }
  }

  /** Something that may need action, but stops nothing. */
  public record Advice(String sentence, String remedy) {
    public String text() {
      return sentence + " Remedy: " + remedy;
    }
  }

  public static Survey of(boolean fresh, String output) {
    return new Survey(fresh, output.lines().map(Fact::of).collect(toImmutableList()));
  }

  private Stream<Fact> with(String codes) {
    return facts.stream().filter(fact -> fact.code().matches(codes));
  }

  /** Whether a code matches that regular expression. */
  boolean has(String codes) {
    return with(codes).findAny().isPresent();
  }

  /** The sentences of such codes, without labels like "differs: ". */
  public List<String> sentences(String codes) {
    return with(codes)
        .map(fact -> fact.sentence().replaceFirst("^([a-z.]+( folder)?: )+", ""))
        .toList();
  }

  /** How to get IBKR's program; empty if the host has it or needs none. */
  String lacksProgram() {
    return sentences("NoProgram").stream().findFirst().orElse("");
  }

  boolean serverDue() {
    return has("Due understudy-zookeeper.service");
  }

  boolean daemonDue() {
    return has("Due understudyd.service");
  }

  private Stream<Finding> reported() {
    return sentences("Agent .*").stream()
        .filter(line -> !line.matches("(Place|State|Changes)\t.*"))
        .flatMap(line -> AgentReport.findings("", line).stream());
  }

  private static Advice adviceOf(Finding finding) {
    return new Advice(finding.sentence(), finding.remedy());
  }

  /** What the agents have found, each with its remedy. */
  public List<String> findings(Predicate<Finding> wanted) {
    return reported().filter(wanted).map(finding -> adviceOf(finding).text()).distinct().toList();
  }

  /** Why the engine must not be stopped or started. */
  Optional<String> engineErrors() {
    return Optional.of(String.join("\n  ", findings(Survey::isObstacle)))
        .filter(errors -> !errors.isEmpty() && restartsEngine())
        .map(errors -> "the engine would not run as it does by hand:\n  " + errors);
  }

  /** A way around the gate is none, because the installation may close it. */
  public static boolean isObstacle(Finding finding) {
    return finding.severity() == Severity.ERROR && finding.symptom() != Symptom.GATE_BYPASSED;
  }

  /** The worst first. The places without an answer are left to their proposal. */
  public List<Advice> advice() {
    return Stream.concat(
            changes().filter(Survey::hasRemedy).map(fields -> new Advice(fields[1], fields[2])),
            reported()
                .filter(finding -> !isObstacle(finding) && !isOfPlace(finding))
                .sorted(Comparator.comparing(Finding::severity).reversed())
                .map(Survey::adviceOf))
        .distinct()
        .toList();
  }

  private static boolean isOfPlace(Finding finding) {
    return finding.symptom() == Symptom.ENGINE_LEFT_BEHIND;
  }

  /** The doctor's sentences about the places without an answer. */
  public List<String> placeNotices() {
    return reported().filter(Survey::isOfPlace).map(Finding::sentence).toList();
  }

  /** The warnings of install.sh itself, which contain their remedies. */
  public List<String> warnings() {
    return with("")
        .map(Fact::sentence)
        .filter(line -> line.startsWith(WARNING))
        .map(line -> line.substring(WARNING.length()))
        .toList();
  }

  /** What will change for an engine, and needs no action. */
  public List<String> engineChanges() {
    return Stream.concat(
            sentences("StopsStay").stream(),
            changes().filter(fields -> !hasRemedy(fields)).map(fields -> fields[1]))
        .distinct()
        .toList();
  }

  /** The interfaces of WireGuard that get another file. */
  List<String> changedTunnels() {
    return HostUse.INTERFACES.stream()
        .filter(name -> has("Differs File /etc/wireguard/" + name + "\\.conf"))
        .toList();
  }

  /** Whether a change may harm the project. Only such a change has a remedy, which avoids it. */
  public boolean needsConsent() {
    return changes().anyMatch(Survey::hasRemedy);
  }

  private Stream<String[]> changes() {
    return sentences("Agent .*").stream()
        .map(line -> line.split("\t", -1))
        .filter(fields -> fields.length == 3 && fields[0].equals("Changes"));
  }

  private static boolean hasRemedy(String[] change) {
    return !change[2].equals("-");
  }

  /** Whether that gateway's engine has files there that the cluster has never copied. */
  boolean hasUncopiedState(String gateway) {
    return sentences("Agent " + gateway).stream().anyMatch(line -> line.startsWith("State\t"));
  }

  public Stream<EnginePlace> places(String gateway) {
    return sentences("Agent " + gateway).stream().flatMap(line -> EnginePlace.parse(line).stream());
  }

  boolean differs() {
    return has("Differs .*|NoProgram");
  }

  boolean done() {
    return !differs() && !serverDue() && !daemonDue();
  }

  /** Whether the programs that a running daemon uses would be replaced. */
  boolean upgrades() {
    return !fresh && has("Differs Packages .*understudy-(node|runtime)_.*");
  }

  /** Also if only the bundle is still from before the answers for places. */
  public boolean isUpgrade() {
    return upgrades() || has("Differs Inherit");
  }

  /** Whether the agent of the user's own gateway goes, without which a leader cannot log out. */
  boolean retiresGateway() {
    return has("Differs Gone .*\\.gateway\\.conf");
  }

  boolean replacesProgram() {
    return !fresh && has("Differs Replacement");
  }

  /** A forecast for the plan; install.sh decides. */
  boolean restartsDaemon() {
    return !fresh
        && (daemonDue()
            || upgrades()
            || replacesProgram()
            || retiresGateway()
            || has("Differs File .*/(understudyd\\.(yaml|service)|engine-[^/]*\\.conf)"));
  }

  /** The daemon then restarts the engine by itself, and keeps its session. */
  boolean addsFirstState() {
    return has("Differs Answers .*/understudyd\\.yaml");
  }

  boolean restartsEngine() {
    return restartsDaemon() || addsFirstState();
  }

  List<String> missingSecrets() {
    return with("Differs Secret [\\w.-]+")
        .map(fact -> fact.code().replaceFirst(".* ", ""))
        .toList();
  }
}

package io.understudy.node.supervisor.sim;

import static io.understudy.node.supervisor.sim.Judge.Promise.DEPENDENCIES;
import static io.understudy.node.supervisor.sim.Judge.Promise.LOGIN_HAS_PERMIT;
import static io.understudy.node.supervisor.sim.Judge.Promise.NO_NEEDLESS_KILL;
import static io.understudy.node.supervisor.sim.Judge.Promise.SELF_FENCE;
import static io.understudy.node.supervisor.sim.Judge.Promise.SINGLE_ENGINE;
import static io.understudy.node.supervisor.sim.Judge.Promise.STOPPED_IS_TRUE;
import static io.understudy.node.supervisor.sim.Judge.Promise.STOP_MEANS_STOP;
import static io.understudy.node.supervisor.sim.Judge.Promise.TRADING_RESUMES;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.gson.Gson;
import io.soabase.recordbuilder.core.RecordBuilder;
import io.understudy.node.supervisor.api.Request;
import io.understudy.node.supervisor.core.RunDecider;
import io.understudy.testing.ComputeTier;
import io.understudy.testing.MutatedCode;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Breaks one safety rule at a time. A mutant that survives is a hole in the simulation. */
@ComputeTier
final class FenceMutantsTest {
  private static final String ROOT = "io.understudy.node.supervisor.";
  private static final Path SOURCES = Path.of("src/main/java", ROOT.replace('.', '/'));
  private static final List<Class<?>> LIBRARIES =
      List.of(
          RunDecider.class,
          Request.class,
          Gson.class,
          CanIgnoreReturnValue.class,
          Nullable.class,
          RecordBuilder.class);

  /** Tried if a change has made the mutant's own seed miss. */
  private static final long SEEDS_MAX = Long.getLong("fence.seeds", 2_000);

  record Edit(String file, String from, String to) {}

  /** It has several edits where several guards protect one promise. */
  record Mutant(String name, Judge.Promise promise, long seed, List<Edit> edits) {
    Mutant(String name, Judge.Promise promise, long seed, String file, String from, String to) {
      this(name, promise, seed, List.of(new Edit(file, from, to)));
    }

    @Override
    public String toString() {
      return name;
    }
  }

  static List<Mutant> mutants() {
    return List.of(
        new Mutant(
            "a hold never runs out",
            SELF_FENCE,
            3,
            "core/RunDecider",
            "HoldRules.expire(pass);",
            ""),
        new Mutant(
            "a gateway starts before its first hold",
            SELF_FENCE,
            4,
            "core/StartRules",
            "await(pass, Step.HOLD);",
            "proceed(pass);"),
        new Mutant(
            "a logout ends the hold",
            SELF_FENCE,
            3,
            "core/HoldRules",
            "if (pass.run.heldUntil()",
            "if (pass.stop.isEmpty() && pass.run.heldUntil()"),
        new Mutant(
            "nothing renews the hold during a logout",
            NO_NEEDLESS_KILL,
            4,
            "core/HoldRules",
            "static void renew(Pass pass, Duration time) {",
            "static void renew(Pass pass, Duration time) { if (pass.stop.isPresent()) return;"),
        new Mutant(
            "a frozen supervisor has its usual time",
            SELF_FENCE,
            9,
            "core/HoldRules",
            "return Collections.max(List.of(left, HANG_MIN));",
            "return usual;"),
        new Mutant(
            "the release gives a new grace",
            SELF_FENCE,
            131,
            "core/StopRules",
            "return run.deadline(pass.stop);",
            "return run.withInherited(Optional.empty()).deadline(pass.stop);"),
        new Mutant(
            "a gateway gets no signal before its kill",
            SELF_FENCE,
            1,
            "core/SignalRules",
            "pass.begin(new Task.Terminate(gateways, others));",
            ""),
        new Mutant(
            "nothing is killed at the deadline",
            SELF_FENCE,
            3,
            "core/SignalRules",
            "!stop.kills() && pass.isDue(stop.killAt())",
            "!stop.kills() && pass.isDue(stop.killAt().plusSeconds(20))"),
        new Mutant(
            "the end of the daemon stops nothing",
            SINGLE_ENGINE,
            11,
            "core/ClientRules",
            "StopRules.fence(pass, StageTable.Trigger.DAEMON_GONE);",
            ""),
        new Mutant(
            "nothing ends the run of a former supervisor",
            SINGLE_ENGINE,
            137,
            "core/RunDecider",
            "StopRules.fence(pass, StageTable.Trigger.RELEASED);",
            ""),
        new Mutant(
            "a stop waits for Compose and the owner's files",
            SINGLE_ENGINE,
            15,
            "core/StopRules",
            "pass.hasContainers() ? COMPOSE_TIME : Duration.ZERO",
            "Duration.ofSeconds(pass.hasContainers() ? 20 : 0)"),
        new Mutant(
            "a start that was cancelled is forgotten",
            SINGLE_ENGINE,
            10,
            "core/StopRules",
            "pass.doubt.isUnsure() || mayStillStart",
            "false"),
        new Mutant(
            "the supervisor leaves before Docker has confirmed the end",
            LOGIN_HAS_PERMIT,
            309,
            "core/DoubtRules",
            "static void awaitConfirmation(Pass pass) {",
            "static void awaitConfirmation(Pass pass) { if (pass.stage() != null) return;"),
        new Mutant(
            "a start that Docker completes late runs on",
            SINGLE_ENGINE,
            10,
            "core/DoubtRules",
            "pass.beginUnlessRunning(new Task.SignalContainers(late, \"KILL\"));",
            ""),
        new Mutant(
            "a hook that Docker names late runs on",
            SELF_FENCE,
            6621,
            "core/DoubtRules",
            "each.kind() == Container.Kind.HOOK",
            "false"),
        new Mutant(
            "a hook that has just ended counts as a start of the gateway",
            STOP_MEANS_STOP,
            6649,
            "core/Inventory",
            "found != null && found.kind() == kind",
            "(found == null ? Container.Kind.SERVICE : found.kind()) == kind"),
        new Mutant(
            "a release leaves what has started under a frozen supervisor",
            SELF_FENCE,
            22057,
            "core/DoubtRules",
            " || wasUnguarded",
            ""),
        new Mutant(
            "a stop is over without a probe",
            STOPPED_IS_TRUE,
            4,
            "core/StopRules",
            "(stop.isHostQuiet() || needsOnlyKernel(pass))",
            "true"),
        new Mutant(
            "a gateway's stop is over without a scan",
            STOPPED_IS_TRUE,
            1,
            "core/StopRules",
            "(stop.isKernelQuiet() || !pass.hasContainers())",
            "true"),
        new Mutant(
            "a Docker that does not answer runs nothing",
            STOPPED_IS_TRUE,
            97,
            "core/StopRules",
            ".withIsHostQuiet(hasJustEnded(pass))",
            ".withIsHostQuiet(true)"),
        new Mutant(
            "the guard kills nothing",
            LOGIN_HAS_PERMIT,
            144,
            "core/GuardRules",
            "pass.begin(new Task.Kill(strays, List.of()));",
            ""),
        new Mutant(
            "each start of the node's container is the node's",
            LOGIN_HAS_PERMIT,
            52,
            "core/GuardRules",
            "pass.run.livingOwn().map(ContainerProcess::id)",
            "pass.gatewayOwner.subject()"),
        new Mutant(
            "the guard waits for an event",
            LOGIN_HAS_PERMIT,
            1619,
            "core/GuardRules",
            "isOn(pass) && !logsOut && !mayBeStarting(container)",
            "false"),
        new Mutant(
            "Docker may start containers after the daemon's end",
            LOGIN_HAS_PERMIT,
            121,
            "core/RunRecord",
            "(stage.isWanted() || state.clients().isLeading())",
            "true"),
        new Mutant(
            "a replacement is the owner's stop",
            TRADING_RESUMES,
            1,
            "rules/StopEvent",
            "return replaces || ",
            "return "),
        new Mutant(
            "a failed start is the owner's stop",
            TRADING_RESUMES,
            20,
            "model/Container",
            "|| startFailed ",
            ""),
        new Mutant(
            "a restart of Docker is the owner's stop",
            TRADING_RESUMES,
            81,
            "rules/StopEvent",
            "stream != streamNow || ",
            ""),
        new Mutant(
            "an interrupted deployment is the owner's stop",
            TRADING_RESUMES,
            20,
            "core/ServiceStopRules",
            "if (!pass.clients.isDeploying()) {",
            "if (false) {"),
        new Mutant(
            "a replacement is removed while the former container stops",
            TRADING_RESUMES,
            253,
            "rules/ContainerParts",
            ": withoutWaitingReplacements(containers)",
            ": containers"),
        new Mutant(
            "a late event makes a replacement that the node has removed a stop",
            TRADING_RESUMES,
            411049,
            "core/RestartRules",
            "ServiceStopRules.noteReplacement(pass, each.service())",
            "{}"),
        new Mutant(
            "the owner's stop of a service is a crash",
            STOP_MEANS_STOP,
            5,
            "core/ServiceStopRules",
            "change(pass, stops -> stops.suspect(stop));",
            ""),
        new Mutant(
            "what an earlier replacement has left undoes the owner's stop",
            STOP_MEANS_STOP,
            12253,
            "rules/StopEvent",
            "created.isAfter(runSince)",
            "true"),
        new Mutant(
            "the owner's stop of the gateway is a crash",
            STOP_MEANS_STOP,
            12,
            "core/GatewayOwnerRules",
            "case STOP -> owner.withSuspicion(Optional.empty());",
            "case STOP -> owner.withoutStop();"),
        new Mutant(
            "a new supervisor forgets the owner's stop of the gateway",
            STOP_MEANS_STOP,
            25,
            "core/RunState",
            "GatewayOwner.restore(record.ownersStop())",
            "GatewayOwner.NONE"),
        new Mutant(
            "a first start waits for no job",
            DEPENDENCIES,
            10,
            "core/RestartRules",
            "if (hasRun || ",
            "if (true || "),
        new Mutant(
            "a restart repeats a job",
            DEPENDENCIES,
            11,
            List.of(
                new Edit(
                    "core/RestartRules",
                    "if (hasRun || pass.services.recovering().contains(service))",
                    "if (false)"),
                new Edit(
                    "rules/ContainerParts",
                    "return !plan.lasting().contains(service)",
                    "return false"))));
  }

  @ParameterizedTest
  @MethodSource("mutants")
  @Execution(ExecutionMode.CONCURRENT)
  void theSimulationFindsEveryMutant(Mutant mutant)
      throws IOException, ReflectiveOperationException {
    Method failure =
        load(mutant).loadClass(Search.class.getName()).getMethod("failure", long.class);
    for (long seed :
        LongStream.concat(LongStream.of(mutant.seed), LongStream.rangeClosed(1, SEEDS_MAX))
            .toArray()) {
      String seen = ((Optional<?>) failure.invoke(null, seed)).map(String::valueOf).orElse("");
      if (seen.startsWith(mutant.promise + ": ")) {
        assertThat(Search.failure(seed)).as("seed %d without the mutant", seed).isEmpty();
        System.out.printf(
            "Mutant: %s. Found by seed %d%s: %s%n",
            mutant, seed, seed == mutant.seed ? "" : " (list this seed)", seen);
        return;
      }
    }
    throw new AssertionError(
        "no seed breaks %s with the mutant '%s'".formatted(mutant.promise, mutant));
  }

  private static ClassLoader load(Mutant mutant) throws IOException {
    Map<String, String> sources = new HashMap<>();
    for (Edit edit : mutant.edits) {
      String file = edit.file + ".java";
      String source = sources.getOrDefault(file, Files.readString(SOURCES.resolve(file)));
      sources.put(file, MutatedCode.replaceOnce(source, edit.from, edit.to));
    }
    return MutatedCode.load(sources, LIBRARIES, List.of(ROOT));
  }
}

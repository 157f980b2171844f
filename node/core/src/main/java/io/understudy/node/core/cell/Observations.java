package io.understudy.node.core.cell;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedMap;
import com.google.errorprone.annotations.Immutable;
import io.soabase.recordbuilder.core.RecordBuilder;
import io.understudy.node.core.account.AccountReading;
import io.understudy.node.core.engine.EngineSettings;
import io.understudy.node.core.gateway.GatewayStatus;
import io.understudy.node.core.leadership.Lease;
import io.understudy.node.core.login.HeldSecrets;
import io.understudy.node.core.model.EffectId;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.MonotonicTime;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.model.Now;
import io.understudy.node.core.ports.Observation;
import io.understudy.node.core.ports.UnusableInput;
import io.understudy.node.core.positions.BooksState;
import io.understudy.node.core.records.CoordinationSnapshot;
import io.understudy.node.core.records.RelayRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * All that a node has seen, folded: what is true now as far as it knows.
 *
 * @param connected coordination answers
 * @param growthConfigured a single node's file has become that of a larger cluster in this run
 * @param readWanted something changed since the last read began
 * @param lease the lease clock; empty without an acknowledged renewal in the current session
 * @param snapshot the last read of coordination
 * @param snapshotStartedAt when that read began: acknowledged writes from before are in it
 * @param contacts per node, also of those that went away lately: its record's own time, and when we
 *     saw it change
 * @param gateways the last probe of each gateway
 * @param accounts the last successful read of each account
 * @param secrets what each gateway's logins would submit
 * @param books the last try of each gateway's source of expected positions
 * @param refusals per gateway: what its relay has lately refused
 * @param addedStates of the engines that have got their first state in this run
 * @param outcomes ends of effects that the core still waits for
 * @param codeRequests per login effect: how many one-time codes its page has asked for
 * @param operatorCodes per gateway: how many codes operators handed in
 * @param commands waiting for an answer, oldest first
 * @param relinquishments waiting for an answer, oldest first
 * @param prohibitions learned since the last pass
 * @param unusableInputs what the last check of the configuration's programs and ports found
 */
@Immutable
@RecordBuilder
public record Observations(
    boolean connected,
    boolean stopRequested,
    boolean growthConfigured,
    boolean readWanted,
    Optional<Lease> lease,
    Optional<CoordinationSnapshot> snapshot,
    MonotonicTime snapshotStartedAt,
    ImmutableSortedMap<NodeId, Contact> contacts,
    ImmutableMap<GatewayId, GatewayProbe> gateways,
    ImmutableMap<GatewayId, AccountSnapshot> accounts,
    ImmutableMap<GatewayId, HeldSecrets> secrets,
    ImmutableMap<GatewayId, BooksState> books,
    ImmutableMap<GatewayId, RelayRecord.Refusals> refusals,
    ImmutableMap<GatewayId, RelayRecord.Use> relayUse,
    ImmutableMap<GatewayId, EngineSettings.State> addedStates,
    ImmutableMap<EffectId, Observation> outcomes,
    ImmutableMap<EffectId, Integer> codeRequests,
    ImmutableMap<GatewayId, Integer> operatorCodes,
    ImmutableList<Observation.CommandReceived> commands,
    ImmutableList<Observation.RelinquishRequested> relinquishments,
    ImmutableList<Observation.ProhibitionsLearned> prohibitions,
    ImmutableList<UnusableInput> unusableInputs,
    Optional<LastBug> lastBug)
    implements ObservationsBuilder.With {
  private static final Duration ABSENT_KEPT = Duration.ofHours(24);

  /** When a node's record last moved, by its clock and by ours. */
  @Immutable
  public record Contact(Instant recordAt, MonotonicTime seenAt) {}

  /** A probe of a gateway, which effect it was, and when its answer arrived. */
  @Immutable
  public record GatewayProbe(GatewayStatus status, EffectId effect, MonotonicTime at) {}

  /** A snapshot of an account, and when its answer arrived, by both clocks. */
  @Immutable
  public record AccountSnapshot(AccountReading reading, MonotonicTime at, Instant readAt) {}

  /** The task that a bug has failed last, and when that was reported. */
  @Immutable
  public record LastBug(String task, MonotonicTime at) {}

  /** Before anything was seen. */
  public static Observations none(MonotonicTime start) {
    return new Observations(
        false,
        false,
        false,
        true,
        Optional.empty(),
        Optional.empty(),
        start,
        ImmutableSortedMap.of(),
        ImmutableMap.of(),
        ImmutableMap.of(),
        ImmutableMap.of(),
        ImmutableMap.of(),
        ImmutableMap.of(),
        ImmutableMap.of(),
        ImmutableMap.of(),
        ImmutableMap.of(),
        ImmutableMap.of(),
        ImmutableMap.of(),
        ImmutableList.of(),
        ImmutableList.of(),
        ImmutableList.of(),
        ImmutableList.of(),
        Optional.empty());
  }

  /** The task that a bug has failed, for as long as the status warns of it. */
  public Optional<String> readingBug(MonotonicTime now) {
    return lastBug
        .filter(bug -> now.isBefore(bug.at().plus(Observation.BugSurvived.SHOWN_FOR)))
        .map(LastBug::task);
  }

  /** These observations and one more. Pure. */
  public Observations with(Observation observation, Now now) {
    return switch (observation) {
      case Observation.Connected _ -> with().connected(true).readWanted(true).build();
      case Observation.Suspended _ -> withConnected(false);
      case Observation.SessionExpired _ ->
          with().connected(false).lease(Optional.empty()).readWanted(true).build();
      case Observation.CoordinationChanged _ -> withReadWanted(true);
      case Observation.StopRequested _ -> withStopRequested(true);
      case Observation.GrowthConfigured _ -> withGrowthConfigured(true);
      case Observation.StateAdded added ->
          withAddedStates(put(addedStates, added.gateway(), added.state()));
      case Observation.LeaseRenewed renewed ->
          withOutcome(renewed.effect(), renewed)
              .lease(
                  Optional.of(
                      Lease.renewed(
                          lease, renewed.session(), renewed.sentAt(), renewed.writtenAt())))
              .build();
      case Observation.CoordinationRead read -> withRead(read, now);
      case Observation.EffectFinished finished -> withOutcome(finished.effect(), finished).build();
      case Observation.WriteFinished finished ->
          withOutcome(finished.effect(), finished).readWanted(true).build();
      case Observation.PeerProbed probed -> withOutcome(probed.effect(), probed).build();
      case Observation.LoginFinished finished -> withOutcome(finished.effect(), finished).build();
      case Observation.PositionsCompared compared ->
          withOutcome(compared.effect(), compared).build();
      case Observation.EngineProbed probed -> withOutcome(probed.effect(), probed).build();
      case Observation.OrdersCutOff cutOff -> withOutcome(cutOff.effect(), cutOff).build();
      case Observation.SnapshotTaken taken -> withOutcome(taken.effect(), taken).build();
      case Observation.AccountRead read -> withAccount(read, now);
      case Observation.RelayUsed used -> withRelayUse(put(relayUse, used.gateway(), used.use()));
      case Observation.RefusalsCounted counted ->
          withRefusals(put(refusals, counted.gateway(), counted.refusals()));
      case Observation.GatewayProbed probed ->
          withOutcome(probed.effect(), probed)
              .gateways(
                  put(
                      gateways,
                      probed.gateway(),
                      new GatewayProbe(probed.status(), probed.effect(), now.monotonic())))
              .build();
      case Observation.CodeRequested requested ->
          withCodeRequests(put(codeRequests, requested.login(), requested.count()));
      case Observation.OperatorCodeArrived arrived ->
          withOperatorCodes(put(operatorCodes, arrived.gateway(), arrived.count()));
      case Observation.SecretsRead read -> withSecrets(put(secrets, read.gateway(), read.held()));
      case Observation.BooksRead read -> withBooks(put(books, read.gateway(), read.books()));
      case Observation.InputsChecked checked -> withUnusableInputs(checked.unusable());
      case Observation.BugSurvived bug ->
          withLastBug(Optional.of(new LastBug(bug.task(), now.monotonic())));
      case Observation.CommandReceived received -> withCommands(append(commands, received));
      case Observation.ProhibitionsLearned learned ->
          withProhibitions(append(prohibitions, learned));
      case Observation.RelinquishRequested requested ->
          with().relinquishments(append(others(requested), requested)).build();
    };
  }

  /** The requests without an earlier one of the same claim, whose caller no longer waits. */
  private ImmutableList<Observation.RelinquishRequested> others(
      Observation.RelinquishRequested newer) {
    return relinquishments.stream()
        .filter(r -> !r.gateway().equals(newer.gateway()) || !r.epoch().equals(newer.epoch()))
        .collect(ImmutableList.toImmutableList());
  }

  /** What this node cannot use: first the sources of expected positions that fail. */
  public ImmutableList<UnusableInput> allUnusableInputs() {
    ImmutableList.Builder<UnusableInput> all = ImmutableList.builder();
    books.forEach((gateway, state) -> {
      if (state instanceof BooksState.Unusable failure) {
        all.add(new UnusableInput(gateway, failure.sentence()));
      }
    });
    return all.addAll(unusableInputs).build();
  }

  /** What the next pass begins with: these observations after that decision on them. Pure. */
  public Observations after(Decision decision) {
    boolean nothingToForget =
        outcomes.isEmpty()
            && codeRequests.isEmpty()
            && prohibitions.isEmpty()
            && decision.answered().isEmpty();
    Observations kept =
        nothingToForget
            ? this
            : retaining(effect -> Awaited.by(decision.next(), effect), decision.answered());
    return decision.readBegun() ? kept.readBegun() : kept;
  }

  /** Forgets what is no longer awaited: outcomes of other effects, and what was answered. */
  private Observations retaining(Predicate<EffectId> awaited, ImmutableSet<Long> answeredCalls) {
    return with()
        .outcomes(keep(outcomes, awaited))
        .codeRequests(keep(codeRequests, awaited))
        .prohibitions(ImmutableList.of())
        .commands(unanswered(commands, Observation.CommandReceived::call, answeredCalls))
        .relinquishments(
            unanswered(relinquishments, Observation.RelinquishRequested::call, answeredCalls))
        .build();
  }

  /** The read was begun: what changes from now on wants another one. */
  public Observations readBegun() {
    return withReadWanted(false);
  }

  private Observations withRead(Observation.CoordinationRead read, Now now) {
    ObservationsBuilder next = withOutcome(read.effect(), read);
    if (read.snapshot().isEmpty()) {
      return next.readWanted(true).build();
    }
    CoordinationSnapshot fresh = read.snapshot().orElseThrow().withFirstLoginsOnRequest();
    return next.contacts(contactsAfter(fresh, now))
        .snapshot(Optional.of(snapshot.map(fresh::rememberingStepsOf).orElse(fresh)))
        .snapshotStartedAt(read.startedAt())
        .build();
  }

  /** A failed read leaves the last one, whose age shows the failure. */
  private Observations withAccount(Observation.AccountRead read, Now now) {
    ObservationsBuilder next = withOutcome(read.effect(), read);
    return read.reading()
        .map(reading -> new AccountSnapshot(reading, now.monotonic(), now.wall()))
        .map(account -> next.accounts(put(accounts, read.gateway(), account)))
        .orElse(next)
        .build();
  }

  /** When each node was last heard from; an absent node is remembered for a while. */
  private ImmutableSortedMap<NodeId, Contact> contactsAfter(
      CoordinationSnapshot snapshot, Now now) {
    ImmutableSortedMap.Builder<NodeId, Contact> seen = ImmutableSortedMap.naturalOrder();
    contacts.forEach((node, contact) -> {
      boolean recent = now.monotonic().since(contact.seenAt()).compareTo(ABSENT_KEPT) < 0;
      if (recent && !snapshot.nodes().containsKey(node)) {
        seen.put(node, contact);
      }
    });
    snapshot
        .nodes()
        .forEach((node, record) -> {
          Contact fresh = new Contact(record.at(), now.monotonic());
          Contact before = contacts.getOrDefault(node, fresh);
          seen.put(node, before.recordAt().equals(record.at()) ? before : fresh);
        });
    return seen.buildOrThrow();
  }

  private static <K, V> ImmutableMap<K, V> put(ImmutableMap<K, V> map, K key, V value) {
    if (map.isEmpty() || (map.size() == 1 && map.containsKey(key))) {
      return ImmutableMap.of(key, value);
    }
    return ImmutableMap.<K, V>builderWithExpectedSize(map.size() + 1)
        .putAll(map)
        .put(key, value)
        .buildKeepingLast();
  }

  private static <V> ImmutableMap<EffectId, V> keep(
      ImmutableMap<EffectId, V> map, Predicate<EffectId> awaited) {
    if (map.isEmpty()) {
      return map;
    }
    ImmutableMap.Builder<EffectId, V> kept = ImmutableMap.builder();
    for (Map.Entry<EffectId, V> entry : map.entrySet()) {
      if (awaited.test(entry.getKey())) {
        kept.put(entry);
      }
    }
    return kept.buildOrThrow();
  }

  private static <T> ImmutableList<T> unanswered(
      ImmutableList<T> list, Function<T, Long> call, ImmutableSet<Long> answered) {
    return answered.isEmpty()
        ? list
        : list.stream()
            .filter(waiting -> !answered.contains(call.apply(waiting)))
            .collect(ImmutableList.toImmutableList());
  }

  private static <T> ImmutableList<T> append(ImmutableList<T> list, T value) {
    return ImmutableList.<T>builder().addAll(list).add(value).build();
  }

  private ObservationsBuilder withOutcome(EffectId effect, Observation outcome) {
    return with().outcomes(put(outcomes, effect, outcome));
  }
}

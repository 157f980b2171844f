package io.understudy.node.sim;

import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableList;
import io.understudy.node.core.login.HeldSecret;
import io.understudy.node.core.login.HeldSecrets;
import io.understudy.node.core.login.LoginAttempt;
import io.understudy.node.core.login.LoginLedger;
import io.understudy.node.core.login.SecretFingerprint;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.NodeId;
import io.understudy.node.core.ports.Observation;
import io.understudy.node.core.records.GuardedWrite;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * In some runs the password of the first gateway is changed at IBKR, and an operator stores it on
 * one machine after the other, sometimes with a typing error first. Judges what nodes do with it.
 */
final class Passwords {
  private static final double CHANGING = 1.0 / 8;
  private static final String SERIES = "password/key";
  private static final int CHANGES = 3;
  private static final long CHECK_AGAIN = 40 * World.SECOND;

  private final World world;
  private final Cluster cluster;
  private final Chance chance;
  private final Map<NodeId, SecretFingerprint> stored = new HashMap<>();
  private final Map<String, Instant> firstStored = new HashMap<>();
  private final Map<NodeId, Told> told = new HashMap<>();
  private final Map<NodeId, SecretFingerprint> submitted = new HashMap<>();
  private int version;

  /** The ledger's time of the last success goes back when the next one is on a slower clock. */
  private Instant latestSuccess = Instant.MIN;

  private record Told(Daemon daemon, SecretFingerprint fingerprint) {}

  Passwords(World world, Cluster cluster) {
    this.world = world;
    this.cluster = cluster;
    chance = world.chance("passwords", 0);
  }

  void begin() {
    if (!chance.of(CHANGING)) {
      return;
    }
    cluster.hosts().forEach(machine -> store(machine, right()));
    for (int i = 0; i < CHANGES; i++) {
      world.after(chance.millis(5_000, 400_000), this::change);
    }
    world.after(CHECK_AGAIN, this::followStatus);
  }

  /** Whether a change may still come, which happens only in runs with few minutes of faults. */
  boolean mayChange() {
    return !stored.isEmpty() && world.now() < 520 * World.SECOND;
  }

  private String right() {
    return "password " + version;
  }

  private boolean concerns(GatewayId gateway) {
    return !stored.isEmpty() && gateway.equals(cluster.cells().getFirst().gateway());
  }

  private void change() {
    version++;
    for (Machine machine : cluster.hosts()) {
      long delay = chance.millis(0, 120_000);
      if (chance.of(0.3)) {
        world.after(delay / 2, () -> store(machine, "mistyped " + world.now()));
      }
      world.after(delay, () -> store(machine, right()));
    }
  }

  /** The operator does what the status of a node asks for. */
  private void followStatus() {
    GatewayId gateway = cluster.cells().getFirst().gateway();
    for (Machine machine : cluster.hosts()) {
      if (machine
          .daemon()
          .filter(daemon -> daemon.cell(gateway).reason().code().equals("SecretOutdated"))
          .isPresent()) {
        store(machine, right());
      }
    }
    world.after(CHECK_AGAIN, this::followStatus);
  }

  private void store(Machine machine, String value) {
    world.note(() -> machine.id() + " gets '" + value + "'");
    firstStored.putIfAbsent(value, world.wall());
    stored.put(machine.id(), new SecretFingerprint(SERIES, value, world.wall(), false));
  }

  /** The daemon reads its files. */
  void read(Daemon daemon, GatewayId gateway) {
    if (!concerns(gateway)) {
      return;
    }
    Told now = new Told(daemon, Objects.requireNonNull(stored.get(daemon.id())));
    if (!now.equals(told.put(daemon.id(), now))) {
      HeldSecret password =
          new HeldSecret(
              HeldSecret.Kind.PASSWORD,
              Optional.of(now.fingerprint().storedAt()),
              Optional.of(now.fingerprint()),
              false,
              "store it");
      daemon.observe(
          new Observation.SecretsRead(gateway, new HeldSecrets(ImmutableList.of(password))));
    }
  }

  /** Whether the password that the node submits is the right one. */
  boolean submits(NodeId node, GatewayId gateway) {
    if (!concerns(gateway)) {
      return true;
    }
    submitted.put(node, held(node));
    return held(node).fingerprint().equals(right());
  }

  private SecretFingerprint held(NodeId node) {
    return Objects.requireNonNull(told.get(node)).fingerprint();
  }

  // ---- the judge

  /** Whether the write changes nothing but fingerprints, which any node may do. */
  static boolean onlyMarks(LoginLedger old, LoginLedger next) {
    LoginLedger marked = old;
    for (SecretFingerprint fingerprint : next.secrets()) {
      marked = marked.withSecret(fingerprint);
    }
    return !old.secrets().equals(next.secrets())
        && next.lastStep().map(marked::withStep).orElse(marked).equals(next);
  }

  void written(NodeId node, GuardedWrite write, LoginLedger old, LoginLedger next) {
    if (!concerns(write.gateway())) {
      return;
    }
    latestSuccess = Comparators.max(latestSuccess, next.lastSuccess().orElse(Instant.MIN));
    if (!told.containsKey(node)) {
      return;
    }
    SecretFingerprint own = held(node);
    Instant success = old.lastSuccess().orElse(Instant.MIN);
    for (LoginAttempt attempt : next.attempts()) {
      boolean newerIsKnown =
          old.secret(SERIES)
              .filter(known -> !known.fingerprint().equals(own.fingerprint()))
              .map(SecretFingerprint::storedAt)
              .filter(at -> at.isAfter(own.storedAt()) && at.isAfter(success))
              .filter(at -> at.isBefore(attempt.at()))
              .isPresent();
      if (newerIsKnown && old.attempt(attempt.id()).isEmpty()) {
        throw new PromiseBroken(
            Promise.LOGIN_BUDGET, node + " writes a permit although a newer password is on record");
      }
    }
    boolean refused =
        write
            .history()
            .filter(line -> line.sentence().startsWith("CREDENTIALS_REFUSED"))
            .isPresent();
    boolean neverWorked =
        own.equals(submitted.get(node))
            && Objects.requireNonNull(firstStored.get(own.fingerprint())).isAfter(latestSuccess);
    if (refused && neverWorked && next.lockedUntil().isEmpty()) {
      throw new PromiseBroken(
          Promise.LOGIN_BUDGET, node + " leaves a refused password that never worked to be tried");
    }
  }
}

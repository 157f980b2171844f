package io.understudy.node.driver.zookeeper;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.hash.Hashing;
import com.google.protobuf.InvalidProtocolBufferException;
import io.understudy.node.core.leadership.Directives;
import io.understudy.node.core.leadership.Prohibition;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.records.GuardedWrite.RecordName;
import io.understudy.node.spi.ChoiceStore;
import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.Secret;
import io.understudy.node.spi.SecretSource;
import io.understudy.node.wire.StoredRecords;
import io.understudy.v1.StoredChoices;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The choices of a gateway's trading programs in ZooKeeper. The record names the user and the
 * newest logout under which it was written, so a logout needs no write to end it, whichever node or
 * version carries it out.
 */
final class ChoiceRecord implements ChoiceStore {
  private static final Logger LOG = LoggerFactory.getLogger(ChoiceRecord.class);
  private static final String READ = "read the choices of trading programs";
  private static final String WRITE = "write the choices of trading programs";
  private static final int ANY_VERSION = -1;

  /** Enough to notice another user name, and so few that many names share them. */
  private static final int USER_DIGITS = 6;

  /** The session of the moment. */
  interface Link {
    CoordinationSession session() throws DriverException;
  }

  /** What the last reading found, and so what a write stands under. */
  private record Basis(int claimVersion, String user, String logout) {}

  private final GatewayId gateway;
  private final ClusterPaths paths;
  private final Link link;
  private final Duration callTimeout;
  private final SecretSource username;
  private volatile Optional<Basis> basis = Optional.empty();

  ChoiceRecord(
      GatewayId gateway,
      ClusterPaths paths,
      Link link,
      Duration callTimeout,
      SecretSource username) {
    this.gateway = gateway;
    this.paths = paths;
    this.link = link;
    this.callTimeout = callTimeout;
    this.username = username;
  }

  @Override
  public Choices read() throws DriverException {
    Deadline deadline = Deadline.in(callTimeout);
    CoordinationSession session = link.session();
    // The node's claim went through this session, so no sync is needed to see what came before.
    var claim = session.value(paths.record(gateway, RecordName.CLAIM));
    var directives = session.value(paths.record(gateway, RecordName.DIRECTIVES));
    Optional<StoredValue> value =
        session.awaitOrFail(session.value(paths.choices(gateway)), deadline, READ);
    Basis now =
        new Basis(
            present(session.awaitOrFail(claim, deadline, READ)).version(),
            user(),
            newestLogout(
                present(session.awaitOrFail(directives, deadline, READ))
                    .decode(StoredRecords::decodeDirectives)));
    basis = Optional.of(now);
    return value.isEmpty() ? Choices.NONE : inForce(value.get().decode(this::parsed), now);
  }

  private Choices inForce(StoredChoices stored, Basis now) throws DriverException {
    Choices choices =
        new Choices(
            ImmutableSet.copyOf(stored.getQuestionsList()),
            stored.getAccount(),
            stored.getDynamicAccount());
    // The directives keep a limited number of requests.
    boolean loggedOut = !now.logout().isEmpty() && !now.logout().equals(stored.getLogout());
    if (choices.equals(Choices.NONE) || (!loggedOut && now.user().equals(stored.getUser()))) {
      return choices;
    }
    write(Choices.NONE);
    LOG.info(
        "Forgot the choices of trading programs gateway={} questions={} reason=\"{}\"",
        gateway,
        choices.questions(),
        loggedOut ? "an operator has logged out" : "the user name has changed");
    return Choices.NONE;
  }

  @Override
  public void write(Choices choices) throws DriverException {
    Basis read =
        basis.orElseThrow(() -> DriverException.transientError("The choices were never read"));
    byte[] bytes =
        StoredChoices.newBuilder()
            .addAllQuestions(choices.questions())
            .setAccount(choices.account())
            .setDynamicAccount(choices.dynamicAccount())
            .setUser(read.user())
            .setLogout(read.logout())
            .build()
            .toByteArray();
    Deadline deadline = Deadline.in(callTimeout);
    CoordinationSession session = link.session();
    String path = paths.choices(gateway);
    Op write =
        session.awaitOrFail(session.stat(path), deadline, WRITE).isPresent()
            ? Op.setData(path, bytes, ANY_VERSION)
            : session.createInTransaction(path, bytes, CreateMode.PERSISTENT);
    Op stillLeads = Op.check(paths.record(gateway, RecordName.CLAIM), read.claimVersion());
    session.awaitOrFail(session.transaction(ImmutableList.of(stillLeads, write)), deadline, WRITE);
  }

  private StoredChoices parsed(byte[] bytes) {
    try {
      return StoredChoices.parseFrom(bytes);
    } catch (InvalidProtocolBufferException _) {
      LOG.warn("Ignored a damaged record gateway={} path={}", gateway, paths.choices(gateway));
      return StoredChoices.getDefaultInstance();
    }
  }

  private String user() throws DriverException {
    try (Secret name = username.read()) {
      return Hashing.sha256()
          .hashString(name.reveal().toLowerCase(Locale.ROOT), UTF_8)
          .toString()
          .substring(0, USER_DIGITS);
    }
  }

  private static String newestLogout(Directives directives) {
    return directives.completed().reverse().stream()
        .filter(request -> request.command().equals(Prohibition.Kind.LOGOUT.command()))
        .map(Directives.CompletedRequest::requestId)
        .findFirst()
        .orElse("");
  }

  private static StoredValue present(Optional<StoredValue> value) throws DriverException {
    return value.orElseThrow(
        () -> DriverException.transientError("A record of the gateway is missing in ZooKeeper"));
  }
}

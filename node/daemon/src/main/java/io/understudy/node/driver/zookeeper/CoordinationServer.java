package io.understudy.node.driver.zookeeper;

import com.google.common.util.concurrent.Uninterruptibles;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import javax.security.sasl.SaslException;
import org.apache.zookeeper.server.ExitCode;
import org.apache.zookeeper.server.admin.AdminServer.AdminServerException;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog.DatadirException;
import org.apache.zookeeper.server.quorum.QuorumPeer;
import org.apache.zookeeper.server.quorum.QuorumPeerConfig.ConfigException;
import org.apache.zookeeper.server.quorum.QuorumPeerMain;
import org.apache.zookeeper.util.ServiceUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * ZooKeeper's server, which elects a leader as soon as dead lines are back.
 *
 * <p>By itself it sends its votes through the connections that it had before, and TCP doubles the
 * pause before each repetition. After lines were dead for 9 s, the votes arrive at 15 s, and the
 * leading node has fenced itself. So an election that lasts closes these connections, and tries new
 * ones at a steady pace.
 */
public final class CoordinationServer extends QuorumPeerMain {
  private static final Logger LOG = LoggerFactory.getLogger(CoordinationServer.class);

  /** Servers that reach each other have voted by then. */
  private static final Duration ELECTION_MAX = Duration.ofSeconds(2);

  private static final Duration TRY_EVERY = Duration.ofMillis(500);

  /** No lease lasts longer. Then ZooKeeper's own, rarer tries go on, which fill no log. */
  private static final int TRIES_MAX = 120;

  private CoordinationServer() {}

  /** The argument is a {@code zoo.cfg}. The exit status is that of ZooKeeper's own program. */
  public static void main(String[] arguments) {
    ExitCode status = ExitCode.EXECUTION_FINISHED;
    try {
      new CoordinationServer().initializeAndRun(arguments);
    } catch (ConfigException | IOException | AdminServerException | RuntimeException e) {
      LOG.error("Could not run the server", e);
      status = statusAfter(e);
    }
    ServiceUtils.requestSystemExit(status.getValue());
  }

  private static ExitCode statusAfter(Exception failure) {
    if (failure instanceof ConfigException || failure instanceof IllegalArgumentException) {
      return ExitCode.INVALID_INVOCATION;
    }
    return failure instanceof DatadirException
        ? ExitCode.UNABLE_TO_ACCESS_DATADIR
        : ExitCode.UNEXPECTED_ERROR;
  }

  @Override
  protected QuorumPeer getQuorumPeer() throws SaslException {
    return new Peer();
  }

  private static final class Peer extends QuorumPeer {
    private final AtomicLong changes = new AtomicLong();

    Peer() throws SaslException {}

    @Override
    public synchronized void setPeerState(ServerState state) {
      super.setPeerState(state);
      long change = changes.incrementAndGet();
      if (state == ServerState.LOOKING) {
        var _ = Thread.ofPlatform().daemon().name("election").start(() -> watchElection(change));
      }
    }

    /** Closes them only once, so that a slow server is not kept from finishing the election. */
    private void watchElection(long change) {
      Uninterruptibles.sleepUninterruptibly(ELECTION_MAX);
      if (changes.get() != change) {
        return;
      }
      LOG.warn("Closed the connections for votes, because the election has not ended");
      getQuorumCnxManager().softHalt();
      for (int tries = 0; tries < TRIES_MAX && changes.get() == change; tries++) {
        getQuorumCnxManager().connectAll();
        Uninterruptibles.sleepUninterruptibly(TRY_EVERY);
      }
    }
  }
}

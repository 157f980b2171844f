package io.understudy.lab.cluster;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.understudy.lab.process.Host;
import java.time.Duration;
import java.util.Collections;
import java.util.Locale;
import java.util.Optional;

/**
 * What kind of cluster to start.
 *
 * @param nodes the machines of the two nodes; a node has its machine's name
 * @param sessionTimeout T; when empty, that of an installed cluster
 * @param timing of the ZooKeeper servers; when empty, that of the bundles
 * @param ensembleLeader the machine whose ZooKeeper server has to lead the ensemble at the
 *     beginning; when empty, chance decides, and the witness has the best one
 * @param reach which ZooKeeper servers a daemon knows
 * @param drivers of the gateways that each node runs, each with a username of its own; the first is
 *     the one that the stories are about
 * @param daemonOptions further options of the JVM of a node's daemon, by node
 */
public record LabSettings(
    ImmutableList<Host> nodes,
    Host witness,
    Host broker,
    SecondFactor secondFactor,
    Optional<Duration> sessionTimeout,
    Optional<ZooKeeperEnsemble.Timing> timing,
    Optional<String> ensembleLeader,
    Reach reach,
    Start start,
    ImmutableList<Driver> drivers,
    DrillMeans drillMeans,
    Watchdog watchdog,
    Shortcuts shortcuts,
    Books books,
    Windows windows,
    Desktop desktop,
    Account account,
    OnHalt onHalt,
    Owner owner,
    ImmutableMap<String, ImmutableList<String>> daemonOptions) {
  private static final ImmutableList<Driver> ONE_PORTAL = ImmutableList.of(Driver.CLIENT_PORTAL);

  public LabSettings {
    // Which second factor the user's own tool answers is no concern of a node.
    secondFactor = drivers.contains(Driver.EXTERNAL) ? SecondFactor.NONE : secondFactor;
    checkArgument(
        Collections.frequency(drivers, Driver.IB_GATEWAY) <= 1,
        "a node of the lab has one installation of IB Gateway, for one gateway");
    checkArgument(
        owner == Owner.ABSENT || drivers.equals(ImmutableList.of(Driver.EXTERNAL)),
        "an owner who decides has one gateway, with the driver external");
  }

  /** How the brokerage login is confirmed; only a one-time code waits for its time step. */
  public enum SecondFactor {
    TOTP,
    /** The nodes expect a push. The broker sends none until a story changes its user. */
    PUSH,
    NONE
  }

  /** Which ZooKeeper servers a daemon knows. */
  public enum Reach {
    ALL_SERVERS,
    /** Only the one on its own machine. */
    LOCAL_SERVER
  }

  /** By what means the daemons can be harmed in a drill. */
  public enum DrillMeans {
    /** Their own. */
    OWN,
    /** Also a supervisor that restarts them. */
    SUPERVISOR,
    /** Also a socket each, behind which its tunnel is cut, and a supervisor that restarts it. */
    ALL
  }

  /** Whether a daemon that gives no sign of life is killed. */
  public enum Watchdog {
    NONE,
    /** After the {@code WatchdogSec} of its bundle. */
    AS_INSTALLED
  }

  /** Whether the gateways save time and memory with the settings in {@link Overrides}. */
  public enum Shortcuts {
    NONE,
    ALL
  }

  /** Where the nodes read the expected positions. */
  public enum Books {
    /** In one file, as on a shared disk. */
    SHARED,
    /** Each in a file of its own. At first, only that of the first node is current. */
    ON_EACH_NODE,
    /** The same, and compared every 30 s. */
    COMPARED_OFTEN,
    /** On each node, as the table of docs/first-day.md, which names no execution. */
    FIRST_DAY
  }

  /** Whether the gateways know IBKR's maintenance windows. */
  public enum Windows {
    /** So that the hour at which a lab runs cannot change its result. */
    NONE,
    /**
     * Those of an installed cluster without the weekly one, in which a failed login costs hours.
     */
    NIGHTLY,
    /** A weekly one, which is open for the first minutes of the run. */
    WEEKLY_NOW
  }

  /** How the stand-in of IB Gateway behaves. */
  public enum Desktop {
    QUICK,
    /** It restarts slowly and loses a click. Its order precautions are declared as bypassed. */
    DEMANDING,
    /** It restarts at the time that its settings name. */
    PUNCTUAL
  }

  /** What the user has at the broker. */
  public enum Account {
    LIVE,
    /** Two paper accounts. */
    PAPER
  }

  /** The gateways' key {@code on-halt}. */
  public enum OnHalt {
    SHUT,
    /** Left to {@code cluster init}, because released versions refuse the key. */
    REFUSE_ORDERS;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  /** What the cluster's owner does at a takeover. */
  public enum Owner {
    ABSENT,
    /**
     * Decides on it, and taps for its login. The gateway has the driver external, {@code takeover:
     * manual} and a {@link DeclaredEngine}.
     */
    DECIDES
  }

  /** How the nodes are started. */
  public enum Start {
    AT_ONCE,
    /** The second only when the first one serves, so that the first one leads. */
    FIRST_LEADS
  }

  /** The same with this T; when empty, with that of an installed cluster. */
  public LabSettings withSessionTimeout(Optional<Duration> timeout) {
    return with(nodes, timeout);
  }

  /** The same with nodes of these names on this machine. {@link #daemonOptions} keeps its keys. */
  public LabSettings withLoopbackNodes(String first, String second) {
    return with(ImmutableList.of(Host.loopback(first), Host.loopback(second)), sessionTimeout);
  }

  private LabSettings with(ImmutableList<Host> hosts, Optional<Duration> timeout) {
    return new LabSettings(
        hosts,
        witness,
        broker,
        secondFactor,
        timeout,
        timing,
        ensembleLeader,
        reach,
        start,
        drivers,
        drillMeans,
        watchdog,
        shortcuts,
        books,
        windows,
        desktop,
        account,
        onHalt,
        owner,
        daemonOptions);
  }

  /** How many gateways each node runs. */
  public int gateways() {
    return drivers.size();
  }

  public boolean speaksTws() {
    return drivers.stream().anyMatch(Driver::speaksTws);
  }

  /**
   * Everything on this machine, with the nodes {@code a} and {@code b}, and with the settings of an
   * installed cluster.
   */
  public static LabSettings asInstalled(Driver driver) {
    return loopback(
        SecondFactor.TOTP,
        Start.AT_ONCE,
        ImmutableList.of(driver),
        ImmutableList.of(),
        Optional.empty(),
        Shortcuts.NONE);
  }

  /** The same for {@code ops/paper-check}. A paper login is reported to need no second factor. */
  public static LabSettings onPaper(Driver driver) {
    LabSettings usual = asInstalled(driver);
    return new LabSettings(
        usual.nodes,
        usual.witness,
        usual.broker,
        SecondFactor.NONE,
        usual.sessionTimeout,
        usual.timing,
        usual.ensembleLeader,
        usual.reach,
        usual.start,
        usual.drivers,
        DrillMeans.SUPERVISOR,
        usual.watchdog,
        usual.shortcuts,
        usual.books,
        usual.windows,
        Desktop.PUNCTUAL,
        Account.PAPER,
        usual.onHalt,
        usual.owner,
        usual.daemonOptions);
  }

  /** The same with the Client Portal Gateway, and with shortcuts. */
  public static LabSettings loopback(SecondFactor secondFactor) {
    return loopback(
        secondFactor,
        Start.AT_ONCE,
        ONE_PORTAL,
        ImmutableList.of(),
        Optional.empty(),
        Shortcuts.ALL);
  }

  /** The same, of which node {@code a} leads at first. */
  public static LabSettings firstLeads(SecondFactor secondFactor) {
    return loopback(
        secondFactor,
        Start.FIRST_LEADS,
        ONE_PORTAL,
        ImmutableList.of(),
        Optional.empty(),
        Shortcuts.ALL);
  }

  /**
   * The same with so many gateways, all of which node {@code a} leads at first, and with the memory
   * that their daemons need.
   */
  public static LabSettings loopback(int gateways) {
    return loopback(
        SecondFactor.TOTP,
        Start.FIRST_LEADS,
        ImmutableList.copyOf(Collections.nCopies(gateways, Driver.CLIENT_PORTAL)),
        ImmutableList.of("-Xmx" + (64 + 8 * gateways) + "m"),
        Optional.empty(),
        Shortcuts.ALL);
  }

  /** The same with a gateway for each of these drivers, and without a second factor. */
  static LabSettings together(ImmutableList<Driver> drivers) {
    return loopback(
        SecondFactor.NONE,
        Start.FIRST_LEADS,
        drivers,
        ImmutableList.of("-Xmx128m"),
        Optional.empty(),
        Shortcuts.ALL);
  }

  private static LabSettings loopback(
      SecondFactor secondFactor,
      Start start,
      ImmutableList<Driver> drivers,
      ImmutableList<String> daemonOptions,
      Optional<Duration> sessionTimeout,
      Shortcuts shortcuts) {
    return new LabSettings(
        ImmutableList.of(Host.loopback("a"), Host.loopback("b")),
        Host.loopback("witness"),
        Host.loopback("broker"),
        secondFactor,
        sessionTimeout,
        Optional.empty(),
        Optional.empty(),
        Reach.ALL_SERVERS,
        start,
        drivers,
        DrillMeans.OWN,
        Watchdog.NONE,
        shortcuts,
        Books.SHARED,
        Windows.NONE,
        Desktop.QUICK,
        Account.LIVE,
        OnHalt.REFUSE_ORDERS,
        Owner.ABSENT,
        ImmutableMap.of("a", daemonOptions, "b", daemonOptions));
  }
}

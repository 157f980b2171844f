package io.understudy.lab.week;

import static io.understudy.lab.week.Blow.Kind.ASSIGNMENT;
import static io.understudy.lab.week.Blow.Kind.COMPETING_SESSION;
import static io.understudy.lab.week.Blow.Kind.CURRENCY_CONVERSION;
import static io.understudy.lab.week.Blow.Kind.CUT_FROM_IBKR;
import static io.understudy.lab.week.Blow.Kind.CUT_LINE;
import static io.understudy.lab.week.Blow.Kind.EXPIRY;
import static io.understudy.lab.week.Blow.Kind.FREEZE;
import static io.understudy.lab.week.Blow.Kind.HALT;
import static io.understudy.lab.week.Blow.Kind.KILL;
import static io.understudy.lab.week.Blow.Kind.LOST_HOST;
import static io.understudy.lab.week.Blow.Kind.NO_LISTS;
import static io.understudy.lab.week.Blow.Kind.NO_NEW_CONNECTIONS;
import static io.understudy.lab.week.Blow.Kind.ODD_LOGIN_PAGE;
import static io.understudy.lab.week.Blow.Kind.OUTAGE;
import static io.understudy.lab.week.Blow.Kind.PLANTED_LOTS;
import static io.understudy.lab.week.Blow.Kind.SPLIT;
import static io.understudy.lab.week.Blow.Kind.UNADOPTED_LOTS;
import static io.understudy.lab.week.Blow.Kind.UNADOPTED_SHARES;
import static io.understudy.lab.week.Blow.Kind.UNSEEN_OUTAGE;
import static io.understudy.lab.week.Blow.Victim.ALL;
import static io.understudy.lab.week.Blow.Victim.LEADER;
import static io.understudy.lab.week.Blow.Victim.STANDBY;
import static io.understudy.lab.week.Blow.Victim.WITNESS;

import com.google.common.collect.ImmutableList;
import io.understudy.lab.cluster.Driver;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;

/**
 * The blows of a storm, which follow from its seed, its length and its driver.
 *
 * <p>It begins with a halt. Then come <em>squalls</em>: a fault that stops the trading, and others
 * that hit the recovery. Each has a cost, the time that a cluster which keeps its rules needs for
 * it. The next squall comes 30 s after that, so that the programs can show that they trade. Between
 * them fall halts, and faults of the standby and the witness. The last squall is never mended.
 * Positions change at any time.
 */
record StormPlan(int seed, Duration length, ImmutableList<Blow> blows) {
  static StormPlan of(int seed, Duration length, Driver driver) {
    return new StormPlan(seed, length, new Draft(seed, (int) length.toSeconds(), driver).blows());
  }

  private enum Pattern {
    TAKEOVER_ALONE,
    TAKEOVER_HIT,
    LEADER_WITHOUT_LISTS,
    LEADER_CUT_FROM_IBKR,
    COMPETITION,
    LAME_SUCCESSOR
  }

  /**
   * @param blows counted from its beginning
   * @param seconds until the next one
   */
  private record Squall(ImmutableList<Blow> blows, int seconds) {}

  /** Deals each card once before any comes again. */
  private static final class Deck<T> {
    private final Random random;
    private final List<T> cards;
    private final Deque<T> left = new ArrayDeque<>();

    Deck(Random random, List<T> cards) {
      this.random = random;
      this.cards = new ArrayList<>(cards);
    }

    T next() {
      if (left.isEmpty()) {
        Collections.shuffle(cards, random);
        left.addAll(cards);
      }
      return left.remove();
    }
  }

  /** All times are in seconds. */
  private static final class Draft {
    private static final int TAKEOVER = 20;

    /** A takeover needs so much more where the leader's session has to expire. */
    private static final int EXPIRY_WAIT = 25;

    private static final int CALM = 30;
    private static final int FIRST_LOGIN_PAUSE = 90;
    private static final int SECOND_LOGIN_PAUSE = 270;

    /** The probe may miss a shorter outage of either kind. */
    private static final int SURELY_SEEN = 35;

    /** The user's tool still logs in if its login page is odd for so long. */
    private static final int TOOL_WAITS = 30;

    /** A host that is back needs this long to vote again. */
    private static final int RETURN = 15;

    /** So long a storm has one outage of each kind. */
    private static final int ROUND = 600;

    private final Random random;
    private final int length;

    /** A second failed start of the user's own tool costs 45 minutes, so the plan avoids it. */
    private final boolean byTool;

    /** Whether the last fault is a gateway that takes no new connection. */
    private final boolean endsClosed;

    private final List<Blow> blows = new ArrayList<>();
    private final Deck<Pattern> patterns;
    private final Deck<Blow.Kind> takeovers;
    private final Deck<Blow.Kind> outages;
    private final Deck<Blow.Kind> lamings;

    Draft(int seed, int length, Driver driver) {
      this.byTool = driver == Driver.EXTERNAL;
      this.endsClosed = driver.speaksTws() && seed % 4 == 0;
      // The first numbers of Random hardly differ between neighbouring seeds.
      this.random = new Random(new SplittableRandom(seed).nextLong());
      this.length = length;
      patterns = new Deck<>(random, List.of(Pattern.values()));
      takeovers = new Deck<>(random, List.of(KILL, FREEZE, LOST_HOST, CUT_LINE));
      outages = new Deck<>(random, List.of(OUTAGE, UNSEEN_OUTAGE));
      lamings = new Deck<>(random, List.of(NO_LISTS, ODD_LOGIN_PAGE));
    }

    ImmutableList<Blow> blows() {
      Blow.Kind last =
          endsClosed
              ? NO_NEW_CONNECTIONS
              : pick(LOST_HOST, CUT_LINE, CUT_FROM_IBKR, NO_LISTS, ODD_LOGIN_PAGE);
      boolean goesOn = length >= 240 && (last.takesVote() || last == CUT_FROM_IBKR);
      int lastAt = length - (goesOn ? between(55, 70) : between(5, 15));
      int at = between(25, 35);
      List<Squall> squalls = squalls(lastAt - at);
      int spare = lastAt - at - squalls.stream().mapToInt(Squall::seconds).sum();
      blows.add(timed(between(3, 8), HALT, ALL, between(8, 12)));
      for (Squall squall : squalls) {
        for (Blow blow : squall.blows()) {
          blows.add(new Blow(blow.at().plusSeconds(at), blow.kind(), blow.victim(), blow.lasts()));
        }
        at += squall.seconds() + spare / squalls.size();
      }
      neverMended(last, lastAt);
      if (goesOn) {
        blows.add(timed(length - 1, KILL, LEADER, 0));
      }
      fillCalms();
      changePositions(lastAt);
      return ImmutableList.sortedCopyOf(Comparator.comparing(Blow::at), blows);
    }

    /** As many as fit into that time. */
    private List<Squall> squalls(int time) {
      List<Squall> chosen = new ArrayList<>();
      int left = time;
      int outageCount = 2 * length / ROUND;
      for (int i = 0; i < outageCount + Pattern.values().length * (1 + length / ROUND); i++) {
        Squall squall = i < outageCount ? outage(left) : squall(patterns.next());
        if (squall.seconds() <= left) {
          chosen.add(squall);
          left -= squall.seconds();
        }
      }
      while (left >= TAKEOVER + CALM) {
        Squall squall = squall(Pattern.TAKEOVER_ALONE);
        if (squall.seconds() <= left) {
          chosen.add(squall);
          left -= squall.seconds();
        }
      }
      Collections.shuffle(chosen, random);
      return chosen;
    }

    /**
     * It begins in a takeover, or one begins in it. If it is unseen, the first login fails, and the
     * pause after that runs from the login's beginning.
     */
    private Squall outage(int timeLeft) {
      Blow.Kind kind = outages.next();
      if (kind == UNSEEN_OUTAGE && !byTool && random.nextBoolean()) {
        Squall squall = longOutage();
        if (squall.seconds() <= timeLeft) {
          return squall;
        }
      }
      int lasts = between(10, 75);
      int begins = between(0, 8);
      int struck = random.nextBoolean() ? 0 : begins + between(1, lasts / 2);
      boolean seen = kind == OUTAGE && lasts >= SURELY_SEEN && !byTool;
      int login = seen ? begins + lasts : Math.max(begins, struck) + FIRST_LOGIN_PAUSE;
      return costing(login + TAKEOVER, timed(begins, kind, ALL, lasts), takeover(struck));
    }

    /** The second login fails too. */
    private Squall longOutage() {
      return costing(
          FIRST_LOGIN_PAUSE + SECOND_LOGIN_PAUSE + TAKEOVER,
          timed(0, UNSEEN_OUTAGE, ALL, FIRST_LOGIN_PAUSE + between(45, 70)),
          timed(1, KILL, LEADER, 0));
    }

    private Squall squall(Pattern pattern) {
      int lasts = between(20, 45);
      return switch (pattern) {
        case TAKEOVER_ALONE -> costing(TAKEOVER, takeover(0));
        case LEADER_WITHOUT_LISTS -> costing(lasts, timed(0, NO_LISTS, LEADER, lasts));
        case TAKEOVER_HIT -> takeoverHit(between(3, 12));
        case LEADER_CUT_FROM_IBKR ->
            costing(lasts + TAKEOVER, timed(0, CUT_FROM_IBKR, LEADER, lasts + between(0, 20)));
        case COMPETITION ->
            costing(lasts + TAKEOVER, timed(0, COMPETING_SESSION, ALL, lasts - between(5, 10)));
        case LAME_SUCCESSOR ->
            costing(
                lasts + TAKEOVER,
                timed(0, lamings.next(), STANDBY, byTool ? Math.min(lasts, TOOL_WAITS) : lasts),
                takeover(2));
      };
    }

    private Squall takeoverHit(int soon) {
      int later = between(8, 20);
      Blow first = takeover(0);
      return switch (random.nextInt(3)) {
        case 0 ->
            costing(
                soon + later + TAKEOVER,
                first,
                timed(soon, KILL, LEADER, 0),
                timed(soon + later, KILL, LEADER, 0));
        case 1 ->
            costing(
                soon + later + TAKEOVER,
                first,
                timed(soon, pick(LOST_HOST, CUT_LINE), WITNESS, later));
        default -> costing(later + TAKEOVER, first, timed(soon, HALT, ALL, later));
      };
    }

    /** A silence may be one that the leader rides out, or outlast its lease, or its session. */
    private Blow takeover(int at) {
      Blow.Kind kind = takeovers.next();
      return timed(at, kind, LEADER, kind == KILL ? 0 : between(kind == FREEZE ? 3 : 10, 55));
    }

    /** Some faults show only when their node takes over, or when programs must reconnect. */
    private void neverMended(Blow.Kind kind, int at) {
      boolean waits = kind == NO_LISTS || kind == ODD_LOGIN_PAGE;
      blows.add(new Blow(Duration.ofSeconds(at), kind, waits ? STANDBY : LEADER, Optional.empty()));
      if (waits) {
        blows.add(timed(at + 2, KILL, LEADER, 0));
      } else if (kind == NO_NEW_CONNECTIONS) {
        blows.add(timed(at + 2, HALT, ALL, 2));
      }
    }

    /** One difference comes early, for a periodic comparison, and one just before a login. */
    private void changePositions(int lastAt) {
      for (Blow.Kind kind : List.of(EXPIRY, ASSIGNMENT, SPLIT, CURRENCY_CONVERSION, PLANTED_LOTS)) {
        blows.add(timed(between(1, lastAt - 20), kind, ALL, 0));
      }
      blows.add(timed(between(20, Math.max(20, lastAt / 2)), UNADOPTED_LOTS, ALL, 0));
      blows.add(timed(lastAt - between(8, 15), UNADOPTED_SHARES, ALL, 0));
    }

    /** Leaves no minute without a new blow. */
    private void fillCalms() {
      List<Integer> times =
          blows.stream().map(blow -> (int) blow.at().toSeconds()).sorted().toList();
      for (int i = 1; i < times.size(); i++) {
        int next = times.get(i);
        for (int at = times.get(i - 1); next - at > 55; ) {
          at = Math.min(at + between(30, 55), next - 20);
          gust(at, Math.min(between(5, 20), next - at - 10));
        }
      }
    }

    /**
     * It has the kind that is rarest so far. Beside another fault of a host it is a halt, so that
     * the leader keeps its quorum and a successor.
     */
    private void gust(int at, int lasts) {
      boolean alone =
          blows.stream()
              .filter(blow -> blow.kind().silences() || blow.kind().lames())
              .filter(blow -> blow.at().toSeconds() <= at)
              .allMatch(
                  blow -> blow.end().filter(end -> end.toSeconds() + RETURN < at).isPresent());
      List<Blow.Kind> kinds =
          Arrays.asList(KILL, FREEZE, LOST_HOST, CUT_LINE, CUT_FROM_IBKR, NO_LISTS, ODD_LOGIN_PAGE);
      Collections.shuffle(kinds, random);
      Blow.Kind kind = alone ? Collections.min(kinds, Comparator.comparingLong(this::count)) : HALT;
      Blow.Victim host = kind.takesVote() && random.nextBoolean() ? WITNESS : STANDBY;
      blows.add(timed(at, kind, kind == HALT ? ALL : host, kind == KILL ? 0 : lasts));
    }

    private long count(Blow.Kind kind) {
      return blows.stream().filter(blow -> blow.kind() == kind).count();
    }

    private static Squall costing(int cost, Blow... blows) {
      boolean expires =
          Arrays.stream(blows).anyMatch(blow -> blow.victim() == LEADER && blow.kind().silences());
      return new Squall(ImmutableList.copyOf(blows), cost + (expires ? EXPIRY_WAIT : 0) + CALM);
    }

    private static Blow timed(int at, Blow.Kind kind, Blow.Victim victim, int lasts) {
      return new Blow(Duration.ofSeconds(at), kind, victim, Optional.of(Duration.ofSeconds(lasts)));
    }

    private Blow.Kind pick(Blow.Kind... kinds) {
      return kinds[random.nextInt(kinds.length)];
    }

    private int between(int least, int most) {
      return random.nextInt(least, most + 1);
    }
  }
}

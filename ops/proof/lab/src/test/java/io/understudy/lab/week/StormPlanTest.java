package io.understudy.lab.week;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.lab.cluster.Driver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class StormPlanTest {
  private static final Duration TEN_MINUTES = Duration.ofMinutes(10);

  @Test
  void theSeedAloneDecidesTheBlows() {
    assertThat(StormPlan.of(7, TEN_MINUTES, Driver.WEB_API))
        .isEqualTo(StormPlan.of(7, TEN_MINUTES, Driver.WEB_API));
    assertThat(plans(10).map(StormPlan::blows)).doesNotHaveDuplicates();
  }

  @Test
  void noMinuteIsCalm() {
    assertThat(plansOfAnyLength())
        .allSatisfy(plan -> {
          Duration last = Duration.ZERO;
          for (Blow blow : faultsAndHalts(plan).toList()) {
            assertThat(blow.at().minus(last)).isBetween(Duration.ZERO, Duration.ofSeconds(59));
            last = blow.at();
          }
          assertThat(plan.length().minus(last)).isBetween(Duration.ZERO, Duration.ofSeconds(59));
        });
  }

  @Test
  void oneFaultOfOneNodeIsNeverMendedAndNoOtherOutlastsTheStorm() {
    assertThat(plansOfAnyLength())
        .allSatisfy(plan -> {
          assertThat(plan.blows())
              .filteredOn(blow -> blow.lasts().isEmpty())
              .singleElement()
              .extracting(Blow::victim)
              .isIn(Blow.Victim.LEADER, Blow.Victim.STANDBY);
          assertThat(plan.blows().stream().filter(blow -> blow.kind() != Blow.Kind.HALT))
              .allMatch(blow -> blow.end().orElse(blow.at()).compareTo(plan.length()) <= 0);
        });
  }

  @Test
  void tenMinutesHaveMostKinds() {
    assertThat(plans(10))
        .allSatisfy(plan ->
            assertThat(faultsAndHalts(plan).map(Blow::kind).distinct())
                .as("seed %d", plan.seed())
                .hasSizeGreaterThanOrEqualTo(7));
  }

  @Test
  void halfOfTheOutagesAreUnseen() {
    assertThat(plans(10).filter(plan -> !outlastsSecondLogin(plan)))
        .allSatisfy(plan ->
            assertThat(plan.blows().stream().map(Blow::kind).filter(Blow.Kind::isOutage))
                .containsExactlyInAnyOrder(Blow.Kind.OUTAGE, Blow.Kind.UNSEEN_OUTAGE));
  }

  @Test
  void someUnseenOutagesOutlastTheSecondLoginButNotThatOfATool() {
    assertThat(plans(10).filter(StormPlanTest::outlastsSecondLogin).count()).isBetween(100L, 250L);
    assertThat(plans(10, Driver.EXTERNAL)).noneMatch(StormPlanTest::outlastsSecondLogin);
  }

  @Test
  void noListsHitsLeaderAndStandby() {
    assertThat(
            plans(5)
                .flatMap(StormPlanTest::faultsAndHalts)
                .filter(blow -> blow.kind() == Blow.Kind.NO_LISTS)
                .map(Blow::victim))
        .containsOnly(Blow.Victim.LEADER, Blow.Victim.STANDBY);
  }

  @Test
  void onlyIbGatewayTakesNoNewConnectionAndAHaltThenCutsItsPrograms() {
    Predicate<Blow> closes = blow -> blow.kind() == Blow.Kind.NO_NEW_CONNECTIONS;
    assertThat(plans(10, Driver.WEB_API).flatMap(StormPlanTest::faultsAndHalts)).noneMatch(closes);
    assertThat(plans(10).filter(plan -> plan.blows().stream().anyMatch(closes)))
        .isNotEmpty()
        .allSatisfy(plan ->
            assertThat(faultsAndHalts(plan).map(Blow::kind))
                .endsWith(Blow.Kind.NO_NEW_CONNECTIONS, Blow.Kind.HALT));
  }

  @Test
  void thePlanOfCiHasThreeTakeoversOutsideOutagesAndHalts() throws IOException {
    Matcher command =
        Pattern.compile("--storm --driver web-api --seed (\\d+) --minutes 5\n")
            .matcher(Files.readString(Path.of("../../test")));
    assertThat(command.find()).isTrue();
    StormPlan plan =
        StormPlan.of(Integer.parseInt(command.group(1)), Duration.ofMinutes(5), Driver.WEB_API);

    assertThat(plan.blows())
        .filteredOn(blow -> blow.victim() == Blow.Victim.LEADER && hasItsTakeoverAlone(blow, plan))
        .extracting(Blow::kind)
        .containsExactlyInAnyOrder(Blow.Kind.LOST_HOST, Blow.Kind.KILL, Blow.Kind.CUT_LINE);
  }

  private static boolean hasItsTakeoverAlone(Blow blow, StormPlan plan) {
    Duration over = blow.at().plusSeconds(blow.kind().silences() ? 50 : 30);
    return faultsAndHalts(plan)
        .filter(other -> !other.equals(blow) && other.at().compareTo(over) < 0)
        .allMatch(other -> other.end().orElse(plan.length()).compareTo(blow.at()) < 0);
  }

  private static boolean outlastsSecondLogin(StormPlan plan) {
    return plan.blows().stream()
        .anyMatch(blow ->
            blow.kind() == Blow.Kind.UNSEEN_OUTAGE && blow.lasts().orElseThrow().toSeconds() > 120);
  }

  private static Stream<Blow> faultsAndHalts(StormPlan plan) {
    return plan.blows().stream().filter(blow -> !blow.kind().changesPositions());
  }

  private static Stream<StormPlan> plansOfAnyLength() {
    return Stream.of(1, 2, 5, 10, 30).flatMap(StormPlanTest::plans);
  }

  private static Stream<StormPlan> plans(int minutes) {
    return plans(minutes, Driver.IB_GATEWAY);
  }

  private static Stream<StormPlan> plans(int minutes, Driver driver) {
    return IntStream.range(0, 500)
        .mapToObj(seed -> StormPlan.of(seed, Duration.ofMinutes(minutes), driver));
  }
}

package io.understudy.node.driver.ibgateway;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import io.understudy.node.core.gateway.SettingsCheck;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.spi.DriverException;
import io.understudy.settings.gateway.Precaution;
import java.nio.file.Path;
import java.time.LocalTime;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What follows from the values of the configuration dialog, without a window. */
class SettingsReadingTest {
  private static final String LARGE = "bypass-precautions order-precautions";
  private static final DeclaredSettings LARGE_ORDERS =
      new DeclaredSettings(
          Optional.of(ImmutableList.of(Precaution.ORDER_PRECAUTIONS)),
          Optional.of(0),
          Optional.of(false),
          Optional.of(false));

  private final Program program = new Program();

  /** Has the wanted values, but for those that the test gives it. */
  private static final class Program implements SettingsDialog {
    private final Map<String, String> saved = new HashMap<>();
    private Set<String> missing = Set.of();
    private int savesLost;
    private int visits;

    @Override
    public ImmutableMap<Control, String> visit(ImmutableList<Control> controls) {
      visits++;
      boolean saves = savesLost-- <= 0;
      ImmutableMap.Builder<Control, String> found = ImmutableMap.builder();
      for (Control control : controls) {
        String value = saved.getOrDefault(control.name(), control.wanted());
        if (!missing.contains(control.name())) {
          found.put(control, value);
          saved.put(control.name(), saves && control.changes(value) ? control.wanted() : value);
        }
      }
      return found.buildOrThrow();
    }
  }

  private static ImmutableList<Control> controls(
      DeclaredSettings declared, boolean readOnly, Set<String> everDeclared) {
    return declared.controls(5000, readOnly, LocalTime.NOON, everDeclared);
  }

  private SettingsReading set(ImmutableList<Control> controls) throws DriverException {
    return SettingsReading.none(controls).read(program.set(controls));
  }

  private SettingsCheck check(DeclaredSettings declared) throws DriverException {
    return set(controls(declared, false, declared.keys())).check();
  }

  @Test
  void aProgramThatHasItsSettingsIsVisitedOnce() throws DriverException {
    assertThat(check(LARGE_ORDERS)).isEqualTo(SettingsCheck.AGREES);
    assertThat(program.visits).isEqualTo(1);
  }

  @ParameterizedTest
  @CsvSource({"0, 2, ''", "2, 4, ''", "3, 4, " + LARGE + " stays false instead of true"})
  void aValueIsSetThreeTimesAndCountsOnlyWhenItIsReadBack(int lost, int visits, String differences)
      throws DriverException {
    program.saved.put(LARGE, "false");
    program.savesLost = lost;
    assertThat(check(LARGE_ORDERS)).isEqualTo(new SettingsCheck(differences, "", ""));
    assertThat(program.visits).isEqualTo(visits);
  }

  @Test
  void onlyNamedPrecautionsAreLifted() {
    assertThat(controls(LARGE_ORDERS, false, LARGE_ORDERS.keys()))
        .filteredOn(it -> it.caption().startsWith("Bypass") && it.request().contains("true"))
        .extracting(Control::name)
        .containsExactly(LARGE);
  }

  @Test
  void valuesThatWereSetByHandStayAndAreNoFault() throws DriverException {
    program.saved.putAll(Map.of(LARGE, "true", "master-client-id", "0", "api-log", "true"));
    SettingsCheck check = check(DeclaredSettings.USUAL);
    assertThat(program.saved).containsEntry("api-log", "true").containsEntry(LARGE, "true");
    assertThat(check.differences()).isEmpty();
    assertThat(check.remarks())
        .isEqualTo(
            "master-client-id was set to 0 by hand and is not declared; "
                + "api-log was set to true by hand and is not declared; "
                + LARGE
                + " was set to true by hand and is not declared");
  }

  @Test
  void valuesThatWereDeclaredAreUndoneWhenTheirKeysAreRemoved(@TempDir Path directory)
      throws DriverException {
    GatewayFolder folder = new GatewayFolder(directory, new GatewayId("live"));
    assertThat(folder.base().toFile().mkdirs()).isTrue();
    var _ = set(controls(LARGE_ORDERS, false, folder.everDeclared(LARGE_ORDERS.keys())));

    SettingsReading later =
        set(controls(DeclaredSettings.USUAL, false, folder.everDeclared(ImmutableSet.of())));
    assertThat(later.check()).isEqualTo(SettingsCheck.AGREES);
    assertThat(program.saved)
        .containsEntry(LARGE, "false")
        .containsEntry("master-client-id", "10007");
  }

  @Test
  void aMissingControlMattersOnlyIfItWasToBeChanged() throws DriverException {
    program.missing = Set.of(LARGE, "bypass-precautions bond", "api-log");
    assertThat(check(LARGE_ORDERS))
        .isEqualTo(new SettingsCheck("this version has no known control for " + LARGE, "", ""));
  }

  @Test
  void aVersionWithoutTheQueueIsAFaultOnlyIfTheFileNamesIt() throws DriverException {
    program.missing = Set.of("queue-orders");
    String lacking = "this version has no known control for queue-orders";
    assertThat(check(DeclaredSettings.USUAL)).isEqualTo(new SettingsCheck("", lacking, ""));
    assertThat(check(LARGE_ORDERS)).isEqualTo(new SettingsCheck(lacking, "", ""));
  }

  @ParameterizedTest
  @CsvSource({
    "false, false,   false,   ''",
    "false, false,   unknown, ''",
    "false, missing, false,   ''",
    "false, false,   true,    stays read-only",
    "false, true,    false,   stays read-only",
    "false, missing, true,    stays read-only",
    "false, missing, unknown, does not show",
    "true,  true,    unknown, ''",
    "true,  missing, true,    ''",
    "true,  missing, false,   takes orders",
    "true,  false,   unknown, takes orders",
    "true,  missing, unknown, does not show",
  })
  void readOnlyMustBeShownByTheBoxOrByTheApi(
      boolean declared, String box, String refuses, String objection) throws DriverException {
    program.savesLost = SettingsDialog.VISITS_MAX;
    program.saved.put("read-only", box);
    program.missing = box.equals("missing") ? Set.of("read-only") : Set.of();
    SettingsReading reading = set(controls(DeclaredSettings.USUAL, declared, Set.of()));

    SettingsCheck check =
        (refuses.equals("unknown") ? reading : reading.told(Boolean.parseBoolean(refuses))).check();
    assertThat(check.objects()).isEqualTo(!objection.isEmpty());
    assertThat(check.objection()).contains(objection);
  }

  @Test
  void onlyWhatAVisitCanChangeIsTriedAgain() throws DriverException {
    ImmutableList<Control> usual = controls(DeclaredSettings.USUAL, false, Set.of());
    program.missing = Set.of("queue-orders");
    program.saved.put(LARGE, "true");
    assertThat(set(usual).isUnsettled()).isFalse();
    assertThat(set(usual).portFailure()).isEmpty();

    program.saved.put("the port", "4001");
    program.savesLost = SettingsDialog.VISITS_MAX;
    SettingsReading reading = set(usual);
    assertThat(reading.isUnsettled()).isTrue();
    assertThat(reading.portFailure()).contains("the port stays 4001 instead of 5000");
  }

  @Test
  void aLaterVisitThatFailsDoesNotShutTheGate() throws DriverException {
    SettingsReading verified = set(controls(DeclaredSettings.USUAL, true, Set.of()));
    assertThat(verified.failed("no dialog").check())
        .isEqualTo(new SettingsCheck("they could not be verified (no dialog)", "", ""));
  }
}

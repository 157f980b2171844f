package io.understudy.bundle.render;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.bundle.authority.Material;
import io.understudy.bundle.cluster.ClusterFile;
import io.understudy.bundle.cluster.Host;
import io.understudy.bundle.cluster.StateCopies;
import java.util.List;
import org.junit.jupiter.api.Test;

class StateUnitsTest {
  private static final ClusterFile CLUSTER = withEngine("units: [a.service], state: [/opt/a/b]");

  private static ClusterFile withEngine(String keys) {
    return Clusters.withGateway("second-factor: totp, engine: {" + keys + "}");
  }

  private static String file(Material material, Host host, String name) {
    return Rendered.file(Rendered.bundle(CLUSTER, material, host), "/etc/understudy/" + name);
  }

  @Test
  void anEngineWithoutStateGetsNoUnitAndNoPort() {
    Place place = new Place(withEngine("units: [a.service]"), Materials.STEADY, Clusters.ALPHA);

    assertThat(StateUnits.of(place)).isEmpty();
    assertThat(Firewall.openPorts(place)).noneMatch(opening -> opening.port() == StateCopies.PORT);
    assertThat(Firewall.clusterPorts(place)).doesNotContain(StateCopies.PORT);
  }

  @Test
  void onlyTheOtherNodeReachesTheCopies() {
    Place alpha = new Place(CLUSTER, Materials.STEADY, Clusters.ALPHA);

    assertThat(Firewall.openPorts(alpha))
        .filteredOn(opening -> opening.port() == StateCopies.PORT)
        .flatExtracting(Firewall.OpenPort::from)
        .containsExactly(Clusters.BETA.address());
    assertThat(Firewall.clusterPorts(alpha)).contains(StateCopies.PORT);
    assertThat(Firewall.openPorts(new Place(CLUSTER, Materials.STEADY, Clusters.GAMMA)))
        .noneMatch(opening -> opening.port() == StateCopies.PORT);
  }

  @Test
  void aTimerKeepsItsOwnersChoiceIfItsStampMoves() {
    String dropIn = "/etc/systemd/system/a.timer.d/understudy.conf";
    var moves =
        Rendered.bundle(
            withEngine("units: [a.timer], state: [/opt/a/b]"), Materials.STEADY, Clusters.ALPHA);
    var stays = Rendered.bundle(withEngine("units: [a.timer]"), Materials.STEADY, Clusters.ALPHA);

    assertThat(Rendered.file(moves, dropIn)).doesNotContain("Persistent");
    assertThat(Rendered.file(moves, StateCopies.settings("live")))
        .contains("/timers/stamp-a.timer");
    assertThat(Rendered.file(stays, dropIn)).contains("Persistent=false");
  }

  @Test
  void onlyRootOfTheTwoNodesCanReadAPassword() {
    String password = file(Materials.STEADY, Clusters.BETA, "copies-alpha.password").strip();

    assertThat(Renderer.render(CLUSTER, Materials.STEADY, ""))
        .flatExtracting(Bundle::files)
        .filteredOn(file -> file.content().contains(password))
        .hasSize(2)
        .allMatch(file -> file.secret() && file.owner().equals("root:root"));
  }

  @Test
  void aNodeIsAdmittedWhileTheOtherIsOneStepAheadInARotation() {
    for (Material caller : List.of(Materials.STEADY, Materials.ROTATING)) {
      String user =
          file(caller, Clusters.BETA, "state-live.conf")
              .replaceAll("(?s).*\nnode alpha \\S+ (\\S+).*", "$1");

      assertThat(file(Materials.ROTATING, Clusters.ALPHA, "copies.passwords"))
          .contains("\n" + user + ":" + file(caller, Clusters.BETA, "copies-alpha.password"));
    }
  }
}

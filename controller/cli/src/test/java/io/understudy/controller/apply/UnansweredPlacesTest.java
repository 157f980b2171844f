package io.understudy.controller.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.understudy.bundle.cluster.ClusterFile;
import io.understudy.bundle.foreign.PlaceProposal;
import io.understudy.controller.client.ExitCode;
import io.understudy.controller.client.Failure;
import io.understudy.testing.SystemTier;
import io.understudy.v1.Cell;
import io.understudy.v1.Phase;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

@SystemTier
final class UnansweredPlacesTest extends ProjectNodes {
  @Test
  void aNewVolumeIsRefusedWithItsLineUntilTheNodeHasTheAnswer() throws Exception {
    ClusterFile cluster = cluster();
    SyncHost source = SyncHost.installed(cluster, "a", a);
    String conf = " /etc/understudy/engine-live.conf";
    var _ =
        on(
            a,
            """
            sed -i "s|^stays=.*|stays='/srv/trading /srv/trading/**'|" %s
            edit '.services.trader.volumes += [{type: "volume", source: "two", target: "/two"}]'
            """
                .formatted(conf));

    assertThatThrownBy(() -> new ProjectSync(cluster, source, List.of(), this, Choices.NONE))
        .isInstanceOfSatisfying(
            Failure.class, failure -> assertThat(failure.exitCode()).isEqualTo(ExitCode.REFUSED))
        .hasMessageContainingAll(
            "\"trading_db\", \"trading_two\"]", "then run `understudy cluster apply`");

    var _ = on(a, "sed -i 's|^state=(|&/var/lib/docker/volumes/trading_two/_data |'" + conf);
    UnansweredPlaces.require(cluster, source);
  }

  @Test
  void onlyAnOverruleLetsAHandoverOrAFirstCopyLeaveAPlaceBehind() throws Exception {
    var _ =
        on(
            a,
            "edit '.services.trader.volumes += [{type: \"volume\", source: \"two\", target: \"/two\"}]'");
    ClusterFile cluster = cluster();
    List<SyncHost> nodes =
        List.of(SyncHost.installed(cluster, "a", a), SyncHost.installed(cluster, "b", b));
    gateway.addCells(Cell.newBuilder().setNode("a").setPhase(Phase.PHASE_SERVING));
    PlaceProposal proposal = new PlaceProposal(List.of(), Optional.empty());
    ProjectOffers offers = new ProjectOffers(told::add, new HashSet<>());

    assertThatThrownBy(() -> offers.requireAnswers(gateway.build(), () -> proposal))
        .isInstanceOf(Failure.class);
    assertThatThrownBy(() -> offers.inspect(cluster, nodes, status(), _ -> false, _ -> false))
        .hasMessageContainingAll("trading_two", "run this command again");

    offers.overrule(List.of(UnansweredPlaces.REASON));
    offers.requireAnswers(gateway.build(), () -> proposal);
    offers.inspect(cluster, nodes, status(), _ -> false, _ -> false);
    assertThat(offers.plan()).anyMatch(line -> line.startsWith("b: copy the project"));
  }
}

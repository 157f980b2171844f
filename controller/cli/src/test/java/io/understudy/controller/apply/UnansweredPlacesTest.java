package io.understudy.controller.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.understudy.bundle.cluster.ClusterFile;
import io.understudy.controller.client.ExitCode;
import io.understudy.controller.client.Failure;
import io.understudy.testing.SystemTier;
import java.util.List;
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
            sed -i "s|^stays=.*|stays='/srv/trading'|" %s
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
}

package io.understudy.bundle.render;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.bundle.cluster.ClusterFile;
import io.understudy.testing.SystemTier;
import org.junit.jupiter.api.Test;

/** Perl reads the file, and matches the names of units as needrestart does. */
@SystemTier
final class NeedrestartConfTest {
  @Test
  void itSparesOurUnitsAndTheDeclaredOnesAndNoOthers() {
    Tool.assumeInstalled("perl", "perl-base");
    ClusterFile cluster =
        Clusters.withGateway(
            "driver: external, external: {units: [ibc@live.service]}, engine: {units: [trader.service, nightly.timer]}");
    String spared =
        "understudyd.service understudy-engine-live.service understudy-engine-live@3.service wg-quick@wg1.service ibc@live.service trader.service nightly.service";

    Tool.Ended ended =
        Tool.run(
            "perl",
            "-e",
            """
            use strict; my %nrconf; eval shift; die $@ if $@;
            my ($names, $restart) = %{$nrconf{override_rc}};
            print join ' ', grep { /$names/ && !$restart } split ' ', shift;
            """,
            Rendered.file(
                Rendered.bundle(cluster, Materials.STEADY, Clusters.ALPHA), NeedrestartConf.TARGET),
            spared + " ssh.service wg-quick@wg10.service ibc@paper.service my-trader.service");

    assertThat(ended).isEqualTo(new Tool.Ended(0, spared));
  }
}

package io.understudy.node.page;

import static io.understudy.node.testing.ClusterScript.A;
import static io.understudy.node.testing.ClusterScript.B;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import com.google.common.collect.ImmutableMap;
import io.understudy.node.loop.Installation;
import io.understudy.node.testing.ClusterScript;
import org.junit.jupiter.api.Test;

class OtherPagesTest {
  private final ClusterScript cluster = new ClusterScript().page(A, "10.77.0.1:7481");

  @Test
  void aNodesOwnAddressIsKeptWhileItIsAway() {
    OtherPages pages = OtherPages.NONE.after(cluster.page(B, "10.9.0.2:9000").status());
    assertThat(pages.addresses()).containsExactly(entry(B, "10.9.0.2:9000"));
    assertThat(pages.after(cluster.gone(B).status())).isEqualTo(pages);
    assertThat(pages.after(cluster.alone().status()).addresses()).isEmpty();
  }

  @Test
  void aNodeThatNamesNoPageIsTakenToUseThisPort() {
    assertThat(OtherPages.NONE.after(cluster.address(B, "[fd00::2]:7443").status()).addresses())
        .containsExactly(entry(B, "[fd00::2]:7481"));
  }

  @Test
  void aNodeThatStartsWithoutAQuorumKnowsTheHostsOfItsConfiguration() {
    cluster.withoutSnapshot().connected(false).configured(B);
    cluster.installed(
        new Installation(
            ImmutableMap.of("10.77.0.2", "b", "10.77.0.3", "witness"), ImmutableMap.of()));
    assertThat(OtherPages.NONE.after(cluster.status()).addresses())
        .containsExactly(entry(B, "10.77.0.2:7481"));
  }
}

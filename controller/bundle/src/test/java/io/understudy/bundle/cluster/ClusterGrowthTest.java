package io.understudy.bundle.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.ImmutableList;
import io.understudy.bundle.cluster.ClusterDraft.PublicHost;
import io.understudy.settings.ConfigException;
import io.understudy.settings.Document;
import io.understudy.settings.Format;
import org.junit.jupiter.api.Test;

final class ClusterGrowthTest {
  private static final String SINGLE =
      """
      # My cluster
      cluster: main
      tunnel: {subnet: 10.77.0.0/24}
      hosts:
        # at home
        alpha:
          role: primary
          address: 10.77.0.1

      # paper only
      gateways:
        live: {mode: paper, relay-port: 4002, second-factor: none}
      operators:
        anna: {role: operator, host: alpha}
      """;

  private static PublicHost host(String text) throws Format.Rejected {
    return ClusterDraft.PUBLIC_HOST.parse(text);
  }

  private static ClusterGrowth growth(String text, String... witnesses) throws Exception {
    ImmutableList.Builder<PublicHost> votes = ImmutableList.builder();
    for (String witness : witnesses) {
      votes.add(host(witness));
    }
    return ClusterGrowth.of(
        ClusterFileReader.read("it", new Document(text)),
        ImmutableList.of(host("beta=198.51.100.2")),
        votes.build());
  }

  @Test
  void theNewHostsFollowTheOldOneAndAllElseStays() throws Exception {
    String grown = growth(SINGLE, "gamma=198.51.100.3").in(SINGLE, "it").orElseThrow();

    assertThat(grown)
        .isEqualTo(
            SINGLE.replace(
                "    address: 10.77.0.1\n",
                """
                    address: 10.77.0.1
                  beta: {role: standby, endpoint: "198.51.100.2:51820", address: 10.77.0.2}
                  gamma: {role: witness, endpoint: "198.51.100.3:51820", address: 10.77.0.3}
                """));
  }

  @Test
  void aFileOfWindowsStaysOne() throws Exception {
    String windows = SINGLE.replace("\n", "\r\n");

    String grown = growth(windows, "gamma=198.51.100.3").in(windows, "it").orElseThrow();

    assertThat(grown.replace("\r\n", "")).doesNotContain("\n", "\r");
    assertThat(ClusterFileReader.read("it", new Document(grown)).voters()).hasSize(3);
  }

  @Test
  void hostsOnOneLineAreLeftToTheAuthor() throws Exception {
    String inline =
        SINGLE.replaceFirst(
            "(?s)hosts:.*?\n\n", "hosts: {alpha: {role: primary, address: 10.77.0.1}}\n\n");

    assertThat(growth(inline, "gamma=198.51.100.3").in(inline, "it")).isEmpty();
  }

  @Test
  void twoVotersAreNoCluster() throws Exception {
    ClusterGrowth growth = growth(SINGLE);

    assertThatThrownBy(() -> growth.in(SINGLE, "it"))
        .isInstanceOf(ConfigException.class)
        .hasMessageContaining("2 voters");
  }
}

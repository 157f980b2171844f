package io.understudy.node.config;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.net.HostAndPort;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PageConfigTest {
  @ParameterizedTest
  @CsvSource({
    "10.9.0.1:9000, 10.77.0.1:7443, 10.9.0.1:9000",
    "0.0.0.0:9000, 10.77.0.1:7443, 10.77.0.1:9000",
    "[::]:9000, [fd00::1]:7443, [fd00::1]:9000"
  })
  void otherNodesLinkToAnAddressThatABrowserCanOpen(String listen, String api, String link) {
    PageConfig page = new PageConfig(HostAndPort.fromString(listen), Optional.empty());
    assertThat(page.advertised(HostAndPort.fromString(api))).hasToString(link);
  }
}

package io.understudy.node.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.node.testing.TestAuthority;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PageCertificateTest {
  private Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);

  @Test
  void thePageShowsTheNodesCertificateWhileItsOwnIsMissingOrExpired(@TempDir Path folder)
      throws Exception {
    TestAuthority authority = new TestAuthority(folder, "authority");
    Instant end = now.plus(Duration.ofMinutes(10));
    TestAuthority.PemFiles node = authority.issue("a", "node", end.plus(Duration.ofHours(1)));
    TestAuthority.PemFiles own = authority.issue("page", "page", end);
    TlsFiles api = new TlsFiles(node.certificate(), node.key(), node.authority());
    PageCertificate page = new PageCertificate(api, () -> now);
    assertThat(page.shown().current().toString()).contains("OU=node");

    Files.copy(own.certificate(), node.certificate().resolveSibling("page.crt"));
    Files.copy(own.key(), node.certificate().resolveSibling("page.key"));
    page.check(now);
    page.check(now);
    assertThat(page.shown().current().toString()).contains("OU=page");

    now = end.plusSeconds(1);
    page.check(now);
    for (PageCertificate each : new PageCertificate[] {page, new PageCertificate(api, () -> now)}) {
      assertThat(each.shown().current().toString()).contains("OU=node");
      assertThat(each.ends()).isEqualTo(end);
    }
  }
}

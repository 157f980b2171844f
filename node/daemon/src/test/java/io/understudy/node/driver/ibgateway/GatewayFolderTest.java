package io.understudy.node.driver.ibgateway;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableList;
import java.time.ZoneId;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The program's settings, of which only some are ours. */
class GatewayFolderTest {
  @Test
  void setsWhatTheDriverReliesOnAndKeepsTheRest() {
    ImmutableList<String> merged =
        GatewayFolder.merged(
            ImmutableList.of(
                "[IBGateway]", "WriteDebug=false", "ApiOnly=false", "", "[Logon]", "Locale=de"),
            Optional.empty());

    assertThat(merged)
        .contains("WriteDebug=false", "ApiOnly=true", "TrustedIPs=127.0.0.1", "Locale=en")
        .doesNotContain("ApiOnly=false", "Locale=de");
    assertThat(merged.indexOf("ApiOnly=true")).isLessThan(merged.indexOf("[Logon]"));
    assertThat(merged.indexOf("Locale=en")).isGreaterThan(merged.indexOf("[Logon]"));
    assertThat(GatewayFolder.merged(merged, Optional.empty()))
        .containsExactlyInAnyOrderElementsOf(merged);
  }

  @Test
  void beginsWithAFileOfItsOwn() {
    assertThat(GatewayFolder.merged(ImmutableList.of(), Optional.empty()))
        .contains("[Logon]", "[IBGateway]")
        .noneMatch(line -> line.startsWith("TimeZone"));
  }

  @Test
  void onlyADeclaredZoneReplacesThatOfTheProgram() {
    ImmutableList<String> saved = ImmutableList.of("[Logon]", "TimeZone=Africa/Abidjan", "[Other]");

    assertThat(GatewayFolder.merged(saved, Optional.empty())).containsSubsequence(saved);
    assertThat(GatewayFolder.merged(saved, Optional.of(ZoneId.of("America/New_York"))))
        .containsSubsequence("[Logon]", "TimeZone=America/New_York", "[Other]")
        .doesNotContain("TimeZone=Africa/Abidjan");
  }
}

package io.understudy.bundle.render;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.understudy.testing.SystemTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The message as Alertmanager's own tool writes it for Telegram. */
@SystemTier
class AlertMessageTest {
  @TempDir private Path root;

  private String message(String status, Map<String, String> annotations) throws IOException {
    Tool.assumeInstalled("amtool", "prometheus-alertmanager");
    Bundle bundle = Rendered.bundle(Clusters.ALERTING, Materials.STEADY, Clusters.ALPHA);
    Path template =
        Files.writeString(
            root.resolve("understudy.tmpl"), Rendered.file(bundle, AlertmanagerConf.TEMPLATE));
    Map<String, Object> alert =
        Map.of(
            "status", status,
            "labels", Map.of("alertname", "WindowOpen", "severity", "critical"),
            "annotations", annotations);
    Path data = root.resolve("data.json");
    new JsonMapper()
        .writeValue(
            data.toFile(),
            Map.of("alerts", List.of(alert, alert), "commonAnnotations", annotations));
    Tool.Ended ended =
        Tool.run(
            "amtool",
            "template",
            "render",
            "--template.type=html",
            "--template.glob=" + template,
            "--template.data=" + data,
            "--template.text={{ template \"understudy.message\" . }}");
    assertThat(ended.status()).as(ended.output()).isZero();
    return ended.output();
  }

  @Test
  void theVerdictComesOnceWithALineForEachAdviceAndForeignTextStaysText() throws IOException {
    assertThat(message("firing", Map.of("now", "live: Orders pass • the window <b>{{ 1 }} waits")))
        .containsOnlyOnce("Now: live: Orders pass\n• the window &lt;b&gt;{{ 1 }} waits\n");
  }

  @Test
  void onlyARunbookThatAPhoneCanOpenIsNamed() throws IOException {
    assertThat(message("firing", Map.of("runbook_url", "runbooks/alerts/WindowOpen.md")))
        .doesNotContain("Runbook");
    assertThat(message("firing", Map.of("runbook_url", "https://example.org/mine")))
        .contains("Runbook: https://example.org/mine\n");
  }

  @Test
  void theStatusPageIsTheOneThatTheAlertNamesOrElseTheSenders() throws IOException {
    assertThat(message("firing", Map.of("page_url", "https://10.77.0.2:7481/")))
        .contains("Status page: https://10.77.0.2:7481/\n");
    assertThat(message("firing", Map.of())).contains("Status page: https://10.77.0.1:7481/\n");
  }

  @Test
  void theEndOfAnAlertRepeatsNoAdvice() throws IOException {
    assertThat(
            message(
                "resolved", Map.of("summary", "It waits", "now", "tap now", "afterwards", "Rest.")))
        .contains("RESOLVED WindowOpen\nThe alert was: It waits. Rest.\n")
        .doesNotContain("tap now");
  }
}

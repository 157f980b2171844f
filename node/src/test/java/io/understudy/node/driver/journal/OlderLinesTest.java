package io.understudy.node.driver.journal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.common.io.Resources;
import com.google.common.reflect.TypeToken;
import io.understudy.node.core.login.LoginLedger;
import io.understudy.node.core.login.TotpStep;
import io.understudy.node.core.ports.ComparisonSettings.OnDifference;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class OlderLinesTest {
  /** That version's {@link ScriptedRun} wrote them. */
  @Test
  void linesOfAReleasedVersionAreRead() throws Exception {
    List<JournalLine> lines = new ArrayList<>();
    for (String text :
        Resources.readLines(Resources.getResource(getClass(), "abd28312.jsonl"), UTF_8)) {
      lines.add(JournalCodec.decode(text));
    }

    assertThat(lines)
        .map(line -> line.getClass().getSimpleName())
        .containsExactly("Begin", "Pass", "Pass", "Resume");
    JournalLine.Begin begin = (JournalLine.Begin) lines.getFirst();
    assertThat(begin.settings().cells().getFirst().comparisons().onDifference())
        .isEqualTo(OnDifference.SHUT);
  }

  @Test
  void theLastStepOfALedgerIsKept() throws Exception {
    String text = "{\"attempts\":[],\"lastStep\":59950540,\"lockReason\":\"\"}";
    LoginLedger ledger =
        (LoginLedger)
            LineReader.read(new ObjectMapper().readTree(text), TypeToken.of(LoginLedger.class));

    assertThat(ledger.steps()).containsExactly(new TotpStep(59950540));
  }
}

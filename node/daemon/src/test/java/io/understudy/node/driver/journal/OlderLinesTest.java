package io.understudy.node.driver.journal;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.TextNode;
import com.google.common.reflect.TypeToken;
import io.understudy.node.core.cell.Outage;
import io.understudy.node.core.gateway.LoginResult;
import io.understudy.node.core.gateway.Reachability;
import io.understudy.node.core.login.LoginLedger;
import io.understudy.node.core.login.TotpStep;
import org.junit.jupiter.api.Test;

final class OlderLinesTest {
  /** No fixture has an outage. */
  @Test
  void anOutageIsReadByItsFormerName() throws Exception {
    assertThat(LineReader.read(TextNode.valueOf("AWAY"), TypeToken.of(Reachability.class)))
        .isEqualTo(Reachability.OUTAGE);
    assertThat(LineReader.read(TextNode.valueOf("AWAY"), TypeToken.of(Outage.Course.class)))
        .isEqualTo(Outage.Course.AWAY);
  }

  @Test
  void aStuckLoginKeepsItsCause() throws Exception {
    String text = "{\"kind\":\"NO_ANSWER\",\"detail\":\"why\",\"atUnknownWindow\":true}";

    assertThat(LineReader.read(new ObjectMapper().readTree(text), TypeToken.of(LoginResult.class)))
        .isEqualTo(LoginResult.noAnswer("why", /* atUnknownWindow= */ true));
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

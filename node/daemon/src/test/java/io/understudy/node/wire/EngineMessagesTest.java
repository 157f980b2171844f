package io.understudy.node.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.node.core.engine.EngineRecord;
import io.understudy.node.testing.SampleEngine;
import io.understudy.v1.Engine;
import org.junit.jupiter.api.Test;

class EngineMessagesTest {
  @Test
  void theResultsOfHealthChecksReachOtherNodes() {
    EngineRecord record = SampleEngine.withUnhealthy("trader");

    Engine message = EngineMessages.message(record);

    assertThat(message.getHealthyServicesList()).containsExactly("db");
    assertThat(message.getStartingServicesList()).containsExactly("feed");
    assertThat(message.getUnhealthyServicesList()).containsExactly("trader");
    assertThat(EngineMessages.record(message)).isEqualTo(record);
  }
}

package io.understudy.lab.week;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

final class HeapHistogramTest {
  @Test
  void fillersAreNotLiveAndRememberedOrdersAreCountedApart() {
    HeapHistogram heap =
        new HeapHistogram(
            """
             num     #instances         #bytes  class name (module)
               1:         53363        9000000  [B (java.base@25.0.3)
               2:           689         971224  [Ljdk.internal.vm.FillerElement; (java.base@25.0.3)
              64:           500          12000  io.understudy.node.driver.twsapi.OrderWatch$Name
            Total         54552        9983224
            """);

    assertThat(heap.liveBytes()).isEqualTo(9_012_000);
    assertThat(heap.rememberedOrders()).isEqualTo(500);
    assertThat(heap.bytesBesidesOrders()).isEqualTo(8_982_000);
  }

  @Test
  void anErrorIsNoEmptyHeap() {
    assertThatThrownBy(() -> new HeapHistogram("Unknown diagnostic command"))
        .hasMessageContaining("Unknown");
  }
}

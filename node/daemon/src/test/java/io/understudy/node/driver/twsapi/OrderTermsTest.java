package io.understudy.node.driver.twsapi;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.primitives.Bytes;
import com.google.common.primitives.Ints;
import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import org.junit.jupiter.api.Test;

/** The messages in protobuf have the fields that recordings of IB Gateway 10.40 show. */
final class OrderTermsTest {
  private static final Dialect PROTOBUF = new Dialect(214);

  private static UnknownFieldSet.Builder sale() {
    return UnknownFieldSet.newBuilder()
        .mergeLengthDelimitedField(5, ByteString.copyFromUtf8("SELL"));
  }

  private static Message message(int kind, int id, UnknownFieldSet.Builder terms) {
    UnknownFieldSet fields =
        UnknownFieldSet.newBuilder()
            .mergeVarintField(1, id)
            .mergeLengthDelimitedField(3, terms.build().toByteString())
            .build();
    return new Message(Bytes.concat(Ints.toByteArray(kind), fields.toByteArray()));
  }

  @Test
  void onlyTheLastOrderOfABracketHasTheFieldThatTransmits() {
    Message profitTaker = message(203, 9, sale().mergeVarintField(4, 8));
    Message stop = message(203, 10, sale().mergeVarintField(4, 8).mergeVarintField(66, 1));
    assertThat(OrderMessages.terms(profitTaker, PROTOBUF))
        .isEqualTo(new OrderTerms(9, /* transmits= */ false, 8));
    assertThat(OrderMessages.terms(stop, PROTOBUF))
        .isEqualTo(new OrderTerms(10, /* transmits= */ true, 8));
  }

  @Test
  void aPreviewNamesItsOrderAndClient() {
    Message preview = message(205, 75, sale().mergeVarintField(1, 198));
    assertThat(OrderMessages.ownOpenOrder(preview, PROTOBUF, 198)).isEqualTo(75);
    assertThat(OrderMessages.ownOpenOrder(preview, PROTOBUF, 0)).isZero();
  }

  @Test
  void anOrderOfAnUnknownLayoutCountsAsTransmitted() {
    Message order = new Message(Recording.bytes("3|5|" + "0|".repeat(100)));
    assertThat(OrderMessages.terms(order, new Dialect(187))).isEqualTo(OrderTerms.plain(5));
  }
}

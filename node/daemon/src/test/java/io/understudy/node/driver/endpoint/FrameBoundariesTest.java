package io.understudy.node.driver.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.primitives.Bytes;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.HexFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class FrameBoundariesTest {
  /** The header, and so many bytes after it. The last row has a ping between two fragments. */
  @ParameterizedTest
  @CsvSource({
    "8100, 0",
    "817d, 125",
    "827e0100, 256",
    "827f0000000000010000, 65536",
    "01014189008002, 2"
  })
  void aMessageEndsWithItsLastByte(String header, int payload) {
    byte[] message = Bytes.concat(HexFormat.of().parseHex(header), new byte[payload]);
    FrameBoundaries boundaries = new FrameBoundaries();
    for (int i = 0; i < message.length; i++) {
      boundaries.advance(Unpooled.wrappedBuffer(message, i, 1));
      assertThat(boundaries.isBetweenMessages()).isEqualTo(i == message.length - 1);
    }
    ByteBuf two = Unpooled.wrappedBuffer(message, message);
    boundaries.advance(two);
    assertThat(two.readerIndex()).isEqualTo(message.length);
  }
}

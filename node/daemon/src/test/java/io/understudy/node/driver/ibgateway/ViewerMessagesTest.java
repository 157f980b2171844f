package io.understudy.node.driver.ibgateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/** No input passes for a request for pictures, however the bytes arrive. */
class ViewerMessagesTest {
  private static final String KEY = "040100000000ff0d";

  /** Byte by byte, after ClientInit. */
  private static List<String> sorted(String... messages) throws IOException {
    ViewerMessages reader = new ViewerMessages();
    List<String> taken = new ArrayList<>();
    for (byte next : HexFormat.of().parseHex("01" + String.join("", messages))) {
      reader.read(
          ByteBuffer.wrap(new byte[] {next}),
          (kind, message) -> taken.add(kind + " " + HexFormat.of().formatHex(message)));
    }
    return taken.subList(1, taken.size());
  }

  @Test
  void keysAndButtonsActAndSoDoesTheReleaseOfAButton() throws IOException {
    assertThat(sorted("03010000000004000300", KEY, "050000010002", "050100010002", "050000010002"))
        .containsExactly(
            "SHOW 03010000000004000300",
            "ACT " + KEY,
            "MOVE 050000010002",
            "ACT 050100010002",
            "ACT 050000010002");
  }

  @Test
  void theClipboardIsSkippedWhateverItHolds() throws IOException {
    assertThat(sorted("0600000000000008", KEY, "050000010002"))
        .containsExactly("MOVE 050000010002");
  }

  @Test
  void onlyEncodingsOfPicturesAreOffered() throws IOException {
    assertThat(sorted("02000003", "00000010", "fffffefe", "00000000", "02000000"))
        .containsExactly("SHOW 020000020000001000000000", "SHOW 02000000");
  }

  @Test
  void anythingElseEndsTheConnection() {
    assertThatThrownBy(() -> sorted("ff00")).hasMessageContaining("unknown type 255");
    assertThatThrownBy(() -> sorted("0200ffff")).hasMessageContaining("65535 encodings");
  }
}

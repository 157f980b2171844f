package io.understudy.controller.view;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

/** The handshake in each version. The lab's GatewayViewTest has a viewer that is not ours. */
final class ViewerPasswordTest {
  private final ViewerPassword password = new ViewerPassword();

  /** A viewer that sends the greeting, and then answers the last 16 bytes that it got. */
  private boolean admits(String greeting, String given) throws IOException {
    ByteArrayOutputStream got = new ByteArrayOutputStream();
    InputStream answer =
        new InputStream() {
          private int next;

          @Override
          public int read() {
            byte[] challenge = Arrays.copyOfRange(got.toByteArray(), got.size() - 16, got.size());
            return ViewerPassword.response(given, challenge)[next++] & 0xff;
          }

          @Override
          public int read(byte[] bytes, int offset, int length) {
            bytes[offset] = (byte) read();
            return 1;
          }
        };
    return password.admits(
        new SequenceInputStream(new ByteArrayInputStream(greeting.getBytes(US_ASCII)), answer),
        got);
  }

  @Test
  void onlyThePasswordOfThisViewAdmits() throws IOException {
    for (String greeting : new String[] {"RFB 003.003\n", "RFB 003.007\n\2", "RFB 003.008\n\2"}) {
      assertThat(admits(greeting, password.text())).isTrue();
      assertThat(admits(greeting, new ViewerPassword().text())).isFalse();
    }
  }

  @Test
  void aViewerCannotChooseToGoWithoutOne() {
    assertThatThrownBy(() -> admits("RFB 003.008\n\1", password.text()))
        .hasMessage("the viewer sends no password");
    assertThatThrownBy(() -> admits("GET / HTTP/1.1", password.text()))
        .hasMessage("not a VNC viewer");
  }
}

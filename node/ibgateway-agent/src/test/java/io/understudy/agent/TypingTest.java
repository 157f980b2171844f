package io.understudy.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.testing.SystemTier;
import java.awt.image.BufferedImage;
import javax.swing.JTextField;
import org.junit.jupiter.api.Test;

/** A view shows the display as it is. Needs fonts. */
@SystemTier
class TypingTest {
  private static int[] pixels(JTextField field) {
    BufferedImage image = new BufferedImage(100, 20, BufferedImage.TYPE_INT_RGB);
    field.setSize(100, 20);
    field.paint(image.createGraphics());
    return image.getRGB(0, 0, 100, 20, null, 0, 100);
  }

  @Test
  void aFieldLooksEmptyWithWhatTheAgentHasTyped() {
    JTextField field = new JTextField();
    int[] empty = pixels(field);
    assertThat(pixels(new JTextField("123456"))).isNotEqualTo(empty);
    Typing.unseen(field, "123456".toCharArray());
    assertThat(field.getText()).isEqualTo("123456");
    assertThat(pixels(field)).isEqualTo(empty);
  }
}

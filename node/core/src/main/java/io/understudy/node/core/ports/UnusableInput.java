package io.understudy.node.core.ports;

import com.google.errorprone.annotations.Immutable;
import io.understudy.node.core.model.GatewayId;
import io.understudy.node.core.model.Sentence;

/**
 * Something that the configuration of a gateway refers to, and that cannot be used.
 *
 * @param sentence with the key, the cause and the remedy
 */
@Immutable
public record UnusableInput(GatewayId gateway, String sentence) {
  public UnusableInput {
    sentence = Sentence.cut(sentence);
  }
}

package io.understudy.node.core.holdings;

import com.google.errorprone.annotations.Immutable;
import io.understudy.node.core.model.Sentence;

/**
 * An order that the broker may still fill, in the broker's words. It is only shown, so long texts
 * are cut, and what the broker does not say is empty.
 *
 * @param id the broker's number, which is the same in every session
 * @param instrument IBKR's conid
 * @param reference the trading program's own id
 */
@Immutable
public record WorkingOrder(
    String id,
    String account,
    String instrument,
    String side,
    String quantity,
    String status,
    String reference,
    Instrument description) {
  private static final int TEXT_MAX = 70;

  public WorkingOrder {
    id = Sentence.cut(id, TEXT_MAX);
    account = Sentence.cut(account, TEXT_MAX);
    instrument = Sentence.cut(instrument, TEXT_MAX);
    side = Sentence.cut(side, TEXT_MAX);
    quantity = Sentence.cut(quantity, TEXT_MAX);
    status = Sentence.cut(status, TEXT_MAX);
    reference = Sentence.cut(reference, TEXT_MAX);
  }
}

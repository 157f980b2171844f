package io.understudy.controller.webapi;

import io.understudy.controller.client.ExitCode;
import io.understudy.controller.client.Failure;
import io.understudy.oauth.ConsumerKeys;
import io.understudy.oauth.Handshake;
import io.understudy.oauth.LiveToken;
import java.security.SecureRandom;

/** Asks IBKR for a live session token, which opens no brokerage session. */
public final class TokenTrial {
  private TokenTrial() {}

  /** Returns when IBKR and the keys agree on a token; otherwise says what IBKR answered. */
  public static LiveToken run(IbkrClient ibkr, ConsumerKeys keys) {
    Handshake handshake = Handshake.begin(keys, new SecureRandom());
    IbkrClient.Response answer = ibkr.ask("POST", Handshake.PATH, "", handshake::authorization);
    if (!answer.ok()) {
      throw refused(
          "IBKR refused the keys ("
              + answer.quoted()
              + "). Activating a new consumer key usually takes a day, and has taken two weeks."
              + " The clock of this machine must be right.");
    }
    return handshake
        .accept(
            answer.field("diffie_hellman_response").getStringValue(),
            answer.field("live_session_token_signature").getStringValue(),
            0,
            ibkr.now())
        .orElseThrow(() ->
            refused(
                "IBKR accepted the signature, but its answer does not match dhparam.pem or"
                    + " access-token-secret: they must be those that IBKR has."));
  }

  private static Failure refused(String sentence) {
    return new Failure(ExitCode.REFUSED, "KEYS_REFUSED", sentence);
  }
}

package io.understudy.simulator.broker;

import io.understudy.simulator.http.Answer;
import io.understudy.simulator.http.HttpResponse;
import java.time.Duration;
import java.util.Optional;

/**
 * What the Web API answers while the fault {@code outage} holds. The login page is still served,
 * and {@link LoginService} refuses what it submits.
 *
 * <p>The texts are reported by users; their order in a real outage is not known. This one is hard
 * on a cluster: it first learns that its login has ended, and then cannot get another. In an outage
 * that is {@code unseen}, that is all it ever learns.
 */
final class Outage {
  /** For this long after its beginning, calls are told that their login has ended. */
  private static final Duration SIGNING_OFF = Duration.ofSeconds(20);

  private Outage() {}

  /** Empty if the call is answered as usual. */
  static Optional<Answer> answer(Fault outage, Call call) {
    String path = call.request().path();
    if (path.equals(OAuthService.PATH) || path.equals(BearerTokenService.TOKEN_PATH)) {
      return Optional.of(new Answer.Drop());
    }
    if (outage.unseen()
        || path.startsWith("/sso/")
        || call.at().isBefore(outage.since().plus(SIGNING_OFF))) {
      return Optional.empty();
    }
    return Optional.of(HttpResponse.json(503, Json.object().put("error", "servers not ready")));
  }
}

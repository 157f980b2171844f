package io.understudy.node.page;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.understudy.node.api.ApiCaller;
import io.understudy.node.api.CallerSource.Identification;
import io.understudy.node.api.CertificateCallers;
import io.understudy.node.page.SignIns.Credential;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides who may read the page: the holder of a client certificate that the API would serve, in
 * any role, of a pass, of the viewer token, or of the cookie of a sign-in. A caller with a
 * certificate is judged by it alone, so a token does not make up for a revoked one. Any thread;
 * never blocks.
 */
final class Admission {
  private static final Logger LOG = LoggerFactory.getLogger(Admission.class);
  private static final String BEARER = "Bearer ";
  private static final String NEEDED = "A pass, a client certificate or the viewer token is needed";

  private final CertificateCallers certificates;
  private final OperatorPasses passes;
  private final ViewerToken token;
  private final SignIns signIns;
  private final TokenAttemptLimit wrong;
  private final InstantSource clock;

  /** The answer to a request. */
  sealed interface Verdict {
    /**
     * The caller may read the page.
     *
     * @param stands whether the admission still holds, for a long-lived response
     * @param caller who has shown a certificate or an operator's pass; a cookie names nobody
     * @param signer the certificate of the pass, if one was shown
     */
    record Admitted(
        BooleanSupplier stands, Optional<ApiCaller> caller, Optional<X509Certificate> signer)
        implements Verdict {
      Admitted(BooleanSupplier stands) {
        this(stands, Optional.empty(), Optional.empty());
      }
    }

    record Refused(String sentence) implements Verdict {}

    /** Refused without a check, after too many wrong tokens. */
    record RateLimited() implements Verdict {}
  }

  Admission(
      CertificateCallers certificates,
      OperatorPasses passes,
      ViewerToken token,
      SignIns signIns,
      TokenAttemptLimit wrong,
      InstantSource clock) {
    this.certificates = certificates;
    this.passes = passes;
    this.token = token;
    this.signIns = signIns;
    this.wrong = wrong;
    this.clock = clock;
  }

  Verdict of(SSLSession session, HttpHeaders headers, String address) {
    if (showsCertificate(session)) {
      return switch (certificates.identify(session)) {
        case Identification.Known(ApiCaller caller) ->
            new Verdict.Admitted(() -> stillKnown(session), Optional.of(caller), Optional.empty());
        case Identification.Unknown(String sentence) -> new Verdict.Refused(sentence);
      };
    }
    Optional<String> bearer =
        Optional.ofNullable(headers.get(HttpHeaderNames.AUTHORIZATION))
            .filter(value -> value.regionMatches(true, 0, BEARER, 0, BEARER.length()))
            .map(value -> value.substring(BEARER.length()).strip());
    if (bearer.isPresent()) {
      return bearer.get().startsWith(OperatorPasses.PREFIX)
          ? byPass(bearer.get(), address)
          : byToken(bearer.get(), address);
    }
    return SignInCookie.of(headers)
        .filter(this::signedIn)
        .<Verdict>map(cookie -> new Verdict.Admitted(() -> signedIn(cookie)))
        .orElse(new Verdict.Refused(NEEDED));
  }

  /** Signs in a browser that has shown the viewer token. Returns its cookie. */
  Optional<String> signInWithToken(HttpHeaders request) {
    signOut(request);
    Optional<String> cookie = token.pass(clock.instant());
    cookie.ifPresent(value -> signIns.begin(value, new Credential.Token()));
    return cookie;
  }

  /**
   * Signs in a browser that has shown a pass. Returns its cookie, which differs from that of
   * another browser with the same pass.
   */
  String signInWithPass(HttpHeaders request, X509Certificate signer) {
    Credential pass = new Credential.Pass(signer);
    Optional<String> current = SignInCookie.of(request);
    if (current.flatMap(signIns::find).equals(Optional.of(pass))) {
      return current.orElseThrow();
    }
    signOut(request);
    String cookie = SignInCookie.random();
    signIns.begin(cookie, pass);
    return cookie;
  }

  /** Voids the request's cookie, which also ends the streams of that browser's other tabs. */
  void signOut(HttpHeaders request) {
    SignInCookie.of(request).ifPresent(signIns::end);
  }

  /** Others' wrong tokens do not keep an operator out: a signature cannot be guessed. */
  private Verdict byPass(String offered, String address) {
    if (!wrong.allowsPass(address)) {
      return new Verdict.RateLimited();
    }
    Optional<X509Certificate> signer = OperatorPasses.signer(offered);
    return switch (signer
        .map(passes::identify)
        .orElse(new Identification.Unknown("This pass is damaged: scan or copy it again"))) {
      case Identification.Known(ApiCaller caller) ->
          new Verdict.Admitted(() -> stillKnown(signer.orElseThrow()), Optional.of(caller), signer);
      case Identification.Unknown(String sentence) -> {
        wrong.note(address);
        LOG.warn("Refused a pass for the status page address={}", address);
        yield new Verdict.Refused(sentence);
      }
    };
  }

  /** By the token itself; counts a wrong one against the address. */
  Verdict byToken(String offered, String address) {
    if (!wrong.allows(address)) {
      return new Verdict.RateLimited();
    }
    if (token.matches(offered)) {
      return new Verdict.Admitted(() -> token.matches(offered));
    }
    wrong.note(address);
    LOG.warn("Refused a wrong viewer token for the status page address={}", address);
    return new Verdict.Refused(
        token.present()
            ? "This is not the viewer token of this node"
            : "This node has no viewer token: sign in with a pass or a client certificate");
  }

  private boolean stillKnown(SSLSession session) {
    return certificates.identify(session) instanceof Identification.Known;
  }

  private boolean stillKnown(X509Certificate certificate) {
    return passes.identify(certificate) instanceof Identification.Known;
  }

  private boolean signedIn(String cookie) {
    return signIns
        .find(cookie)
        .filter(credential ->
            switch (credential) {
              case Credential.Token _ -> token.admits(cookie, clock.instant());
              case Credential.Pass(X509Certificate signer) -> stillKnown(signer);
            })
        .isPresent();
  }

  static boolean showsCertificate(SSLSession session) {
    try {
      return session.getPeerCertificates().length > 0;
    } catch (SSLPeerUnverifiedException e) {
      return false;
    }
  }
}

package io.understudy.controller.webapi;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Value;
import com.google.protobuf.util.JsonFormat;
import io.understudy.controller.client.ExitCode;
import io.understudy.controller.client.Failure;
import io.understudy.oauth.RequestStamp;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.BiFunction;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** Sends signed requests to IBKR's Web API. */
public final class IbkrClient {
  private static final Duration ANSWER_MAX = Duration.ofSeconds(15);
  private static final int QUOTE_MAX = 200;

  private final URI upstream;
  private final InstantSource clock;
  private final SecureRandom random = new SecureRandom();

  /**
   * @param upstream IBKR's address, without a path
   */
  public IbkrClient(URI upstream, InstantSource clock) {
    this.upstream = upstream;
    this.clock = clock;
  }

  /**
   * @param json has no fields when the body is not a JSON object
   */
  record Response(int status, Value json) {
    Value field(String name) {
      return json.getStructValue().getFieldsOrDefault(name, Value.getDefaultInstance());
    }

    boolean ok() {
      return status == 200 && error().isEmpty();
    }

    /** The status, with IBKR's own reason if it gives one. */
    String quoted() {
      String reason = error().isEmpty() ? field("fail").getStringValue() : error();
      String line = reason.replaceAll("\\p{Cntrl}", " ");
      return line.isBlank()
          ? Integer.toString(status)
          : status + ": \"" + line.substring(0, Math.min(line.length(), QUOTE_MAX)) + "\"";
    }

    private String error() {
      return field("error").getStringValue();
    }
  }

  Instant now() {
    return clock.instant();
  }

  /**
   * @param target path and query
   * @param body JSON, or empty
   * @param signer makes the header Authorization
   */
  Response ask(
      String method, String target, String body, BiFunction<URI, RequestStamp, String> signer) {
    URI address = URI.create(upstream + target);
    try (HttpClient client =
        HttpClient.newBuilder()
            .sslContext(publicAuthorities())
            .connectTimeout(ANSWER_MAX)
            .build()) {
      HttpRequest.Builder request =
          HttpRequest.newBuilder(address)
              .timeout(ANSWER_MAX)
              .header("User-Agent", "understudy")
              .header("Authorization", signer.apply(address, RequestStamp.of(now(), random)))
              .method(method, HttpRequest.BodyPublishers.ofString(body));
      if (!body.isEmpty()) {
        request.header("Content-Type", "application/json");
      }
      HttpResponse<String> answer =
          client.send(request.build(), HttpResponse.BodyHandlers.ofString());
      return new Response(answer.statusCode(), json(answer.body()));
    } catch (IOException _) {
      throw new Failure(
          ExitCode.UNREACHABLE, "UNREACHABLE", upstream + " cannot be reached from here.");
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw Failure.aborted("Interrupted.");
    }
  }

  private static Value json(String text) {
    try {
      Value.Builder value = Value.newBuilder();
      JsonFormat.parser().merge(text, value);
      return value.build();
    } catch (InvalidProtocolBufferException _) {
      return Value.getDefaultInstance();
    }
  }

  /** The rest of this program trusts the authority of the cluster alone; IBKR has a public one. */
  private static SSLContext publicAuthorities() throws IOException {
    try {
      Path file = Path.of(System.getProperty("java.home"), "lib", "security", "cacerts");
      TrustManagerFactory trust =
          TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      trust.init(KeyStore.getInstance(file.toFile(), (char[]) null));
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, trust.getTrustManagers(), null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IOException("the authorities of Java cannot be read", e);
    }
  }
}

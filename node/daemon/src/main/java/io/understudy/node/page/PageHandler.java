package io.understudy.node.page;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.netty.handler.timeout.IdleStateEvent;
import io.understudy.node.page.Admission.Verdict;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers the requests of one connection, on the event loop; nothing here waits. Only admitted
 * callers get what concerns the cluster, and the runbooks; the form, its style and the script,
 * which reveal nothing, are open to all.
 */
final class PageHandler extends SimpleChannelInboundHandler<FullHttpRequest> {
  static final String IDLE = "idle";

  /** Nothing from elsewhere, nothing inline; the picture in the tab is a data address. */
  static final String POLICY =
      "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self';"
          + " img-src 'self' data:; form-action 'self'; base-uri 'none'; frame-ancestors 'none'";

  private static final Logger LOG = LoggerFactory.getLogger(PageHandler.class);
  private static final String TEXT = "text/plain; charset=utf-8";
  private static final String RETRY_AFTER_SECONDS = "60";
  private static final Pattern BY_ADDRESS =
      Pattern.compile("([0-9.]+|\\[[0-9a-f:]+]|localhost)(:[0-9]+)?");
  private static final String SENTENCE = "<!-- sentence -->";
  private static final String SIGNED_OUT =
      "You are signed out of this node. Each other node has its own sign-in";

  private final Supplier<SSLSession> session;
  private final Admission admission;
  private final PageFeed feed;
  private final PageApi api;
  private @Nullable ViewerStream stream;
  private boolean answering;

  PageHandler(Supplier<SSLSession> session, Admission admission, PageFeed feed, PageApi api) {
    this.api = api;
    this.session = session;
    this.admission = admission;
    this.feed = feed;
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, FullHttpRequest request) {
    if (stream != null || answering || !request.decoderResult().isSuccess()) {
      // A stream accepts no further request, and malformed HTTP gets no answer. Answers to a client
      // that keeps sending and never reads would fill the daemon's memory.
      var _ = context.close();
      return;
    }
    String path = new QueryStringDecoder(request.uri()).path();
    boolean reads =
        request.method().equals(HttpMethod.GET) || request.method().equals(HttpMethod.HEAD);
    if (path.startsWith("/api/")) {
      api(context, request, path, reads);
    } else if (request.method().equals(HttpMethod.POST)) {
      post(context, request, path);
    } else if (!reads) {
      FullHttpResponse response = text(HttpResponseStatus.METHOD_NOT_ALLOWED, "GET, HEAD or POST");
      response.headers().set(HttpHeaderNames.ALLOW, "GET, HEAD, POST");
      send(context, request, response);
    } else {
      get(context, request, path);
    }
  }

  private void api(
      ChannelHandlerContext context, FullHttpRequest request, String path, boolean reads) {
    answering = true;
    // The answer may come after the request's body is released; its method and headers remain.
    var _ =
        answer(context, request, path, reads)
            .thenAcceptAsync(response -> send(context, request, response), context.executor());
  }

  private CompletableFuture<FullHttpResponse> answer(
      ChannelHandlerContext context, FullHttpRequest request, String path, boolean reads) {
    HttpHeaders headers = request.headers();
    boolean status = path.equals("/api/status");
    if (status ? !reads : !request.method().equals(HttpMethod.POST)) {
      FullHttpResponse response =
          json(PageApi.error(405, "METHOD_NOT_ALLOWED", "GET /api/status, or POST a command"));
      response.headers().set(HttpHeaderNames.ALLOW, status ? "GET, HEAD" : "POST");
      return CompletableFuture.completedFuture(response);
    }
    if (!ownOrigin(headers)) {
      return error(403, "FOREIGN_ORIGIN", "Pages of other sites may not use this API");
    }
    return switch (admission.of(session.get(), headers, address(context))) {
      case Verdict.Refused(String sentence) -> error(401, "UNAUTHENTICATED", sentence);
      case Verdict.RateLimited _ ->
          error(
              429, "TOO_MANY_REQUESTS", "There were too many wrong tokens: try again in a minute");
      case Verdict.Admitted admitted ->
          status
              ? CompletableFuture.completedFuture(json(api.status(admitted.caller())))
              : command(request, path, admitted);
    };
  }

  private CompletableFuture<FullHttpResponse> command(
      FullHttpRequest request, String path, Verdict.Admitted admitted) {
    if (!"application/json".equalsIgnoreCase(String.valueOf(HttpUtil.getMimeType(request)))) {
      return error(415, "NOT_JSON", "Send the header Content-Type: application/json");
    }
    if (path.equals("/api/visit")) {
      FullHttpResponse response = json(api.status(admitted.caller()));
      admitted
          .signer()
          .map(signer -> admission.signInWithPass(request.headers(), signer))
          .ifPresent(cookie -> SignInCookie.set(request.headers(), response.headers(), cookie));
      return CompletableFuture.completedFuture(response);
    }
    // A browser shows its certificate also under a foreign name that resolves to this node.
    if (admitted.signer().isEmpty()
        && request.headers().contains(HttpHeaderNames.ORIGIN)
        && !BY_ADDRESS.matcher(request.headers().get(HttpHeaderNames.HOST, "")).matches()) {
      return error(403, "FOREIGN_ORIGIN", "Open the page by the node's address, or use a pass");
    }
    return api.post(path, admitted.caller(), ByteBufUtil.getBytes(request.content()))
        .thenApply(PageHandler::json);
  }

  private static CompletableFuture<FullHttpResponse> error(
      int status, String code, String message) {
    return CompletableFuture.completedFuture(json(PageApi.error(status, code, message)));
  }

  private static FullHttpResponse json(PageApi.Answer answer) {
    return response(
        HttpResponseStatus.valueOf(answer.status()),
        "application/json",
        (answer.body() + "\n").getBytes(UTF_8));
  }

  private void get(ChannelHandlerContext context, FullHttpRequest request, String path) {
    Optional<Resource> part = Resource.part(path);
    if (part.isPresent()) {
      send(context, request, resource(part.orElseThrow()));
      return;
    }
    switch (admission.of(session.get(), request.headers(), address(context))) {
      case Verdict.Admitted admitted -> show(context, request, path, admitted.stands());
      case Verdict.Refused(String sentence) -> {
        String why = path.equals("/sign-out") ? SIGNED_OUT : sentence;
        send(context, request, refusal(HttpResponseStatus.UNAUTHORIZED, why, path));
      }
      case Verdict.RateLimited _ -> send(context, request, unheard(path));
    }
  }

  private void show(
      ChannelHandlerContext context, FullHttpRequest request, String path, BooleanSupplier stands) {
    switch (path) {
      case "/" -> send(context, request, resource(Resource.PAGE));
      case "/sign-in", "/sign-out" -> send(context, request, redirect("/"));
      case "/status.json" -> send(context, request, document(feed.document()));
      case "/interruptions.json" -> send(context, request, document(feed.interruptions()));
      case "/events" -> {
        if (request.method().equals(HttpMethod.HEAD)) {
          send(context, request, text(HttpResponseStatus.OK, ""));
        } else if (feed.reserveSlot()) {
          context.channel().closeFuture().addListener(_ -> feed.leavePlace());
          open(context, stands);
        } else {
          send(
              context,
              request,
              text(
                  HttpResponseStatus.SERVICE_UNAVAILABLE,
                  "this node already serves its maximum of %d open pages: close one"
                      .formatted(PageFeed.VIEWERS_MAX)));
        }
      }
      default -> send(context, request, manual(path));
    }
  }

  private static FullHttpResponse manual(String path) {
    return Manual.at(path)
        .map(file -> response(HttpResponseStatus.OK, file.contentType(), file.content()))
        .orElseGet(() ->
            notice(
                HttpResponseStatus.NOT_FOUND,
                "Page not found",
                "This node has no page at this address."));
  }

  private void open(ChannelHandlerContext context, BooleanSupplier stands) {
    HttpResponse head = new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.OK);
    head.headers().set(HttpHeaderNames.CONTENT_TYPE, "text/event-stream; charset=utf-8");
    guard(head.headers());
    HttpUtil.setTransferEncodingChunked(head, true);
    context.pipeline().remove(IDLE);
    var _ = context.writeAndFlush(head);
    ViewerStream opened = new ViewerStream(context.channel(), stands);
    stream = opened;
    feed.add(opened);
  }

  private void post(ChannelHandlerContext context, FullHttpRequest request, String path) {
    if (!ownOrigin(request.headers())) {
      send(context, request, text(HttpResponseStatus.FORBIDDEN, "other sites may not post here"));
      return;
    }
    switch (path) {
      case "/sign-in" -> signIn(context, request);
      case "/sign-out" -> signOut(context, request);
      default -> send(context, request, text(HttpResponseStatus.NOT_FOUND, "nothing to do here"));
    }
  }

  private void signIn(ChannelHandlerContext context, FullHttpRequest request) {
    String offered = field(request, "token").orElse("");
    String next = field(request, "next").filter(Manual::isAddress).orElse("/");
    FullHttpResponse response =
        switch (admission.byToken(offered, address(context))) {
          case Verdict.Admitted _ -> {
            FullHttpResponse redirect = redirect(next);
            admission
                .signInWithToken(request.headers())
                .ifPresent(
                    cookie -> SignInCookie.set(request.headers(), redirect.headers(), cookie));
            yield redirect;
          }
          case Verdict.Refused(String sentence) ->
              refusal(HttpResponseStatus.UNAUTHORIZED, sentence, next);
          case Verdict.RateLimited _ -> unheard(next);
        };
    send(context, request, response);
  }

  private void signOut(ChannelHandlerContext context, FullHttpRequest request) {
    admission.signOut(request.headers());
    FullHttpResponse response =
        Admission.showsCertificate(session.get())
            ? notice(
                HttpResponseStatus.OK,
                "Still signed in",
                "This browser signs in with a client certificate. To sign out, remove the"
                    + " certificate from the browser, and restart the browser.")
            : redirect("/sign-out");
    SignInCookie.remove(request.headers(), response.headers());
    send(context, request, response);
  }

  private static Optional<String> field(FullHttpRequest form, String name) {
    return Optional.ofNullable(
            new QueryStringDecoder("?" + form.content().toString(UTF_8)).parameters().get(name))
        .map(values -> values.getFirst().strip());
  }

  /** Another site must not submit the form. Browsers name the origin of the request. */
  private static boolean ownOrigin(HttpHeaders headers) {
    String origin = headers.get(HttpHeaderNames.ORIGIN);
    return origin == null || origin.equals("https://" + headers.get(HttpHeaderNames.HOST));
  }

  private static FullHttpResponse redirect(String path) {
    FullHttpResponse response = text(HttpResponseStatus.SEE_OTHER, "");
    response.headers().set(HttpHeaderNames.LOCATION, path);
    return response;
  }

  private FullHttpResponse unheard(String path) {
    FullHttpResponse response =
        refusal(
            HttpResponseStatus.TOO_MANY_REQUESTS,
            "There were too many wrong tokens: try again in a minute",
            path);
    response.headers().set(HttpHeaderNames.RETRY_AFTER, RETRY_AFTER_SECONDS);
    return response;
  }

  /** Includes the sign-in form if a browser would show it. The sentences come from this program. */
  private static FullHttpResponse refusal(HttpResponseStatus status, String sentence, String path) {
    boolean data = path.equals("/events") || path.endsWith(".json");
    String next = Manual.isAddress(path) ? path : "/";
    FullHttpResponse response =
        data
            ? text(status, sentence)
            : response(
                status, Resource.SIGN_IN.contentType(), form(sentence, next).getBytes(UTF_8));
    response.headers().set(HttpHeaderNames.WWW_AUTHENTICATE, "Bearer realm=\"understudy\"");
    return response;
  }

  /** After the sign-in, the browser goes on to the page that it has asked for. */
  private static String form(String sentence, String next) {
    return Resource.SIGN_IN
        .text()
        .replace(nextField("/"), nextField(next))
        .replace(SENTENCE, escaped(sentence));
  }

  private static FullHttpResponse notice(HttpResponseStatus status, String title, String sentence) {
    String page = Resource.NOTICE.text().replace("TITLE", title).replace(SENTENCE, sentence);
    return response(status, Resource.NOTICE.contentType(), page.getBytes(UTF_8));
  }

  private static String nextField(String path) {
    return "name=\"next\" value=\"" + path + "\"";
  }

  /** A certificate's name may be part of a sentence. */
  private static String escaped(String text) {
    return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
  }

  private static FullHttpResponse document(String json) {
    return response(HttpResponseStatus.OK, "application/json", json.getBytes(UTF_8));
  }

  private static FullHttpResponse resource(Resource resource) {
    return response(HttpResponseStatus.OK, resource.contentType(), resource.text().getBytes(UTF_8));
  }

  private static FullHttpResponse text(HttpResponseStatus status, String line) {
    return response(status, TEXT, (line.isEmpty() ? "" : line + "\n").getBytes(UTF_8));
  }

  private static FullHttpResponse response(
      HttpResponseStatus status, String contentType, byte[] body) {
    FullHttpResponse response =
        new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, status, Unpooled.wrappedBuffer(body));
    response.headers().set(HttpHeaderNames.CONTENT_TYPE, contentType);
    response.headers().setInt(HttpHeaderNames.CONTENT_LENGTH, body.length);
    guard(response.headers());
    return response;
  }

  private static void guard(HttpHeaders headers) {
    headers.set(HttpHeaderNames.CONTENT_SECURITY_POLICY, POLICY);
    headers.set(HttpHeaderNames.CACHE_CONTROL, "no-store");
    headers.set("X-Content-Type-Options", "nosniff");
    headers.set("X-Frame-Options", "DENY");
    headers.set("Referrer-Policy", "same-origin");
    headers.set("Cross-Origin-Opener-Policy", "same-origin");
    headers.set("Cross-Origin-Resource-Policy", "same-origin");
  }

  private void send(
      ChannelHandlerContext context, FullHttpRequest request, FullHttpResponse response) {
    boolean stays = HttpUtil.isKeepAlive(request);
    if (request.method().equals(HttpMethod.HEAD)) {
      response.content().clear();
    }
    HttpUtil.setKeepAlive(response, stays);
    answering = true;
    var written = context.writeAndFlush(response);
    var _ = written.addListener(_ -> answering = false);
    if (!stays) {
      var _ = written.addListener(ChannelFutureListener.CLOSE);
    }
  }

  private static String address(ChannelHandlerContext context) {
    return context.channel() instanceof SocketChannel socket
        ? ConnectionLimit.address(socket)
        : "unknown";
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext context) throws Exception {
    if (stream != null && context.channel().isWritable()) {
      stream.flush();
    }
    super.channelWritabilityChanged(context);
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) throws Exception {
    if (event instanceof IdleStateEvent) {
      var _ = context.close();
    }
    super.userEventTriggered(context, event);
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    LOG.debug("Closed a connection of the status page", cause);
    var _ = context.close();
  }
}

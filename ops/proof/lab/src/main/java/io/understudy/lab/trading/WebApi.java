package io.understudy.lab.trading;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.SocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;

/**
 * IBKR's Web API, over TLS. Sends requests of the size of an order, and in between asks for a page
 * that the gateway program or the daemon has itself.
 *
 * <p>As soon as it is served, it also asks for the accounts, as programs do when they start. IBKR
 * allows that once in five seconds, and the daemon has just asked. So the request waits for its
 * turn, on a connection of its own, and must not delay the orders or bring a ban.
 */
final class WebApi implements TradingApi {
  private static final Duration ACCOUNTS_PAUSE = Duration.ofSeconds(6);
  private static final Duration NEVER = Duration.ofDays(365);
  private static final int ACCOUNTS_WAIT_MILLIS = 15_000;
  private static final int BODY_BYTES_MAX = 1 << 20;

  private final SSLSocketFactory tls;
  private final byte[] order;
  private final byte[] accounts = request("/v1/api/portfolio/accounts");
  private final byte[] page;

  /** When the accounts may be asked for again, by {@link System#nanoTime}. */
  private long accountsFrom = System.nanoTime();

  /**
   * @param page that is answered without IBKR
   */
  WebApi(SSLSocketFactory tls, String account, String page) {
    this.tls = tls;
    this.page = request(page);
    this.order = order(account);
  }

  @Override
  public Talk begin(Socket socket) throws IOException {
    return new Connection(socket);
  }

  /** IBKR answers the question for the accounts once in five seconds, and the other one asks it. */
  @Override
  public TradingApi besideAnother() {
    accountsFrom = System.nanoTime() + NEVER.toNanos();
    return this;
  }

  @Override
  public int requestBytes() {
    return order.length;
  }

  /** IBKR's limits concern what reaches it, and pages do not. */
  @Override
  public Duration pauseMin() {
    return Duration.ZERO;
  }

  private void askForAccounts(SocketAddress relay) {
    try (Socket plain = new Socket()) {
      plain.connect(relay, ACCOUNTS_WAIT_MILLIS);
      plain.setSoTimeout(ACCOUNTS_WAIT_MILLIS);
      try (Connection connection = new Connection(plain)) {
        var _ = connection.ask(accounts);
      }
    } catch (IOException | NumberFormatException _) {
      // The gate was shut meanwhile. The broker judges what has reached it.
    }
  }

  private final class Connection implements Talk {
    private final SSLSocket socket;
    private final InputStream in;
    private boolean open;
    private boolean served;
    private int lastStatus;

    Connection(Socket plain) throws IOException {
      socket = (SSLSocket) tls.createSocket(plain, "localhost", plain.getPort(), true);
      // A kernel takes connections for a frozen program: only now has the program answered.
      socket.startHandshake();
      in = new BufferedInputStream(socket.getInputStream());
    }

    @Override
    public boolean order() throws IOException {
      boolean answered = passesOrders() && ask(order);
      if (answered && !served && accountsFrom - System.nanoTime() <= 0) {
        accountsFrom = System.nanoTime() + ACCOUNTS_PAUSE.toNanos();
        SocketAddress relay = socket.getRemoteSocketAddress();
        var _ = Thread.ofVirtual().name("accounts").start(() -> askForAccounts(relay));
      }
      served |= answered;
      return answered;
    }

    @Override
    public boolean query() throws IOException {
      return passesOrders() && ask(page);
    }

    /** A read stands for the order, and reads already pass while the node compares positions. */
    private boolean passesOrders() throws IOException {
      open = open || ask(request("/")) || !wasTurnedAway();
      return open;
    }

    private boolean ask(byte[] request) throws IOException {
      socket.getOutputStream().write(request);
      lastStatus = readAnswer(in);
      return lastStatus == 200;
    }

    @Override
    public boolean wasTurnedAway() {
      return lastStatus == 503;
    }

    @Override
    public void close() throws IOException {
      socket.close();
    }
  }

  /**
   * Reads one response to its end, so that the connection can be used again; returns the status.
   */
  private static int readAnswer(InputStream in) throws IOException {
    String[] parts = readLine(in).split(" ", 3);
    if (parts.length < 2) {
      throw new IOException("Not an HTTP response");
    }
    long length = -1;
    boolean chunked = false;
    for (String line = readLine(in); !line.isEmpty(); line = readLine(in)) {
      String header = line.toLowerCase(Locale.ROOT);
      if (header.startsWith("content-length:")) {
        length = Long.parseLong(header.substring("content-length:".length()).strip());
      }
      chunked |= header.startsWith("transfer-encoding:") && header.endsWith("chunked");
    }
    if (chunked) {
      skipChunks(in);
    } else {
      skip(in, length);
    }
    return Integer.parseInt(parts[1]);
  }

  private static void skipChunks(InputStream in) throws IOException {
    for (long size = chunkSize(in); size > 0; size = chunkSize(in)) {
      skip(in, size);
      var _ = readLine(in);
    }
    var _ = readLine(in);
  }

  private static long chunkSize(InputStream in) throws IOException {
    return Long.parseLong(readLine(in).strip(), 16);
  }

  private static void skip(InputStream in, long length) throws IOException {
    if (length < 0 || length > BODY_BYTES_MAX) {
      throw new IOException("A response without a usable length");
    }
    in.skipNBytes(length);
  }

  private static String readLine(InputStream in) throws IOException {
    StringBuilder line = new StringBuilder();
    for (int c = in.read(); c != '\n'; c = in.read()) {
      if (c < 0 || line.length() > 8_192) {
        throw new IOException("The connection ended within a response");
      }
      if (c != '\r') {
        line.append((char) c);
      }
    }
    return line.toString();
  }

  /**
   * An order is sent in a header: the simulated broker takes none, and only the bytes matter here.
   */
  private static byte[] order(String account) {
    String order =
        """
        {"acctId":"%s","conid":265598,"cOID":"demo-0001","orderType":"LMT","side":"BUY","tif":"DAY",
        "ticker":"AAPL","price":185.25,"quantity":100,"outsideRTH":false,"useAdaptive":false}
        """
            .formatted(account)
            .replace("\n", "");
    return request("/v1/api/iserver/accounts", "X-Lab-Order: " + order);
  }

  private static byte[] request(String path, String... headers) {
    return Stream.concat(
            Stream.of(
                "GET " + path + " HTTP/1.1",
                "Host: localhost",
                "User-Agent: understudy-lab",
                "Accept: application/json"),
            Stream.of(headers))
        .collect(Collectors.joining("\r\n", "", "\r\n\r\n"))
        .getBytes(StandardCharsets.US_ASCII);
  }
}

package io.understudy.lab.trading;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * A trading program that sends one order to each of some ports, and prints what it was answered. It
 * needs only a Java and {@link #CLASSES}, so any user of a host can run it.
 *
 * <p>{@code SingleOrders ACCOUNT [tws|web ADDRESS PORT NUMBER]...}: the number is the order's
 * reference, and the client's id. With {@code tws-read} or {@code web-read} it only reads.
 */
public final class SingleOrders {
  public static final List<Class<?>> CLASSES = List.of(SingleOrders.class, AnyCertificate.class);

  public static final String READ = "the read was answered";
  public static final String REFUSAL = "Understudy refuses orders while";

  private static final int ANSWER_MILLIS = 15_000;
  private static final String NEXT_ORDER = "9\0";
  private static final String ORDER_STATUS = "3\0";
  private static final String NOTICE = "4\0";
  private static final String OPEN_ORDERS_END = "53\0";

  private SingleOrders() {}

  public static void main(String[] arguments) {
    String account = arguments[0];
    for (int i = 1; i < arguments.length; i += 4) {
      InetSocketAddress address =
          new InetSocketAddress(arguments[i + 1], Integer.parseInt(arguments[i + 2]));
      String number = arguments[i + 3];
      try (Socket socket = new Socket()) {
        socket.connect(address, ANSWER_MILLIS);
        socket.setSoTimeout(ANSWER_MILLIS);
        String answer =
            switch (arguments[i]) {
              case "tws" -> tws(socket, account, number);
              case "web" -> web(socket, account, number);
              case "tws-read" -> twsRead(socket, number);
              case "web-read" -> webRead(socket);
              default -> throw new IllegalArgumentException("Unknown API: " + arguments[i]);
            };
        System.out.printf("%s at %s: %s%n", number, address, answer);
      } catch (IOException e) {
        System.out.printf("%s at %s: %s%n", number, address, e);
      }
    }
  }

  private static String web(Socket plain, String account, String number) throws IOException {
    String order =
        """
        {"orders": [{"conid": 265598, "cOID": "%s", "orderType": "LMT", "side": "BUY", "tif": "DAY",
        "quantity": 1, "price": 1.5}]}
        """
            .formatted(number);
    String request =
        """
        POST /v1/api/iserver/account/%s/orders HTTP/1.1\r
        Host: localhost\r
        User-Agent: understudy-lab\r
        Content-Type: application/json\r
        Content-Length: %d\r
        \r
        %s\
        """
            .formatted(account, order.length(), order);
    return status(plain, request);
  }

  private static String webRead(Socket plain) throws IOException {
    String request =
        """
        GET /v1/api/iserver/accounts HTTP/1.1\r
        Host: localhost\r
        User-Agent: understudy-lab\r
        \r
        """;
    String status = status(plain, request);
    return status.endsWith("200") ? READ : status;
  }

  private static String status(Socket plain, String request) throws IOException {
    try (Socket socket =
        AnyCertificate.socketFactory().createSocket(plain, "localhost", plain.getPort(), true)) {
      socket.getOutputStream().write(request.getBytes(US_ASCII));
      return new String(socket.getInputStream().readNBytes("HTTP/1.1 200".length()), US_ASCII);
    }
  }

  private static void greet(Socket socket, String number) throws IOException {
    socket.getOutputStream().write("API\0".getBytes(US_ASCII));
    send(socket, "v151..176");
    var _ = await(socket, "");
    send(socket, "71,2,%s,,".formatted(number));
    var _ = await(socket, NEXT_ORDER);
  }

  private static String twsRead(Socket socket, String number) throws IOException {
    greet(socket, number);
    send(socket, "5,1,");
    String answer = await(socket, OPEN_ORDERS_END);
    return answer.startsWith(OPEN_ORDERS_END) ? READ : answer;
  }

  private static String tws(Socket socket, String account, String number) throws IOException {
    greet(socket, number);
    send(
        socket,
        "3,1,265598,AAPL,STK,,0,,,SMART,,USD,,,,,BUY,1,LMT,1,,GTC,,%s,,0,%s,1,"
            .formatted(account, number));
    String status = await(socket, ORDER_STATUS);
    // The reason for a rejection follows its status.
    return (status.contains("Inactive") ? await(socket, NOTICE) : status).replace('\0', ' ');
  }

  /** A comma ends each field. */
  private static void send(Socket socket, String fields) throws IOException {
    byte[] text = fields.replace(',', '\0').getBytes(US_ASCII);
    socket
        .getOutputStream()
        .write(ByteBuffer.allocate(4 + text.length).putInt(text.length).put(text).array());
  }

  private static String await(Socket socket, String beginning) throws IOException {
    DataInputStream in = new DataInputStream(socket.getInputStream());
    while (true) {
      String message = new String(in.readNBytes(in.readInt()), US_ASCII);
      if (message.startsWith(beginning) || message.contains(REFUSAL)) {
        return message;
      }
    }
  }
}

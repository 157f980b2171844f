package io.understudy.node.driver.relay;

import com.google.common.collect.ImmutableList;
import com.google.common.primitives.Bytes;
import com.google.common.primitives.Ints;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.ToLongFunction;

/**
 * What a relay puts in front of a connection that it passes on: a header of the PROXY protocol,
 * version 2. No client begins like that: TLS begins with 0x16, and the TWS API with "API".
 *
 * <p>Only three forms count as a header: without addresses, with those of TCP over IPv4, and with
 * those of TCP over IPv6. So a header has at most 52 bytes.
 *
 * @param length of the whole header
 * @param client the address that it names
 * @param seal of that address. It takes the place of the destination, which no version reads
 */
record ProxyHeader(int length, Optional<InetSocketAddress> client, long seal) {

  private static final long SEAL_MASK = (1L << (Integer.SIZE + Short.SIZE)) - 1;

  /** The signature, then version 2 and the command PROXY. */
  private static final byte[] START = {
    '\r', '\n', '\r', '\n', 0, '\r', '\n', 'Q', 'U', 'I', 'T', '\n', 0x21
  };

  private static final int FIXED_LENGTH = 16;
  private static final Form EMPTY = new Form(0x00, 0);
  private static final Form TCP4 = new Form(0x11, 4);
  private static final Form TCP6 = new Form(0x21, 16);
  private static final ImmutableList<Form> FORMS = ImmutableList.of(EMPTY, TCP4, TCP6);

  /** After the fixed part come the source's address, the destination's, and their two ports. */
  private record Form(int family, int addressLength) {
    int length() {
      return FIXED_LENGTH + (addressLength == 0 ? 0 : 2 * (addressLength + Short.BYTES));
    }

    byte[] fixedPart() {
      return Bytes.concat(START, new byte[] {(byte) family, 0, (byte) (length() - FIXED_LENGTH)});
    }

    boolean begins(ByteBuf bytes) {
      int known = Math.min(bytes.readableBytes(), FIXED_LENGTH);
      return Arrays.equals(
          ByteBufUtil.getBytes(bytes, bytes.readerIndex(), known), 0, known, fixedPart(), 0, known);
    }
  }

  /** The form that every relay reads which takes connections of other relays. */
  static ByteBuf empty() {
    return Unpooled.wrappedBuffer(EMPTY.fixedPart());
  }

  static ByteBuf naming(InetSocketAddress client, ToLongFunction<String> sealing) {
    long seal = sealOf(client, sealing);
    byte[] source = client.getAddress().getAddress();
    Form form = source.length == TCP4.addressLength() ? TCP4 : TCP6;
    return Unpooled.wrappedBuffer(
        ByteBuffer.allocate(form.length())
            .put(form.fixedPart())
            .put(source)
            .put(Arrays.copyOf(Ints.toByteArray((int) (seal >> Short.SIZE)), source.length))
            .putShort((short) client.getPort())
            .putShort((short) seal)
            .array());
  }

  /** Whether the bytes may be the beginning of a header, or a header with nothing after it. */
  static boolean mayBeAllOf(ByteBuf bytes) {
    return FORMS.stream()
        .anyMatch(form -> bytes.readableBytes() <= form.length() && form.begins(bytes));
  }

  /** The complete header that the bytes begin with. Leaves them as they are. */
  static Optional<ProxyHeader> of(ByteBuf bytes) {
    return FORMS.stream()
        .filter(form -> bytes.readableBytes() >= form.length() && form.begins(bytes))
        .findFirst()
        .map(form -> new ProxyHeader(form.length(), source(form, bytes), seal(form, bytes)));
  }

  /** The client's address, if a node has named it and not another user of its host. */
  Optional<InetSocketAddress> sealedClient(ToLongFunction<String> sealing) {
    return client.filter(address -> sealOf(address, sealing) == seal);
  }

  private static long sealOf(InetSocketAddress client, ToLongFunction<String> sealing) {
    return sealing.applyAsLong(Arrays.toString(client.getAddress().getAddress()) + client.getPort())
        & SEAL_MASK;
  }

  private static long seal(Form form, ByteBuf bytes) {
    int at = bytes.readerIndex();
    return form.equals(EMPTY)
        ? 0
        : (bytes.getUnsignedInt(at + FIXED_LENGTH + form.addressLength()) << Short.SIZE)
            | bytes.getUnsignedShort(at + form.length() - Short.BYTES);
  }

  private static Optional<InetSocketAddress> source(Form form, ByteBuf bytes) {
    if (form.equals(EMPTY)) {
      return Optional.empty();
    }
    int at = bytes.readerIndex() + FIXED_LENGTH;
    try {
      return Optional.of(
          new InetSocketAddress(
              InetAddress.getByAddress(ByteBufUtil.getBytes(bytes, at, form.addressLength())),
              bytes.getUnsignedShort(at + 2 * form.addressLength())));
    } catch (UnknownHostException e) {
      throw new IllegalStateException("an address of " + form.addressLength() + " bytes", e);
    }
  }
}

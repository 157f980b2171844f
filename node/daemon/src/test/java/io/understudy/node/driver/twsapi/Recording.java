package io.understudy.node.driver.twsapi;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.io.Resources;
import com.google.common.primitives.Bytes;
import com.google.common.primitives.Ints;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;

/**
 * Messages that a gateway of that version sent, as text: each field ends with a bar. See the README
 * beside the files.
 */
record Recording(int version, ImmutableList<String> messages) {
  static Recording load(String name) {
    try {
      return new Recording(
          Integer.parseInt(Splitter.on('-').splitToList(name).get(1)),
          Resources.readLines(
                  Resources.getResource(Recording.class, name + ".txt"), StandardCharsets.UTF_8)
              .stream()
              .filter(line -> !line.isEmpty() && !line.startsWith("#"))
              .collect(ImmutableList.toImmutableList()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  Recording and(String... more) {
    return new Recording(
        version, ImmutableList.<String>builder().addAll(messages).add(more).build());
  }

  static byte[] bytes(String message) {
    return message.replace('|', '\0').getBytes(StandardCharsets.UTF_8);
  }

  static byte[] frame(String message) {
    byte[] bytes = bytes(message);
    return Bytes.concat(Ints.toByteArray(bytes.length), bytes);
  }

  boolean isGreeting(String message) {
    return message.startsWith(version + "|");
  }

  /** The frames with which the gateway answers such a request; what has no end gets one. */
  byte[] answer(String request) {
    ImmutableList<String> fields = ImmutableList.copyOf(Splitter.on('|').split(request));
    return frames(
        switch (fields.getFirst()) {
          case "hello" -> Stream.of(version + "|20260102 10:00:00 British Summer Time|");
          case "71" -> Stream.concat(ofKind("15", "9"), ofKind("4").filter(Recording::isGeneral));
          case "49" -> Stream.of("49|1|1752606307|");
          case "61" -> Stream.concat(ofKind("61"), Stream.of("62|1|"));
          case "16" -> Stream.concat(ofKind("5", "3"), Stream.of("53|1|"));
          case "62" -> {
            String id = fields.get(2);
            yield Stream.concat(
                ofKind("63").map(line -> line.replaceFirst("^63\\|1\\|\\d+", "63|1|" + id)),
                Stream.of("64|1|" + id + "|"));
          }
          default -> Stream.of();
        });
  }

  static byte[] frames(Stream<String> messages) {
    return Bytes.concat(messages.map(Recording::frame).toArray(byte[][]::new));
  }

  private Stream<String> ofKind(String... kinds) {
    ImmutableSet<String> wanted = ImmutableSet.copyOf(kinds);
    return messages.stream().filter(line -> wanted.contains(line.substring(0, line.indexOf('|'))));
  }

  private static boolean isGeneral(String notice) {
    return notice.startsWith("4|2|-1|");
  }
}

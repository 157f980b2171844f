package io.understudy.node.driver.journal;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.google.common.hash.HashFunction;
import com.google.common.hash.Hashing;
import com.google.common.reflect.TypeToken;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Optional;

/**
 * Converts a journal's lines to JSON and back without loss, except for account numbers: each
 * becomes a short name, which is the same throughout a run of the daemon. The name depends on a
 * random key that is never written, because all possible account numbers could be tried against a
 * plain hash.
 *
 * <p>It uses Jackson's generator and tree instead of its data binding: sealed interfaces,
 * package-private records and Guava's sorted maps would each need a module or an annotation in the
 * core, which could be forgotten for a new record.
 */
final class JournalCodec {
  private static final int KEY_BYTES = 32;
  private static final int NAME_DIGITS = 8;
  private static final JsonFactory JSON = new JsonFactory();
  private static final ObjectReader TREES =
      new ObjectMapper().reader().with(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);

  private final HashFunction accounts;

  JournalCodec() {
    byte[] key = new byte[KEY_BYTES];
    new SecureRandom().nextBytes(key);
    accounts = Hashing.hmacSha256(key);
  }

  /** The line, without its line end. */
  String encode(JournalLine line) {
    StringWriter text = new StringWriter();
    try (JsonGenerator out = JSON.createGenerator(text)) {
      new LineWriter(out, this::mask).write(line);
    } catch (IOException e) {
      throw new UncheckedIOException("writing into memory", e);
    }
    return text.toString();
  }

  static JournalLine decode(String line) throws MalformedLineException {
    try {
      return (JournalLine) LineReader.read(TREES.readTree(line), TypeToken.of(JournalLine.class));
    } catch (JsonProcessingException e) {
      throw new MalformedLineException("not JSON: " + e.getOriginalMessage(), e);
    }
  }

  /** The version that a line names as its writer, also if this version cannot decode the line. */
  static Optional<String> version(String line) {
    try {
      return Optional.ofNullable(TREES.readTree(line).at("/settings/version").textValue());
    } catch (JsonProcessingException _) {
      return Optional.empty();
    }
  }

  private String mask(String account) {
    if (account.isEmpty()) {
      return account;
    }
    String digest = accounts.hashString(account, StandardCharsets.UTF_8).toString();
    return "account-" + digest.substring(0, NAME_DIGITS);
  }
}

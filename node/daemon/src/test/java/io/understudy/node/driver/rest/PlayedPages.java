package io.understudy.node.driver.rest;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The gateway's pages from memory; each may answer differently the next time. */
final class PlayedPages {
  private static final ObjectMapper JSON =
      JsonMapper.builder().enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS).build();

  /** What was asked for, in order. */
  final List<String> calls = new ArrayList<>();

  private final Map<String, List<Reply>> answers = new HashMap<>();
  private final Map<String, Integer> asked = new HashMap<>();

  /**
   * @param path below {@code /v1/api}, with what follows a question mark
   * @param texts for the first, the second and each later question
   */
  PlayedPages answer(String path, String... texts) {
    List<Reply> replies = new ArrayList<>();
    for (String text : texts) {
      replies.add(reply(200, text));
    }
    var _ = answers.put("/v1/api" + path, replies);
    return this;
  }

  PlayedPages refuse(String path, int status) {
    var _ = answers.put("/v1/api" + path, List.of(reply(status, "{}")));
    return this;
  }

  Pages pages() {
    return new Pages((method, path) -> {
      calls.add(method + " " + path.replaceFirst("^/v1/api", ""));
      List<Reply> replies = answers.getOrDefault(path, List.of(reply(404, "{}")));
      int times = asked.merge(path, 1, Integer::sum);
      return replies.get(Math.min(times, replies.size()) - 1);
    });
  }

  static Reply reply(int status, String text) {
    return reply(status, text, Duration.ZERO);
  }

  static Reply reply(int status, String text, Duration waited) {
    try {
      return new Reply.Answered(
          status, JSON.readTree(text.replace('\'', '"')), text, Optional.empty(), waited);
    } catch (JsonProcessingException e) {
      throw new AssertionError(e);
    }
  }
}

package io.understudy.node.driver.endpoint;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

/** The end of a chain of stages: answers each page as a test has said, and notes the requests. */
final class ScriptedIbkr implements RequestStage {
  static final String API = "/v1/api/iserver/";
  static final Caller PROGRAM = new Caller(() -> true, () -> true);

  private final Map<String, Supplier<Response>> answers = new ConcurrentHashMap<>();
  private final List<Request> requests = new CopyOnWriteArrayList<>();

  /** IBKR's answer; apostrophes stand for quotation marks. */
  static Response answer(int status, String json) {
    return new Response(
        status, Headers.NONE, json.replace('\'', '"').getBytes(UTF_8), Response.Source.IBKR);
  }

  static Request post(String page, String json) {
    return Request.of("POST", API + page, json.replace('\'', '"'));
  }

  static Request get(String target) {
    return Request.of("GET", API + target);
  }

  void answers(String page, String json) {
    answers(page, () -> answer(200, json));
  }

  void answers(String page, Supplier<Response> answer) {
    answers.put(API + page, answer);
  }

  /** The bodies that were sent to a page. */
  List<String> bodies(String page) {
    return requests.stream()
        .filter(request -> request.page().equals(API + page))
        .map(request -> new String(request.body(), UTF_8).replace('"', '\''))
        .toList();
  }

  /** The pages that were asked for since the last call. */
  List<String> takePages() {
    List<String> pages =
        requests.stream().map(each -> each.page().substring(API.length())).toList();
    requests.clear();
    return pages;
  }

  @Override
  public Response send(Request request, Caller caller) {
    requests.add(request);
    return answers.getOrDefault(request.page(), () -> answer(503, "")).get();
  }
}

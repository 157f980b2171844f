package io.understudy.bundle.render;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.common.base.Splitter;
import java.net.URLDecoder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What each service demands of a message, by its documentation, and what its user then reads. */
final class ServiceRules {
  static final String DISCORD = "discord.com";
  static final String SLACK = "hooks.slack.com";
  static final String PUSHOVER = "api.pushover.net";
  static final String NTFY = "ntfy.sh";
  static final String TELEGRAM = "api.telegram.org";
  static final String WEBHOOK = "alerts.example.org";
  static final String HEARTBEAT = "hc.example.org";

  /** The one token, key and topic that exists. Pushover's have 30 letters and digits. */
  static final String TOKEN = "secret0123456789secret01234567";

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Pattern ACTION = Pattern.compile("\\{\\{(.*?)}}");

  private ServiceRules() {}

  record Request(String method, String host, String path, String query, String type, String body) {}

  record Message(String service, String title, String text) {}

  static final class Refusal extends Exception {
    private static final long serialVersionUID = 1;

    final int status;

    Refusal(int status, String why) {
      super(why);
      this.status = status;
    }
  }

  static Message take(Request request) throws Refusal {
    demand(request.method().equals("POST"), 405, "method not allowed");
    return switch (request.host()) {
      case DISCORD -> discord(request);
      case SLACK -> slack(request);
      case PUSHOVER -> pushover(parameters(request.query()), request.path());
      case NTFY -> ntfy(request);
      case TELEGRAM -> new Message(TELEGRAM, "", json(request).path("text").asText());
      case WEBHOOK, HEARTBEAT -> new Message(request.host(), "", json(request).toString());
      default -> throw new Refusal(503, "away");
    };
  }

  /** Alertmanager reads only the answers of Telegram and Slack. */
  static String acceptance(Request request) {
    return request.host().equals(TELEGRAM)
        ? "{\"ok\": true, \"result\": {\"message_id\": 1, \"chat\": {\"id\": -1001}}}"
        : "ok";
  }

  /** Execute Webhook, and the limits of embeds. */
  private static Message discord(Request request) throws Refusal {
    demand(request.path().equals("/api/webhooks/1/" + TOKEN), 404, "Unknown Webhook");
    JsonNode body = json(request);
    String content = body.path("content").asText();
    String title = body.at("/embeds/0/title").asText();
    String text = body.at("/embeds/0/description").asText();
    demand(!(content + title + text).isBlank(), 400, "Cannot send an empty message");
    demand(
        length(content) <= 2000 && length(title) <= 256 && length(text) <= 4096,
        400,
        "Invalid Form Body");
    return new Message(DISCORD, title, content + text);
  }

  /** Incoming webhooks. A phone's notification shows an attachment's fallback. */
  private static Message slack(Request request) throws Refusal {
    demand(request.path().equals("/services/" + TOKEN), 404, "channel_not_found");
    JsonNode body = json(request);
    String text = body.path("text").asText() + body.at("/attachments/0/text").asText();
    demand(!text.isBlank(), 400, "no_text");
    // Slack would take it, and show a mention or a link.
    demand(!text.contains("<"), 400, "a control character is not escaped");
    return new Message(SLACK, body.at("/attachments/0/fallback").asText(), text);
  }

  /** The Message API. */
  private static Message pushover(Map<String, String> given, String path) throws Refusal {
    demand(path.equals("/1/messages.json"), 404, "not found");
    demand(TOKEN.equals(given.get("token")), 400, "application token is invalid");
    demand(TOKEN.equals(given.get("user")), 400, "user identifier is invalid");
    String title = given.getOrDefault("title", "");
    String text = given.getOrDefault("message", "");
    demand(!text.isBlank() && length(text) <= 1024 && length(title) <= 250, 400, "bad message");
    demand(length(given.getOrDefault("url", "")) <= 512, 400, "url is too long");
    String priority = given.getOrDefault("priority", "0");
    demand(priority.matches("-?[12]|0"), 400, "priority is invalid");
    if (priority.equals("2")) {
      int expire = Integer.parseInt(given.getOrDefault("expire", "0"));
      demand(Integer.parseInt(given.getOrDefault("retry", "0")) >= 30, 400, "retry is too small");
      demand(expire > 0 && expire <= 10800, 400, "expire is invalid");
    }
    return new Message(PUSHOVER, title + ", priority " + priority, text);
  }

  /** Message templating, as in version 2.10 to 2.13. */
  private static Message ntfy(Request request) throws Refusal {
    demand(request.path().equals("/" + TOKEN), 403, "forbidden");
    Map<String, String> given = parameters(request.query());
    if (!"yes".equals(given.get("template"))) {
      return new Message(NTFY, "", request.body());
    }
    demand(request.body().getBytes(UTF_8).length <= 32768, 413, "JSON body too large");
    String text = filled(given.getOrDefault("message", ""), json(request));
    demand(text.getBytes(UTF_8).length <= 4096, 400, "message is too large");
    return new Message(NTFY, filled(given.getOrDefault("title", ""), json(request)), text);
  }

  /**
   * Go's templates, as far as fields, range, with, if eq, if gt (len), else and printf with a
   * precision go.
   */
  private static String filled(String template, JsonNode dot) throws Refusal {
    Matcher action = ACTION.matcher(template);
    if (!action.find()) {
      return template;
    }
    StringBuilder text = new StringBuilder(template.substring(0, action.start()));
    List<String> words = Splitter.on(' ').splitToList(action.group(1));
    if (words.size() == 1) {
      text.append(field(dot, words.getFirst()).asText("<no value>"));
      return text + filled(template.substring(action.end()), dot);
    }
    if (words.getFirst().equals("printf")) {
      demand(words.get(1).matches("\"%\\.\\d{1,3}s\""), 400, "could not execute template");
      int most = Integer.parseInt(words.get(1).replaceAll("\\D", ""));
      field(dot, words.get(2)).asText().codePoints().limit(most).forEach(text::appendCodePoint);
      return text + filled(template.substring(action.end()), dot);
    }
    int from = action.end();
    MatchResult otherwise = null;
    for (int depth = 1; depth > 0; ) {
      demand(action.find(), 400, "could not parse template");
      if (depth == 1 && action.group(1).equals("else")) {
        otherwise = action.toMatchResult();
      }
      depth +=
          action.group(1).equals("end")
              ? -1
              : action.group(1).matches("(range|with|if) .*") ? 1 : 0;
    }
    String inner = template.substring(from, otherwise == null ? action.start() : otherwise.start());
    String other = otherwise == null ? "" : template.substring(otherwise.end(), action.start());
    switch (words.getFirst()) {
      case "range" -> {
        for (JsonNode each : field(dot, words.get(1))) {
          text.append(filled(inner, each));
        }
      }
      case "with" -> {
        JsonNode value = field(dot, words.get(1));
        text.append(
            value.asText().isEmpty() || (value.isNumber() && value.asInt() == 0)
                ? ""
                : filled(inner, value));
      }
      default -> text.append(filled(holds(words, dot) ? inner : other, dot));
    }
    return text + filled(template.substring(action.end()), dot);
  }

  /** Go's len counts bytes, but a precision counts characters. */
  private static boolean holds(List<String> words, JsonNode dot) throws Refusal {
    if (String.join(" ", words).matches("if gt \\(len \\.\\) \\d+")) {
      return dot.asText().getBytes(UTF_8).length > Integer.parseInt(words.getLast());
    }
    demand(words.size() == 4 && words.get(1).equals("eq"), 400, "could not parse template");
    return field(dot, words.get(2)).toString().equals(words.get(3));
  }

  private static JsonNode field(JsonNode dot, String name) throws Refusal {
    demand(name.startsWith("."), 400, "could not parse template");
    return name.equals(".") ? dot : dot.at(name.replace('.', '/'));
  }

  private static JsonNode json(Request request) throws Refusal {
    demand(request.type().startsWith("application/json"), 400, "invalid_payload");
    try {
      return JSON.readTree(request.body());
    } catch (JsonProcessingException _) {
      throw new Refusal(400, "invalid_payload");
    }
  }

  private static Map<String, String> parameters(String query) {
    Map<String, String> parameters = new HashMap<>();
    for (String pair : Splitter.on('&').omitEmptyStrings().split(query)) {
      List<String> parts = Splitter.on('=').limit(2).splitToList(pair);
      parameters.put(parts.getFirst(), URLDecoder.decode(parts.getLast(), UTF_8));
    }
    return parameters;
  }

  private static int length(String text) {
    return text.codePointCount(0, text.length());
  }

  private static void demand(boolean holds, int status, String why) throws Refusal {
    if (!holds) {
      throw new Refusal(status, why);
    }
  }
}

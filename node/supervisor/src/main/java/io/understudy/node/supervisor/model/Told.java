package io.understudy.node.supervisor.model;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What the engine is told in its environment. */
public record Told(long epoch, boolean clean) {
  public static final String EPOCH = "UNDERSTUDY_EPOCH";
  public static final String HANDOVER = "UNDERSTUDY_HANDOVER";
  public static final String RELAY_HOST = "UNDERSTUDY_RELAY_HOST";
  public static final Told NOTHING = new Told(0, false);

  private static final Pattern EPOCH_LINE = Pattern.compile("(?m)^" + EPOCH + "=(\\d{1,18})$");

  /** Reads the file {@code environment} of a run. */
  public static Told parse(String text) {
    Matcher epoch = EPOCH_LINE.matcher(text);
    return epoch.find()
        ? new Told(Long.parseLong(epoch.group(1)), text.contains(HANDOVER + "=clean\n"))
        : NOTHING;
  }

  public String handover() {
    return clean ? "clean" : "unclean";
  }

  public Map<String, String> variables(Declaration declared) {
    return variables(declared.relayHost(), declared.relayPort());
  }

  public Map<String, String> variables(String relayHost, String relayPort) {
    Map<String, String> variables = new LinkedHashMap<>();
    variables.put("UNDERSTUDY_RELAY", relayHost + ":" + relayPort);
    variables.put(RELAY_HOST, relayHost);
    variables.put("UNDERSTUDY_RELAY_PORT", relayPort);
    variables.put(EPOCH, Long.toString(epoch));
    variables.put(HANDOVER, handover());
    return variables;
  }
}

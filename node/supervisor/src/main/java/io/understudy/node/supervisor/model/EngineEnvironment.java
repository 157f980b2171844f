package io.understudy.node.supervisor.model;

import java.util.LinkedHashMap;
import java.util.Map;

/** What the engine finds in its environment about this run. */
public record EngineEnvironment(long epoch, boolean clean) {
  public static final String EPOCH = "UNDERSTUDY_EPOCH";
  public static final String HANDOVER = "UNDERSTUDY_HANDOVER";
  public static final String RELAY_HOST = "UNDERSTUDY_RELAY_HOST";
  public static final EngineEnvironment NONE = new EngineEnvironment(0, false);

  /** Reads the variables of a run. */
  public static EngineEnvironment of(Map<String, String> variables) {
    String epoch = variables.getOrDefault(EPOCH, "");
    return epoch.matches("\\d{1,18}")
        ? new EngineEnvironment(Long.parseLong(epoch), "clean".equals(variables.get(HANDOVER)))
        : NONE;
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

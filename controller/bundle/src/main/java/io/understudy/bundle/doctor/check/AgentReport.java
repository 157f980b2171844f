package io.understudy.bundle.doctor.check;

import com.google.common.base.Splitter;
import com.google.common.collect.Iterables;
import io.understudy.bundle.cluster.ToolSettings;
import io.understudy.bundle.cluster.ToolSettings.Need;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Judges a line of the agent's check, which is a finding, or facts about the gateway's tool. Pure.
 */
public final class AgentReport {
  /** The import says the same, with more details. */
  public static final String UNREAD_TOOL =
      "The node can neither read nor supply the settings of the gateway's login tool.";

  private AgentReport() {}

  /** Throws an {@link IllegalStateException} for a line with an unknown code. */
  public static List<Finding> findings(String subject, String line) {
    List<String> fields = Splitter.on('\t').splitToList(line);
    if (fields.getFirst().equals("Tool")) {
      Map<String, String> facts = new HashMap<>();
      fields.stream()
          .skip(1)
          .map(each -> each.split("=", 2))
          .forEach(pair -> facts.put(pair[0], pair[1]));
      return ofTool(subject, facts);
    }
    return Arrays.stream(Symptom.values())
        .filter(symptom -> fields.size() == 3 && symptom.word().equals(fields.getFirst()))
        .findFirst()
        .map(symptom -> List.of(new Finding(symptom, subject, fields.get(1), fields.get(2))))
        .orElseThrow(() -> new IllegalStateException("the engine's agent said: " + line));
  }

  /** The facts are its variables, and in lower case its service, its image and the other nodes. */
  private static List<Finding> ofTool(String subject, Map<String, String> facts) {
    String service = facts.getOrDefault("service", "");
    String image = facts.getOrDefault("image", "");
    List<Need> needs = ToolSettings.of(image, facts);
    List<Finding> findings = new ArrayList<>();
    for (Need need : Iterables.concat(ToolSettings.unsafe(image), needs)) {
      // A cluster with extrange's image may have that setting in a file of its own.
      boolean unsafe =
          !needs.contains(need)
              || (need.consequence().equals(ToolSettings.TAKEOVER)
                  && facts.containsKey("peers")
                  && !ToolSettings.isExtrange(image));
      if (need.unmet(facts)) {
        findings.add(
            new Finding(
                unsafe ? Symptom.TOOL_UNSAFE : Symptom.TOOL_SETTING,
                subject,
                "With its %s, %s %s.".formatted(need.name(), service, need.consequence()),
                "set %s=%s for that service".formatted(need.name(), need.value())));
      }
    }
    if (!ToolSettings.isComplete(needs)) {
      boolean ibga = facts.containsKey("IB_USERNAME");
      findings.add(
          new Finding(
              Symptom.TOOL_UNCHECKED,
              subject,
              ibga
                  ? "IBGA always takes a session back. Only a window sets its master client id; without that, the node reads no fills, and a fill during a takeover needs an operator."
                  : UNREAD_TOOL,
              ibga
                  ? "if you compare positions, set Master API client ID to 10007 through its VNC, on each node"
                  : "give it ExistingSessionDetectedAction=primaryoverride, the master client id 10007, and no new login after a missed second factor"));
    }
    return findings;
  }
}

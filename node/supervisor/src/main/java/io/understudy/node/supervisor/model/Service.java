package io.understudy.node.supervisor.model;

import java.util.List;
import java.util.Set;

/** A service of a resolved project. Its definition may contain secrets. */
public record Service(String name, Json definition) {
  public Json get(String... path) {
    return definition.get(path);
  }

  /** Whether its owner wants it to run at all times. */
  public boolean lasts() {
    return Set.of("always", "unless-stopped").contains(get("restart").text())
        || get("deploy", "restart_policy", "condition").text().equals("any");
  }

  public boolean runsOnce() {
    return get("restart").text().equals("no");
  }

  public List<String> dependencies() {
    return get("depends_on").names();
  }

  /** Whether it starts only after that job has succeeded. */
  public boolean awaitsEndOf(String job) {
    return get("depends_on", job, "condition").text().equals("service_completed_successfully");
  }

  /** Whether Compose stops it before it replaces one of its dependencies. */
  public boolean restartsWithDependency() {
    return dependencies().stream().anyMatch(name -> get("depends_on", name, "restart").isSet());
  }

  public boolean isScaledToNothing() {
    return get("deploy", "replicas").findText().orElse(get("scale").text()).equals("0");
  }

  public String networkMode() {
    return get("network_mode").text();
  }

  /** The keys of the project's networks that it joins. */
  public List<String> networks() {
    List<String> named = get("networks").names();
    return !networkMode().isEmpty() ? List.of() : named.isEmpty() ? List.of("default") : named;
  }

  public boolean sets(String variable) {
    return get("environment", variable).isSet();
  }

  @Override
  public String toString() {
    return name;
  }
}

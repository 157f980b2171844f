package io.understudy.controller.apply;

import io.understudy.controller.client.Failure;
import java.util.List;

/** The two lines of a deployment or of a rollback in the history of its gateways. */
record DeployHistory(Control control, List<String> gateways, boolean goesBack, String version) {
  void begin() {
    record("began to %s version %s".formatted(verb(), version));
  }

  void end(String outcome) {
    record(
        "%s version %s: it %s".formatted(goesBack ? "went back to" : "deployed", version, outcome));
  }

  /** A step quotes Compose, which may quote a password. */
  void fail(Failure failure) {
    String cause =
        failure.reason().equals(SyncHost.STOPPED)
            ? "a step has failed on a node"
            : failure.sentence();
    record("failed to %s version %s: %s".formatted(verb(), version, cause));
  }

  private String verb() {
    return goesBack ? "go back to" : "deploy";
  }

  private void record(String sentence) {
    gateways.forEach(gateway -> control.recordDeployment(gateway, sentence));
  }
}

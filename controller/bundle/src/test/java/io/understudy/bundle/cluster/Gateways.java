package io.understudy.bundle.cluster;

import io.understudy.settings.ConfigException;
import io.understudy.settings.Document;

/** Gateways for tests, written as an operator writes them. */
public final class Gateways {
  private Gateways() {}

  /** The gateway with these keys, in YAML's flow style, in a cluster of alpha, beta and gamma. */
  public static Gateway of(String name, String keys) {
    try {
      return cluster(name, keys).gateways().values().asList().getFirst();
    } catch (ConfigException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }

  static ClusterFile cluster(String name, String keys) throws ConfigException {
    return ClusterFileReader.read(
        "cluster.yaml",
        new Document(
            """
            gateways: {%s: {%s}}
            cluster: main
            tunnel: {subnet: 10.77.0.0/24}
            hosts:
              alpha: {role: primary, endpoint: "198.51.100.1:51820", address: 10.77.0.1}
              beta: {role: standby, endpoint: "198.51.100.2:51820", address: 10.77.0.2}
              gamma: {role: witness, endpoint: "198.51.100.3:51820", address: 10.77.0.3}
            operators: {anna: {role: operator, host: alpha}}
            """
                .formatted(name, keys)));
  }
}

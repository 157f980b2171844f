package io.understudy.bundle.render;

import com.google.common.collect.ImmutableList;
import io.understudy.bundle.authority.Identity;
import io.understudy.bundle.cluster.Host;
import io.understudy.bundle.cluster.Operator;
import java.util.stream.Collectors;

/**
 * A folder for each operator who works on this host: the command line's configuration with the
 * cluster as its context, and the certificate that the context names.
 */
final class OperatorContext {
  private static final String FOLDER = "/etc/understudy/operators/";

  private OperatorContext() {}

  /** Where the command line's configuration of an operator is on his host. */
  static String target(Operator operator) {
    return FOLDER + operator.name() + "/config.yaml";
  }

  static ImmutableList<RenderedFile> of(Place place) {
    return place.cluster().operatorsAt(place.host()).stream()
        .filter(operator -> place.material().operators().containsKey(operator.name()))
        .flatMap(operator -> files(place, operator, FOLDER + operator.name() + "/").stream())
        .collect(ImmutableList.toImmutableList());
  }

  /**
   * @param folder where they lie, with a slash at its end
   */
  static ImmutableList<RenderedFile> files(Place place, Operator operator, String folder) {
    String name = operator.name();
    Identity identity = Place.identity(place.material().operators(), name);
    return ImmutableList.of(
        RenderedFile.open(folder + "config.yaml", config(place, name)),
        RenderedFile.open(folder + name + ".crt", identity.certificate()),
        RenderedFile.secret(folder + name + ".key", identity.key(), "root"),
        RenderedFile.open(folder + "authority.crt", place.material().apiTrust()));
  }

  private static String config(Place place, String name) {
    String endpoints =
        place.cluster().nodes().stream()
            .map(Host::address)
            .map(address -> YamlText.quoted(address + ":" + place.cluster().ports().api()))
            .collect(Collectors.joining(", "));
    return place.header()
        + """
        current-context: %1$s
        contexts:
          %1$s:
            endpoints: [%2$s]
            certificate: %3$s
            key: %4$s
            authority: authority.crt
        """
            .formatted(
                YamlText.quoted(place.cluster().name()),
                endpoints,
                YamlText.quoted(name + ".crt"),
                YamlText.quoted(name + ".key"));
  }
}

package io.understudy.bundle.foreign;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import io.understudy.settings.ConfigException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The services of a compose project whose gateway the node replaces.
 *
 * @param gateways the one that logs in; several if they cannot be told apart
 */
record ProjectServices(
    ComposeProject project,
    ImmutableMap<String, ComposeService> gateways,
    ImmutableMap<String, ComposeService> others) {

  /**
   * @param logins the services that receive the settings of the login
   */
  static ProjectServices of(ComposeProject project, Set<String> logins) throws ConfigException {
    Map<String, ComposeService> all = project.services();
    List<String> likeliest = GatewayService.likeliest(Maps.filterKeys(all, logins::contains));
    List<String> gateways = new ArrayList<>(likeliest.isEmpty() ? logins : likeliest);
    for (Map.Entry<String, ComposeService> service : all.entrySet()) {
      if (needsAnother(service.getKey(), service.getValue(), gateways)) {
        gateways.remove(service.getKey());
      }
    }
    return new ProjectServices(
        project,
        ImmutableMap.copyOf(Maps.filterKeys(all, gateways::contains)),
        ImmutableMap.copyOf(Maps.filterKeys(all, name -> !gateways.contains(name))));
  }

  private static boolean needsAnother(String name, ComposeService service, List<String> gateways)
      throws ConfigException {
    for (String other : gateways) {
      if (!other.equals(name)
          && (service.names("depends_on").contains(other)
              || service.mentions(Pattern.quote(other)))) {
        return true;
      }
    }
    return false;
  }
}

package io.understudy.bundle.foreign;

import static java.util.stream.Collectors.joining;

import com.google.common.collect.Sets;
import io.understudy.bundle.cluster.GatewayDraft;
import io.understudy.bundle.cluster.OwnGateway;
import io.understudy.settings.ConfigException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Finds the address of a replaced gateway in a service's variables and command, and says what takes
 * its place. Of a value it shows only that address, because the rest may be a secret.
 */
final class GatewayCalls {
  private static final String HOST = "host[.]docker[.]internal|172[.]\\d+[.]0[.]1";
  private static final String LOOPBACK = "localhost|127[.]0[.]0[.]1";
  private static final Pattern PORT = Pattern.compile("(?<![^\\s=])\\d{4,5}(?!\\S)");
  private static final Pattern NO_ADDRESS =
      Pattern.compile("(?i)PASS|SECRET|TOKEN|KEY|^IBEAM_|^GATEWAY_OR_TWS$");

  /** In other variables, a word like "ibkr" may well be no host. */
  private static final Pattern ADDRESS =
      Pattern.compile("(?i)HOST|ADDR|UR[LI]|SERVER|GATEWAY|(^|_)IP$|command");

  /** Its screens, and IBeam's health server. */
  private static final Set<Integer> NO_API =
      Sets.union(OwnGateway.SCREENS, Set.of(KeptPorts.NO_VNC, PortChoice.IBEAM_HEALTH));

  private final Set<String> names = new LinkedHashSet<>();

  /** The ports at which programs have called each login. */
  private final Map<GatewayDraft, Set<Integer>> called = new LinkedHashMap<>();

  private final String node;
  private final String scheme;

  /**
   * @param node the address of the relays
   */
  GatewayCalls(ProjectServices services, PortChoice ports, List<GatewayDraft> gateways, String node)
      throws ConfigException {
    this.node = node;
    scheme = gateways.getFirst().driver().speaksTws() ? "" : "https://";
    for (Map.Entry<String, ComposeService> gateway : services.gateways().entrySet()) {
      names.add(gateway.getKey());
      names.addAll(gateway.getValue().aliases());
    }
    for (GatewayDraft gateway : gateways) {
      called.put(gateway, ports.called(gateway.mode()));
    }
  }

  boolean sharesNetwork(ComposeService service) throws ConfigException {
    String mode = service.last("network_mode");
    return mode.contains(":") && names.contains(mode.substring(mode.indexOf(':') + 1));
  }

  String relays() {
    return relays(Optional.empty(), port -> scheme + node + ":" + port);
  }

  /** That of the login with this former port. Otherwise all, so that no guess leads to live. */
  private String relays(Optional<Integer> former, Function<Integer, String> written) {
    List<GatewayDraft> own = former.map(this::loginsAt).orElse(List.of());
    List<GatewayDraft> meant = own.isEmpty() ? List.copyOf(called.keySet()) : own;
    return meant.stream()
        .map(each ->
            written.apply(each.relayPort()) + (meant.size() > 1 ? " for " + each.name() : ""))
        .collect(joining(" or "));
  }

  private List<GatewayDraft> loginsAt(int port) {
    return called.entrySet().stream()
        .filter(each -> each.getValue().contains(port))
        .map(Map.Entry::getKey)
        .toList();
  }

  /** A sentence for each call. */
  List<String> of(String name, ComposeService service) throws ConfigException {
    Map<String, String> texts = new LinkedHashMap<>(service.settings().texts());
    texts.keySet().removeIf(key -> NO_ADDRESS.matcher(key).find());
    texts.put("its command", String.join(" ", service.names("command")));
    List<String> ports = new ArrayList<>();
    boolean namesPort = false;
    for (Map.Entry<String, String> text : texts.entrySet()) {
      for (String port : PORT.matcher(text.getValue()).results().map(MatchResult::group).toList()) {
        if (!loginsAt(Integer.parseInt(port)).isEmpty()) {
          namesPort = true;
          String relay = relays(Optional.of(Integer.parseInt(port)), String::valueOf);
          if (!relay.equals(port)) {
            ports.add(replace(name, text.getKey(), port, relay));
          }
        }
      }
    }
    Set<String> sentences = new LinkedHashSet<>();
    Pattern address = addresses(service);
    for (Map.Entry<String, String> text : texts.entrySet()) {
      for (MatchResult call : address.matcher(text.getValue()).results().toList()) {
        boolean ofMachine = call.group("host").matches(HOST + "|" + LOOPBACK);
        if (call.group("port") != null) {
          withPort(name, text.getKey(), call, ofMachine).ifPresent(sentences::add);
        } else if ((namesPort || !ofMachine)
            && (call.group("scheme") != null || ADDRESS.matcher(text.getKey()).find())) {
          sentences.add(replace(name, text.getKey(), call.group("host"), node));
          sentences.addAll(
              namesPort
                  ? ports
                  : List.of(
                      "%s must call the port %s."
                          .formatted(name, relays(Optional.empty(), String::valueOf))));
        }
      }
    }
    return List.copyOf(sentences);
  }

  private Optional<String> withPort(
      String name, String place, MatchResult call, boolean ofMachine) {
    int port = Integer.parseInt(call.group("port"));
    if (loginsAt(port).isEmpty() && (ofMachine || NO_API.contains(port))) {
      return Optional.of(
              "%s calls %s in %s, which will no longer answer: remove that call."
                  .formatted(name, call.group(), place))
          .filter(_ -> !ofMachine);
    }
    // The relay has no plain text, also where a proxy of the owner had.
    String secure = call.group("scheme") == null ? "" : call.group("scheme") + "s://";
    return Optional.of(
        replace(
            name,
            place,
            call.group(),
            relays(Optional.of(port), relay -> secure + node + ":" + relay)));
  }

  private static String replace(String name, String place, String former, String relay) {
    return "%s calls it: in %s, replace %s with %s.".formatted(name, place, former, relay);
  }

  /** Each way by which that service may have reached the gateway. */
  private Pattern addresses(ComposeService service) throws ConfigException {
    List<String> hosts = new ArrayList<>(List.of(HOST));
    names.stream().map(Pattern::quote).forEach(hosts::add);
    for (String link : service.names("links")) {
      if (names.contains(link.replaceFirst(":.*", ""))) {
        hosts.add(Pattern.quote(link.replaceFirst(".*:", "")));
      }
    }
    if (!service.ownNetwork() || sharesNetwork(service)) {
      hosts.add(LOOPBACK);
    }
    return Pattern.compile(
        "(?:(?<scheme>http|ws)s?://|(?<![^\\s=,@])|(?<=//))(?<host>%s)(?::(?<port>\\d{1,5}))?(?![\\w.-])"
            .formatted(String.join("|", hosts)));
  }
}

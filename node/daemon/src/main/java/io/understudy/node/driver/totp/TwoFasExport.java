package io.understudy.node.driver.totp;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.common.collect.ImmutableList;
import io.understudy.node.spi.DriverException;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The backup file of the 2FAS app: a list of services, one of which is IBKR's. */
final class TwoFasExport {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final int NAMES_MAX = 5;

  /** One entry of the file. */
  private record Service(String name, String issuer, String secret, OtpParameters parameters) {
    boolean isIbkr() {
      return Issuer.isIbkr(name) || Issuer.isIbkr(issuer);
    }

    /** The exact name that the message about several IBKR entries asks for. */
    boolean isNamedIbkr() {
      return name.strip().equalsIgnoreCase("IBKR");
    }

    String shown() {
      return Issuer.shown(name);
    }

    static Service of(JsonNode node) {
      JsonNode otp = node.path("otp");
      return new Service(
          text(node, "name"),
          text(otp, "issuer"),
          text(node, "secret"),
          new OtpParameters(
              text(otp, "tokenType"),
              text(otp, "algorithm"),
              text(otp, "digits"),
              text(otp, "period")));
    }

    private static String text(JsonNode node, String field) {
      JsonNode value = node.path(field);
      return value.isNull() ? "" : value.asText("");
    }
  }

  private TwoFasExport() {}

  /**
   * The secret for a gateway in an export.
   *
   * @param secret base32
   * @param doubt why another entry may be the right one
   */
  record Choice(String secret, Optional<String> doubt) {
    @Override
    public String toString() {
      return "[secret]";
    }
  }

  /** The entry that is IBKR's. */
  static Choice choiceForIbkr(String json) throws DriverException {
    ImmutableList<Service> services = services(parse(json));
    ImmutableList<Service> ibkr = only(services, Service::isIbkr);
    Service service = choose(services, ibkr);
    Optional<String> objection = service.parameters().objection();
    if (objection.isPresent()) {
      throw TotpSecret.unusable("of the 2FAS entry " + service.shown() + " " + objection.get());
    }
    if (service.secret().isBlank()) {
      throw TotpSecret.unusable("of the 2FAS entry " + service.shown() + " is empty");
    }
    return new Choice(
        service.secret(),
        ibkr.size() == 1
            ? Optional.empty()
            : Optional.of(
                "it was read from the entry " + service.shown() + " out of " + names(ibkr)));
  }

  private static JsonNode parse(String json) throws DriverException {
    try {
      return JSON.readTree(json);
    } catch (JsonProcessingException _) {
      // The cause could contain part of the file.
      throw TotpSecret.unusable("begins like a 2FAS export and is not valid JSON; export it again");
    }
  }

  private static ImmutableList<Service> services(JsonNode export) throws DriverException {
    if (export.path("servicesEncrypted").asText("").length() > 0) {
      throw TotpSecret.unusable(
          "is in a 2FAS export that is encrypted; export it again without a password");
    }
    JsonNode list = export.isArray() ? export : export.path("services");
    ImmutableList.Builder<Service> services = ImmutableList.builder();
    list.forEach(node -> services.add(Service.of(node)));
    return services.build();
  }

  /**
   * @param ibkr the entries that are IBKR's
   */
  private static Service choose(ImmutableList<Service> services, ImmutableList<Service> ibkr)
      throws DriverException {
    if (services.isEmpty()) {
      throw TotpSecret.unusable("is missing: the file is JSON without any 2FAS entry");
    }
    if (ibkr.isEmpty()) {
      throw TotpSecret.unusable(
          "is missing: the 2FAS export holds "
              + names(services)
              + " and nothing of IBKR; export IBKR's entry, or name it IBKR");
    }
    ImmutableList<Service> named = ibkr.size() == 1 ? ibkr : only(ibkr, Service::isNamedIbkr);
    if (named.size() != 1) {
      throw TotpSecret.unusable(
          "cannot be chosen: the 2FAS export holds "
              + names(ibkr)
              + "; export IBKR's entry alone, or name exactly one of them IBKR");
    }
    return named.getFirst();
  }

  private static ImmutableList<Service> only(
      ImmutableList<Service> services, Predicate<Service> wanted) {
    return services.stream().filter(wanted).collect(ImmutableList.toImmutableList());
  }

  private static String names(ImmutableList<Service> services) {
    int more = services.size() - NAMES_MAX;
    return services.stream().limit(NAMES_MAX).map(Service::shown).collect(Collectors.joining(", "))
        + (more > 0 ? " and " + more + " more" : "");
  }
}

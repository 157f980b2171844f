package io.understudy.node.driver.totp;

import com.google.common.collect.ImmutableMap;
import io.understudy.node.spi.DriverException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An {@code otpauth://TYPE/LABEL?secret=…} address from a QR code; the label may be missing. */
record OtpauthUri(String type, ImmutableMap<String, String> parameters) {
  private static final Pattern FORM = Pattern.compile("(?i)otpauth://([a-z]+)(?:[/?].*)?");

  /** An address copied from a page's source has escaped ampersands. */
  private static final Pattern PARAMETER = Pattern.compile("[?&;]([A-Za-z]+)=([^&#]*)");

  static OtpauthUri parse(String uri) throws DriverException {
    Matcher form = FORM.matcher(uri);
    if (!form.matches()) {
      throw TotpSecret.unusable(
          "is not an otpauth://totp/ address on one line; copy it again, or the secret key alone");
    }
    Map<String, String> parameters = new LinkedHashMap<>();
    Matcher matcher = PARAMETER.matcher(uri);
    while (matcher.find()) {
      String name = matcher.group(1).toLowerCase(Locale.ROOT);
      String former = parameters.putIfAbsent(name, decoded(matcher.group(2)));
      if (former != null && name.equals("secret")) {
        throw TotpSecret.unusable("is an otpauth:// address with two secrets; copy one again");
      }
    }
    return new OtpauthUri(form.group(1), ImmutableMap.copyOf(parameters));
  }

  /** The text of the secret key. */
  String secret() throws DriverException {
    Optional<String> objection =
        new OtpParameters(type, parameter("algorithm"), parameter("digits"), parameter("period"))
            .objection();
    if (objection.isPresent()) {
      throw TotpSecret.unusable(objection.get());
    }
    String secret = parameter("secret");
    if (secret.isBlank()) {
      throw TotpSecret.unusable("is an otpauth:// URI without a secret");
    }
    return secret;
  }

  /** Empty if the address does not name it. */
  String issuer() {
    return parameter("issuer");
  }

  private String parameter(String name) {
    return parameters.getOrDefault(name, "");
  }

  private static String decoded(String text) throws DriverException {
    try {
      return URLDecoder.decode(text, StandardCharsets.UTF_8);
    } catch (IllegalArgumentException _) {
      throw TotpSecret.unusable("is an otpauth:// URI with a broken % escape");
    }
  }

  @Override
  public String toString() {
    return "[secret]";
  }
}

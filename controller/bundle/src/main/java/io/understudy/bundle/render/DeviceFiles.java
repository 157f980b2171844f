package io.understudy.bundle.render;

import com.google.common.collect.ImmutableList;
import io.understudy.bundle.PemFile;
import io.understudy.bundle.authority.Identity;
import io.understudy.bundle.cluster.Operator;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.Comparator;
import java.util.Optional;

/**
 * What an operator copies to a device of any system: the tunnel for its WireGuard app, the settings
 * of the command line, and for a phone's camera pictures of the tunnel and of the pass.
 */
final class DeviceFiles {
  /** Apps take the name of the tunnel from it, and Linux allows 15 characters. */
  private static final String TUNNEL = "understudy.conf";

  private static final String PICTURE = "understudy.svg";
  private static final String PASS = "pass.svg";

  private DeviceFiles() {}

  static Bundle of(Place place) {
    String tunnel = WireGuardConf.ofDevice(place);
    ImmutableList.Builder<RenderedFile> files = ImmutableList.builder();
    files.add(RenderedFile.secret(TUNNEL, tunnel, "root"));
    files.add(RenderedFile.secret(PICTURE, TunnelCode.of(tunnel).svg(), "root"));
    for (Operator operator : place.cluster().operatorsAt(place.host())) {
      files.addAll(OperatorContext.files(place, operator, ""));
      pass(place, operator).ifPresent(svg -> files.add(RenderedFile.secret(PASS, svg, "root")));
    }
    return new Bundle(
        place.host(),
        files.build().stream()
            .sorted(Comparator.comparing(RenderedFile::target))
            .collect(ImmutableList.toImmutableList()),
        "");
  }

  /** Empty for a key that cannot sign a pass: the tunnel and the command line still work. */
  private static Optional<String> pass(Place place, Operator operator) {
    Identity identity = Place.identity(place.material().operators(), operator.name());
    try {
      String pass =
          PagePass.of(PemFile.parse(identity.certificate()), PemFile.parse(identity.key()));
      String page = place.pageOf(place.cluster().nodes().getFirst());
      return Optional.of(PagePass.code(page, pass).svg());
    } catch (GeneralSecurityException | IOException _) {
      return Optional.empty();
    }
  }
}

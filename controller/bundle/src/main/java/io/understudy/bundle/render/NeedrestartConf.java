package io.understudy.bundle.render;

import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps needrestart from restarting the cluster's units after an update of a library. Ubuntu runs
 * it unasked, on all hosts at about the same time.
 */
final class NeedrestartConf {
  static final String TARGET = "/etc/needrestart/conf.d/understudy.conf";

  private NeedrestartConf() {}

  /** The single quotes keep Perl from taking the @ of a unit's name for an array. */
  static RenderedFile of(Place place) {
    String declared =
        Stream.concat(
                place.cluster().engines().stream().flatMap(each -> each.guardedUnits().stream()),
                place.cluster().ownGateways().stream().flatMap(each -> each.units().stream()))
            .filter(_ -> place.host().role().node())
            .map(unit -> "|" + unit.replaceAll("[.\\\\]", "\\\\$0") + "$")
            .collect(Collectors.joining());
    return RenderedFile.open(
        TARGET,
        place.header()
            + "# An operator restarts these; `understudy cluster doctor` says when that is due.\n"
            + "$nrconf{override_rc}{qr'^(understudy|wg-quick@wg[01]\\.%s)'} = 0;\n"
                .formatted(declared));
  }
}

package io.understudy.controller.verb.cluster;

import com.google.common.net.HostAndPort;
import io.understudy.bundle.cluster.ClusterDraft;
import io.understudy.bundle.cluster.ClusterFile;
import io.understudy.bundle.cluster.ClusterFileEditor;
import io.understudy.bundle.cluster.Host;
import io.understudy.bundle.cluster.HostRole;
import io.understudy.bundle.cluster.Operator;
import io.understudy.controller.client.Failure;
import io.understudy.settings.ConfigException;
import io.understudy.settings.Format;
import io.understudy.settings.SettingsFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A cluster file with a further device, or with the public address that devices need.
 *
 * @param text of the file, checked
 * @param added the device's id, or words for the address
 */
record DeviceAddition(String text, String added) {
  static DeviceAddition of(
      ClusterFile cluster, Path file, Optional<String> device, Optional<String> address) {
    Host primary =
        cluster.nodes().stream()
            .filter(node -> node.role() == HostRole.PRIMARY)
            .findFirst()
            .orElseThrow();
    if (primary.endpoint().isPresent() == address.isPresent()) {
      throw Failure.usage(
          address.isPresent()
              ? "%s already has the endpoint %s. Leave --address out, or edit %s."
                  .formatted(primary.id(), primary.endpoint().orElseThrow(), file)
              : "A device needs the public address of %s: add --address.".formatted(primary.id()));
    }
    try {
      String text = SettingsFile.text(file, "name another with --file");
      if (address.isPresent()) {
        HostAndPort endpoint =
            ClusterDraft.PUBLIC_HOST
                .parse(primary.id() + "=" + address.get())
                .endpoint()
                .orElseThrow();
        text =
            ClusterFileEditor.withEndpoint(text, primary.id(), endpoint)
                .orElseThrow(() -> byHand(file, primary.id(), "endpoint: \"" + endpoint + "\""));
      }
      DeviceAddition addition =
          device.isPresent()
              ? withDevice(cluster, file, text, device.get())
              : new DeviceAddition(text, "the address of " + primary.id());
      var _ = ClusterFileEditor.check(addition.text(), file.toString());
      return addition;
    } catch (Format.Rejected e) {
      throw Failure.usage("Nothing was written: cannot use " + e.sentence());
    } catch (ConfigException e) {
      throw Failure.usage(
          "Nothing was written, because the file would be invalid: " + ClusterOptions.sentence(e));
    } catch (IllegalArgumentException e) {
      throw Failure.usage("Nothing was written: the tunnel's network is full, " + e.getMessage());
    }
  }

  private static DeviceAddition withDevice(
      ClusterFile cluster, Path file, String text, String given) throws Format.Rejected {
    int dot = given.indexOf('.');
    String name = Format.NAME.parse(given.substring(dot + 1));
    List<String> owners =
        cluster.operators().values().stream()
            .filter(each ->
                dot < 0
                    ? each.role() == Operator.Role.OPERATOR
                    : each.name().equals(given.substring(0, dot)))
            .map(Operator::name)
            .toList();
    if (owners.size() != 1) {
      throw Failure.usage(
          "--device: say whose it is, as OPERATOR.%s. The operators are %s."
              .formatted(name, String.join(", ", cluster.operators().keySet())));
    }
    String owner = owners.getFirst();
    String id = owner + "." + name;
    if (cluster.hosts().containsKey(id)) {
      throw Failure.usage("%s already has %s, and was not changed.".formatted(file, id));
    }
    String address = ClusterFileEditor.freeAddress(cluster);
    return new DeviceAddition(
        ClusterFileEditor.withDevice(text, owner, name, address)
            .orElseThrow(() -> byHand(file, owner, "devices: {%s: %s}".formatted(name, address))),
        id);
  }

  private static Failure byHand(Path file, String entry, String key) {
    return Failure.usage(
        "%s was not changed, because %s is not on one line. Add this to it: %s"
            .formatted(file, entry, key));
  }
}

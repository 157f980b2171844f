package io.understudy.bundle.render;

import com.google.common.collect.ImmutableList;
import io.understudy.bundle.authority.Material;
import io.understudy.bundle.authority.Revisions;
import io.understudy.bundle.cluster.ClusterFile;
import io.understudy.bundle.cluster.HostRole;
import io.understudy.bundle.doctor.HostManifest;
import io.understudy.bundle.doctor.HostManifest.InstalledFile;
import io.understudy.bundle.doctor.ManifestJson;
import java.util.Comparator;

/** Renders every host's bundle. Pure: the same input gives the same bytes. */
public final class Renderer {
  private Renderer() {}

  /**
   * One bundle for each host, in the file's order, and then for each device of an operator whose
   * certificate is not revoked.
   *
   * @param revisions the text of {@link Revisions}
   * @throws IllegalArgumentException when the material lacks something of a host
   */
  public static ImmutableList<Bundle> render(
      ClusterFile cluster, Material material, String revisions) {
    ClusterFile admitted =
        cluster.withoutDevicesOf(operator -> !material.operators().containsKey(operator));
    return admitted.hosts().values().stream()
        .map(host -> new Place(admitted, material, host))
        .map(place -> place.host().device() ? DeviceFiles.of(place) : bundle(place, revisions))
        .collect(ImmutableList.toImmutableList());
  }

  private static Bundle bundle(Place place, String revisions) {
    HostRole role = place.host().role();
    ImmutableList.Builder<RenderedFile> files = ImmutableList.builder();
    files.add(RenderedFile.open(Revisions.TARGET, revisions));
    files.addAll(WireGuardConf.of(place));
    files.addAll(TunnelNames.of(place));
    files.addAll(Firewall.of(place));
    files.addAll(FirewallUnit.of(place));
    files.addAll(OwnFirewall.of(place));
    files.add(NeedrestartConf.of(place));
    if (role.votes()) {
      files.addAll(ZooKeeperConf.of(place));
      files.add(ZooKeeperUnit.of(place));
    }
    if (role.node()) {
      files.addAll(NodeYaml.of(place));
      files.add(NodeUnit.of(place));
      files.addAll(TunnelUnits.of(place));
      files.addAll(EngineUnits.of(place));
      files.addAll(PrometheusConf.of(place));
      files.addAll(StateUnits.of(place));
      files.addAll(GrafanaFiles.of(place));
      if (place.cluster().alerts().wanted()) {
        files.addAll(AlertmanagerConf.of(place));
        files.addAll(MonitoringUnits.of(place));
        files.add(MonitoringYaml.of(place));
      }
    }
    if (role == HostRole.WITNESS && place.cluster().alerts().wanted()) {
      files.add(MonitoringUnits.ofWitness(place));
    }
    if (role == HostRole.TRADING) {
      // With it trading programs verify the gateway behind the relays.
      files.add(RenderedFile.open(NodeYaml.AUTHORITY, place.material().apiTrust()));
    }
    files.addAll(OperatorContext.of(place));
    files.addAll(DrillUnits.of(place));
    return new Bundle(
        place.host(), withManifest(place, sorted(files.build())), ComposeFile.host(place));
  }

  private static ImmutableList<RenderedFile> withManifest(
      Place place, ImmutableList<RenderedFile> files) {
    HostManifest manifest =
        HostManifest.of(
            place.cluster(),
            place.host(),
            place.tunnels(),
            files.stream()
                .map(file -> new InstalledFile(file.target(), file.mode(), file.owner()))
                .collect(ImmutableList.toImmutableList()));
    return sorted(
        ImmutableList.<RenderedFile>builder()
            .addAll(files)
            .add(RenderedFile.open(HostManifest.TARGET, ManifestJson.write(manifest)))
            .build());
  }

  private static ImmutableList<RenderedFile> sorted(ImmutableList<RenderedFile> files) {
    return files.stream()
        .sorted(Comparator.comparing(RenderedFile::target))
        .collect(ImmutableList.toImmutableList());
  }
}

package io.understudy.bundle.render;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;

/**
 * The layout of a bundle's folder:
 *
 * <pre>
 * install.sh uninstall.sh   the same for every host, with
 * host.sh tunnels.sh        parts of them
 * ensemble.sh secrets.sh
 * programs.sh monitoring.sh
 * engines.sh origin.sh
 * remove.sh                 root's steps of cluster remove
 * compose.yaml              starts the host as containers
 * host                      the host's id
 * manifest                  a line for each file: MODE OWNER:GROUP TARGET
 * files/TARGET              the files
 * </pre>
 *
 * <p>The folder of an operator's device has only its files and the manifest.
 */
final class BundleFolder {
  static final String MANIFEST = "manifest";
  private static final String HOST = "host";
  private static final String FILES = "files";
  private static final ImmutableMap<String, String> SCRIPTS =
      ImmutableMap.<String, String>builder()
          .put("install.sh", "0755")
          .put("uninstall.sh", "0755")
          .put("remove.sh", "0644")
          .put("host.sh", "0644")
          .put("origin.sh", "0644")
          .put("tunnels.sh", "0644")
          .put("ensemble.sh", "0644")
          .put("programs.sh", "0644")
          .put("secrets.sh", "0644")
          .put("engines.sh", "0644")
          .put("monitoring.sh", "0644")
          .buildOrThrow();

  private BundleFolder() {}

  /** The bundle's files by their path within its folder; modes are those of the bundle. */
  static ImmutableMap<String, RenderedFile> lay(Bundle bundle) {
    ImmutableMap.Builder<String, RenderedFile> files = ImmutableMap.builder();
    if (bundle.host().device()) {
      files.put(MANIFEST, RenderedFile.open(MANIFEST, manifest(bundle)));
      bundle.files().forEach(file -> files.put(file.target(), file));
      return files.buildOrThrow();
    }
    SCRIPTS.forEach((name, mode) ->
        files.put(name, new RenderedFile(name, Resource.text(name), mode, "root:root")));
    files.put(HOST, RenderedFile.open(HOST, bundle.host().id() + "\n"));
    files.put(ComposeFile.NAME, RenderedFile.open(ComposeFile.NAME, bundle.compose()));
    files.put(MANIFEST, RenderedFile.open(MANIFEST, manifest(bundle)));
    bundle.files().forEach(file -> files.put(pathOf(file.target()), file));
    return files.buildOrThrow();
  }

  /** The paths within a folder with that manifest. */
  static ImmutableSet<String> listed(String manifest) {
    ImmutableSet<String> targets =
        manifest
            .lines()
            .map(line -> line.split(" ", 3))
            .filter(words -> words.length == 3)
            .map(words -> words[2])
            .collect(ImmutableSet.toImmutableSet());
    boolean device = !targets.isEmpty() && targets.stream().noneMatch(each -> each.startsWith("/"));
    ImmutableSet.Builder<String> paths = ImmutableSet.builder();
    paths.add(MANIFEST);
    if (device) {
      return paths.addAll(targets).build();
    }
    paths.addAll(SCRIPTS.keySet()).add(HOST, ComposeFile.NAME);
    targets.stream()
        .filter(each -> each.startsWith("/"))
        .forEach(target -> paths.add(pathOf(target)));
    return paths.build();
  }

  private static String pathOf(String target) {
    return FILES + target;
  }

  private static String manifest(Bundle bundle) {
    StringBuilder text = new StringBuilder();
    for (RenderedFile file : bundle.files()) {
      text.append("%s %s %s\n".formatted(file.mode(), file.owner(), file.target()));
    }
    return text.toString();
  }
}

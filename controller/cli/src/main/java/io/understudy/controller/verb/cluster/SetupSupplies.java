package io.understudy.controller.verb.cluster;

import io.understudy.controller.client.Failure;
import io.understudy.files.AtomicFile;
import io.understudy.settings.gateway.Driver;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/** Brings the packages and IBKR's program into the cluster's folder, where later hosts get them. */
record SetupSupplies(SetupMachine machine, ClusterFolder folder) {
  private static final List<String> PACKAGES =
      List.of("understudy", "understudy-node", "understudy-runtime");
  static final String NEEDED =
      "one .deb file each of understudy and understudy-node, and one of understudy-runtime for each architecture";
  private static final String IBKR = "https://download2.interactivebrokers.com/";
  private static final long DOWNLOAD_BYTES_MAX = 1L << 30;

  /** The files of all packages, from the first folder that has one of each. */
  List<Path> findPackages(Optional<Path> named) throws IOException {
    List<Path> places =
        named
            .map(List::of)
            .orElseGet(() ->
                List.of(
                    machine.top().resolve("var/cache/understudy/debs"),
                    Path.of("").toAbsolutePath(),
                    folder.debs()));
    for (Path place : places) {
      List<Path> found = list(place, "{" + String.join(",", PACKAGES) + "}_*.deb");
      if (isComplete(found)) {
        return found;
      }
    }
    throw Failure.usage(
        "Setup needs %s, and searched %s. Name their folder with --debs."
            .formatted(NEEDED, String.join(", ", places.stream().map(Path::toString).toList())));
  }

  /** Whether these files hold each package, and none twice for one architecture. */
  static boolean isComplete(List<Path> packages) {
    List<String> names = packages.stream().map(deb -> String.valueOf(deb.getFileName())).toList();
    return names.stream().map(name -> name.replaceFirst("_.*", "")).distinct().count()
            == PACKAGES.size()
        && names.stream().map(name -> name.replaceFirst("_[^_]*", "")).distinct().count()
            == names.size();
  }

  void keepPackages(List<Path> packages) throws IOException {
    List<Path> kept = new ArrayList<>();
    for (Path file : packages) {
      Path target = folder.debs().resolve(file.getFileName());
      copy(file, target);
      kept.add(target);
    }
    for (Path file : list(folder.debs(), "understudy*.deb")) {
      if (!kept.contains(file)) {
        Files.delete(file);
      }
    }
  }

  /** IBKR's download for that driver: the given file, the one from an earlier run, or a new one. */
  Optional<Path> program(Driver driver, Optional<Path> given)
      throws IOException, InterruptedException {
    if (driver != Driver.CLIENT_PORTAL && driver != Driver.IB_GATEWAY) {
      return Optional.empty();
    }
    Path file = kept(driver);
    if (given.isPresent()) {
      requireProgram(given.get(), file, "--program: " + given.get());
      copy(given.get(), file);
    } else if (!Files.exists(file)) {
      download(address(driver), file);
    }
    return Optional.of(file);
  }

  /** Whose download that is. */
  static Driver driverOf(Path download) {
    try {
      if (isScript(download)) {
        return Driver.IB_GATEWAY;
      }
      if (isZip(download)) {
        return Driver.CLIENT_PORTAL;
      }
    } catch (IOException _) {
      throw Failure.usage("--program: " + download + " cannot be read.");
    }
    throw Failure.usage(
        "--program: %s is neither IB Gateway's installer nor a whole clientportal.gw.zip. Download it again."
            .formatted(download));
  }

  /** IBKR gives each version the same name, so the former download moves to {@code previous}. */
  void keepProgram(Driver driver, Path download) throws IOException {
    Path file = kept(driver);
    Path previous = folder.programs().resolve("previous");
    try (AtomicFile copy = begin(file)) {
      Files.copy(download, copy.draft());
      for (Path former : list(folder.programs(), driver == Driver.IB_GATEWAY ? "*.sh" : "*.zip")) {
        if (Files.mismatch(former, copy.draft()) >= 0) {
          Files.createDirectories(previous);
          Files.move(
              former, previous.resolve(former.getFileName()), StandardCopyOption.REPLACE_EXISTING);
        }
      }
      copy.commit();
    }
  }

  private String address(Driver driver) {
    return driver == Driver.CLIENT_PORTAL
        ? IBKR + "portal/clientportal.gw.zip"
        : IBKR
            + "installers/ibgateway/stable-standalone/ibgateway-stable-standalone-linux-"
            + (machine.arm() ? "arm.sh" : "x64.sh");
  }

  private Path kept(Driver driver) {
    return folder.programs().resolve(address(driver).replaceFirst(".*/", ""));
  }

  /** Debian's packages that setup itself needs. */
  private void install(String... packages) throws IOException, InterruptedException {
    // It fails while the host updates the lists itself, and cannot wait for that.
    var _ = machine.programs().run(List.of("apt-get", "-q", "update"));
    machine.run(
        packages[0] + " could not be installed; check the network and /etc/apt.",
        Stream.concat(
                Stream.of("apt-get", "-qy", "-oDPkg::Lock::Timeout=1200", "install"),
                Stream.of(packages))
            .toList());
  }

  private void download(String address, Path file) throws IOException, InterruptedException {
    if (!machine.has("usr/bin/curl") || !machine.has("etc/ssl/certs/ca-certificates.crt")) {
      install("curl", "ca-certificates");
    }
    try (AtomicFile download = begin(file)) {
      machine.run(
          address + " could not be fetched; check the network, or name a copy with --program.",
          List.of(
              "curl",
              "--disable",
              "--fail",
              "--location",
              "--proto",
              "=https",
              "--progress-bar",
              "--connect-timeout",
              "30",
              "--speed-time",
              "60",
              "--max-time",
              "3600",
              "--max-filesize",
              Long.toString(DOWNLOAD_BYTES_MAX),
              "--output",
              download.draft().toString(),
              address));
      requireProgram(download.draft(), file, "The download from " + address);
      download.commit();
    }
  }

  /** A wrong file must not be kept, because later runs and other hosts would use it. */
  private static void requireProgram(Path candidate, Path keptAs, String what) throws IOException {
    boolean zip = keptAs.toString().endsWith(".zip");
    if (!(zip ? isZip(candidate) : isScript(candidate))) {
      throw Failure.usage(
          "%s is not IBKR's %s. Download that yourself, and name it with --program."
              .formatted(what, keptAs.getFileName()));
    }
  }

  private static boolean isZip(Path file) throws IOException {
    try (ZipFile zip = new ZipFile(file.toFile())) {
      return zip.size() > 0;
    } catch (ZipException _) {
      return false;
    }
  }

  private static boolean isScript(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return in.read() == '#' && in.read() == '!';
    }
  }

  private static void copy(Path from, Path to) throws IOException {
    try (AtomicFile copy = begin(to)) {
      Files.copy(from, copy.draft());
      copy.commit();
    }
  }

  private static AtomicFile begin(Path file) throws IOException {
    Files.createDirectories(file.resolveSibling(""));
    return AtomicFile.begin(file, "." + file.getFileName() + ".part");
  }

  private static List<Path> list(Path place, String glob) throws IOException {
    List<Path> files = new ArrayList<>();
    if (Files.isDirectory(place)) {
      try (DirectoryStream<Path> entries = Files.newDirectoryStream(place, glob)) {
        entries.forEach(files::add);
      }
    }
    return files;
  }
}

package io.understudy.bundle.doctor.check;

import io.understudy.bundle.doctor.HostManifest;
import io.understudy.bundle.doctor.ManifestJson;
import io.understudy.bundle.doctor.machine.LocalMachine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;

/** Prints what {@link RelayReachCheck} finds in the namespaces in which a test starts this. */
public final class RelayReach {
  private RelayReach() {}

  public static void main(String[] arguments) throws IOException {
    new RelayReachCheck()
        .findings(
            ManifestJson.read(Files.readString(Path.of(HostManifest.TARGET))),
            new LocalMachine(Path.of("/"), InstantSource.system()))
        .forEach(finding -> System.out.println(finding.symptom().word() + " " + finding.remedy()));
  }
}

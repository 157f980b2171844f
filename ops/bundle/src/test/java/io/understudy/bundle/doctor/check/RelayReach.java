package io.understudy.bundle.doctor.check;

import io.understudy.bundle.doctor.Hosts;
import io.understudy.bundle.doctor.machine.LocalMachine;
import java.nio.file.Path;
import java.time.InstantSource;

/** Prints what {@link RelayReachCheck} finds in the namespaces in which a test starts this. */
public final class RelayReach {
  private RelayReach() {}

  public static void main(String[] arguments) {
    new RelayReachCheck()
        .findings(Hosts.alpha(), new LocalMachine(Path.of("/"), InstantSource.system()))
        .forEach(finding -> System.out.println(finding.symptom().word() + " " + finding.remedy()));
  }
}

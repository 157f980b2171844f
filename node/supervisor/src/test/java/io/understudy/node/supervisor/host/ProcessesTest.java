package io.understudy.node.supervisor.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.understudy.node.supervisor.model.ContainerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ProcessesTest {
  private static final String ID = "5f".repeat(32);

  @TempDir private Path proc;

  private void addProcess(long pid, String group, boolean isZombie) throws IOException {
    Path folder = Files.createDirectory(proc.resolve("" + pid));
    Files.writeString(folder.resolve("cgroup"), "0::" + group + "\n");
    if (!isZombie) {
      Files.createFile(folder.resolve("exe"));
    }
  }

  @Test
  void aContainerThatIsKnownOnlyByItsIdIsFoundByItsControlGroup() throws IOException {
    addProcess(10, "/system.slice/docker-" + ID + ".scope", false);
    addProcess(11, "/docker/" + ID, false);
    addProcess(12, "/docker/" + ID, true);
    addProcess(13, "/docker/" + "6e".repeat(32), false);
    addProcess(14, "/system.slice/containerd.service", false);

    assertThat(Processes.searchControlGroups(proc, List.of(ContainerProcess.ofId(ID))))
        .containsOnlyKeys(10L, 11L);
  }

  @Test
  void aChildThatEndsDuringTheSearchIsNotTakenForTheFirstProcess() throws IOException {
    for (long pid = 10; pid <= 12; pid++) {
      addProcess(pid, "/docker/" + ID, false);
    }
    ContainerProcess container = ContainerProcess.ofId(ID);
    Map<Long, ContainerProcess> inside = Processes.searchControlGroups(proc, List.of(container));
    Files.writeString(proc.resolve("10/stat"), "10 (sh) S 9" + " 0".repeat(17) + " 500 0");
    Files.writeString(proc.resolve("11/stat"), "11 (a) b) S 10" + " 0".repeat(17) + " 501 0");

    assertThat(Processes.firstAmong(proc, inside)).containsExactly(container.withPid(10));
  }
}

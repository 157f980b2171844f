package io.understudy.node.copier;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What the engine's processes can write to, by the numbers of the inodes. Devices are left out,
 * because /proc names them differently on some file systems, and a file too many costs only a read.
 *
 * @param mapped a write to these raises no event
 * @param open these may have been mapped a moment ago
 * @param rewritten open only for writing, and not for appending, so probably half written
 */
record OpenFiles(Set<Long> mapped, Set<Long> open, Set<Long> rewritten) {
  private static final Pattern MAPPING = Pattern.compile("\\S+ \\S+ \\S+ (\\d+)");
  private static final Pattern DESCRIPTOR =
      Pattern.compile("flags:\\s+([0-7]+)\\s+mnt_id:\\s+\\d+\\s+ino:\\s+(\\d+)");
  private static final int ACCESS = 3;
  private static final int APPEND = 02000;

  static OpenFiles of(File group) throws IOException {
    OpenFiles files = new OpenFiles(new HashSet<>(), new HashSet<>(), new HashSet<>());
    files.addGroup(group);
    return files;
  }

  private void addGroup(File group) throws IOException {
    for (String process : read(new File(group, "cgroup.procs")).lines().toList()) {
      addProcess(new File("/proc", process));
    }
    File[] inner = group.listFiles((_, name) -> !isControl(name));
    for (File each : inner == null ? new File[0] : inner) {
      if (each.isDirectory()) {
        addGroup(each);
      }
    }
  }

  /** Saves a call for each file of a control group; systemd escapes such names. */
  private static boolean isControl(String name) {
    return name.startsWith("cgroup.") || name.startsWith("memory.") || name.startsWith("cpu.");
  }

  private void addProcess(File process) throws IOException {
    String maps = read(new File(process, "maps"));
    for (int at = 0; (at = maps.indexOf("w-s ", at + 1)) > 0; ) {
      Matcher mapping = MAPPING.matcher(maps).region(at, maps.length());
      if (mapping.lookingAt()) {
        mapped.add(Long.parseUnsignedLong(mapping.group(1)));
      }
    }
    File[] descriptors = new File(process, "fdinfo").listFiles();
    for (File descriptor : descriptors == null ? new File[0] : descriptors) {
      Matcher found = DESCRIPTOR.matcher(read(descriptor));
      int flags = found.find() ? Integer.parseInt(found.group(1), 8) : Linux.READ;
      if ((flags & ACCESS) != Linux.READ) {
        boolean rewrites = (flags & (ACCESS | APPEND)) == Linux.WRITE;
        (rewrites ? rewritten : open).add(Long.parseUnsignedLong(found.group(2)));
      }
    }
  }

  /** Empty if it is gone. */
  private static String read(File file) throws IOException {
    try (InputStream in = new FileInputStream(file)) {
      return new String(in.readAllBytes(), ISO_8859_1);
    } catch (IOException e) {
      if (file.exists() && String.valueOf(e.getMessage()).contains("Permission denied")) {
        throw e;
      }
      return "";
    }
  }
}

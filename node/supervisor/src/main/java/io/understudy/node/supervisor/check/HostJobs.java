package io.understudy.node.supervisor.check;

import static java.util.function.Predicate.not;
import static java.util.stream.Collectors.joining;

import io.understudy.node.supervisor.host.HostFiles;
import io.understudy.node.supervisor.model.Words;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What a host runs by itself: its cron lines, and the enabled units of the system and of each user.
 *
 * @param root of the file system
 * @param isActive whether that timer of the system runs, even if it is not enabled
 */
record HostJobs(Path root, Predicate<String> isActive) {
  private static final Pattern ASSIGNMENT = Pattern.compile("^[ \\t]*[A-Za-z_]+[ \\t]*=");
  private static final Pattern COMMENT = Pattern.compile("^\\s*[#;]");
  private static final Pattern HOME =
      Pattern.compile("%h|\"?\\$\\{?HOME\\b}?\"?|(?<![\\w/])~(?=/)");
  private static final String UNIT_NAME = "[\\w@:.\\\\-]+\\.(service|timer)";

  /** Its text may hold a password. The home folder is written out in it. */
  sealed interface Job {
    String place();

    String text();
  }

  /**
   * @param variables the assignments of its file
   */
  record CronLine(String place, String text, String variables) implements Job {}

  /**
   * @param enabled the service itself, or its timer
   * @param user empty for a unit of the system
   */
  record Unit(Path file, String text, String enabled, String service, Optional<String> user)
      implements Job {
    @Override
    public String place() {
      return file.toString();
    }

    boolean isTimed() {
      return enabled.endsWith(".timer");
    }
  }

  Stream<Path> cronFiles() {
    return Stream.of(
            List.of(root.resolve("etc/crontab")),
            HostFiles.list(root.resolve("etc/cron.d")),
            HostFiles.list(root.resolve("var/spool/cron/crontabs")))
        .flatMap(List::stream);
  }

  /** The system's tables name the user after the schedule. */
  String cronUser(Path file, String line) {
    List<String> words = Words.of(line);
    int at = words.getFirst().startsWith("@") ? 1 : 5;
    return file.startsWith(root.resolve("etc")) && at < words.size()
        ? words.get(at)
        : String.valueOf(file.getFileName());
  }

  /** A pipe in a user's folder would never end. */
  static List<String> linesOf(Path file) {
    return Files.isRegularFile(file) ? HostFiles.read(file).orElse("").lines().toList() : List.of();
  }

  /** With its drop-ins, without comments, and with one line for each setting. */
  static String textOf(Path unit) {
    Stream<Path> dropIns =
        HostFiles.list(Path.of(unit + ".d")).stream()
            .filter(each -> each.toString().endsWith(".conf"));
    return Stream.concat(Stream.of(unit), dropIns)
        .flatMap(each -> linesOf(each).stream())
        .filter(not(COMMENT.asPredicate()))
        .collect(joining("\n"))
        .replace("\\\n", " ");
  }

  /** Without the "-" by which systemd ignores a failure. */
  static Stream<String> values(String unit, String key) {
    return Pattern.compile("(?m)^\\s*" + key + "\\s*=[ \\t]*-?(.*)")
        .matcher(unit)
        .results()
        .map(line -> line.group(1).strip());
  }

  static Optional<String> lastValue(String unit, String key) {
    return values(unit, key).reduce((_, last) -> last);
  }

  List<Job> all() {
    Map<String, String> homes = homes();
    List<Job> jobs = new ArrayList<>();
    cronFiles().forEach(file -> jobs.addAll(cronLines(file, homes)));
    jobs.addAll(units(List.of(root.resolve("etc/systemd/system")), Optional.empty(), homes));
    homes.forEach((user, home) -> {
      Path folder = root.resolve(home.substring(1));
      List<Path> folders =
          List.of(
              folder.resolve(".config/systemd/user"),
              root.resolve("etc/systemd/user"),
              folder.resolve(".local/share/systemd/user"));
      jobs.addAll(units(folders, Optional.of(user), homes));
    });
    return jobs;
  }

  /** The users of a directory service are not in that file. */
  private Map<String, String> homes() {
    Map<String, String> homes = new TreeMap<>();
    linesOf(root.resolve("etc/passwd")).stream()
        .map(line -> line.split(":", -1))
        .filter(fields -> fields.length > 5 && fields[5].matches("/[ -~]*"))
        .forEach(fields -> homes.put(fields[0], fields[5]));
    HostFiles.list(root.resolve("home")).stream()
        .map(HostJobs::nameOf)
        .filter(name -> !homes.containsValue("/home/" + name))
        .forEach(name -> homes.putIfAbsent(name, "/home/" + name));
    homes.keySet().removeIf(user -> !user.matches("[\\w.@-]+"));
    return homes;
  }

  private List<CronLine> cronLines(Path file, Map<String, String> homes) {
    List<String> lines = linesOf(file);
    String variables = lines.stream().filter(ASSIGNMENT.asPredicate()).collect(joining("\n"));
    List<CronLine> jobs = new ArrayList<>();
    for (int at = 0; at < lines.size(); at++) {
      String line = lines.get(at);
      if (!line.isBlank() && !COMMENT.matcher(line).find() && !ASSIGNMENT.matcher(line).find()) {
        String home = homes.getOrDefault(cronUser(file, line), "~");
        jobs.add(
            new CronLine(
                "Line " + (at + 1) + " of " + file, inHome(line, home), inHome(variables, home)));
      }
    }
    return jobs;
  }

  /**
   * @param folders where that manager looks for a unit. The first says what is enabled
   */
  private List<Unit> units(List<Path> folders, Optional<String> user, Map<String, String> homes) {
    List<Path> entries = HostFiles.list(folders.getFirst());
    Stream<Path> enabled =
        entries.stream()
            .filter(each -> each.toString().endsWith(".wants"))
            .flatMap(wants -> HostFiles.list(wants).stream());
    Stream<Path> active =
        entries.stream()
            .filter(each -> user.isEmpty() && nameOf(each).endsWith(".timer"))
            .filter(each -> isActive.test(nameOf(each)));
    return Stream.concat(enabled, active)
        .filter(link -> nameOf(link).matches(UNIT_NAME))
        .flatMap(link -> unit(link, folders, user, homes).stream())
        .distinct()
        .toList();
  }

  private static Optional<Unit> unit(
      Path link, List<Path> folders, Optional<String> user, Map<String, String> homes) {
    String name = nameOf(link);
    Path target = HostFiles.real(link);
    String service =
        name.endsWith(".timer")
            ? lastValue(textOf(target), "Unit")
                .filter(other -> other.matches(UNIT_NAME))
                .orElse(name.replaceFirst("timer$", "service"))
            : name;
    return Stream.concat(folders.stream(), Stream.of(target.resolveSibling("")))
        .flatMap(
            folder -> Stream.of(service, service.replaceFirst("@.*\\.", "@.")).map(folder::resolve))
        .filter(Files::exists)
        .findFirst()
        .map(file -> {
          String text = textOf(file);
          String runsAs = user.or(() -> lastValue(text, "User")).orElse("root");
          return new Unit(file, inHome(text, homes.getOrDefault(runsAs, "~")), name, service, user);
        });
  }

  private static String nameOf(Path file) {
    return String.valueOf(file.getFileName());
  }

  private static String inHome(String text, String home) {
    return HOME.matcher(text).replaceAll(Matcher.quoteReplacement(home));
  }
}

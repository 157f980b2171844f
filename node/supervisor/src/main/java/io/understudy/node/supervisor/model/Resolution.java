package io.understudy.node.supervisor.model;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * One agent's part of a project.
 *
 * @param plain what {@code up} runs
 * @param project that, with the jobs of the engine's timers
 * @param whole that, with all profiles
 * @param services those that a start brings up
 */
public record Resolution(Project plain, Project project, Project whole, List<String> services) {
  /** A service that a timer's job starts with Compose. */
  public record Job(String service, boolean hasCommand) {}

  private static final Pattern REDIRECTION = Pattern.compile("[0-9]?[&|;>].*");

  /**
   * Takes the timers' jobs out of a start.
   *
   * @param commands {@code ExecStart} of each job, a line for each command
   */
  public static Resolution of(Project plain, Project whole, String commands) {
    List<String> jobs = jobsIn(commands, whole).stream().map(Job::service).toList();
    List<String> services =
        plain.namesOf(service ->
            (service.lasts() || !jobs.contains(service.name()))
                && !service.isScaledToNothing()
                && (plain.modern() || !service.get("profiles").isPresent()));
    Project project =
        jobs.isEmpty() ? plain : whole.only(name -> services.contains(name) || jobs.contains(name));
    return new Resolution(plain, project, whole, services);
  }

  public static List<Job> jobsIn(String commands, Project project) {
    return commands
        .lines()
        .map(line -> Words.of(line.replaceFirst(" ; ignore_errors=.*", "")))
        .flatMap(words -> jobsIn(words, project.names()).stream())
        .toList();
  }

  private static List<Job> jobsIn(List<String> words, List<String> services) {
    List<Job> jobs = new ArrayList<>();
    boolean inCompose = false;
    String verb = "";
    for (int at = 0; at < words.size(); at++) {
      String word = words.get(at);
      if (word.endsWith("compose")) {
        inCompose = true;
        verb = "";
      } else if (inCompose && verb.isEmpty() && word.matches("run|up|start")) {
        verb = word;
      } else if (verb.equals("run") && services.contains(word)) {
        boolean more = at + 1 < words.size() && !REDIRECTION.matcher(words.get(at + 1)).matches();
        jobs.add(new Job(word, more));
        inCompose = false;
        verb = "";
      } else if (!verb.isEmpty() && services.contains(word)) {
        jobs.add(new Job(word, false));
      }
    }
    return jobs;
  }
}

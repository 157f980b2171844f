package io.understudy.bundle.foreign;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Maps;
import io.understudy.settings.ConfigException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the service that logs in at IBKR. The others may use the same names for something else. */
final class GatewayService {
  static final String IMAGES =
      "(?i)(.*/)?(ib(kr)?[-_]?gateway(-docker)?|tws-rdesktop|ibga|ibg-controller|ibctl|ibeam|extrange/ibkr)([:@].*)?";
  private static final String NAMES =
      "(?i)((ib(kr)?[-_]?)?(gateway|gw|tws)|ibga?)([-_](live|paper))?";

  /** The user name for the image of extrange, and the sign that IBC's file has one. */
  private static final ImmutableList<String> OTHER_LOGINS =
      ImmutableList.of("USERNAME", SettingsReader.CUSTOM_CONFIG);

  private static final Pattern IMAGE = Pattern.compile("(?i)ib-?g|ibeam|ibkr|\\bibc|\\btws");

  private GatewayService() {}

  /** An engine often gets the same file of variables, so the image and the name count too. */
  static List<String> likeliest(Map<String, ComposeService> services) throws ConfigException {
    ListMultimap<Integer, String> byLikeness = ArrayListMultimap.create();
    List<String> jobs = new ArrayList<>();
    for (Map.Entry<String, ComposeService> entry : services.entrySet()) {
      ComposeService service = entry.getValue();
      boolean login = ForeignProgram.of(service.settings()).isPresent();
      int likeness = (login ? 2 : 0) + (entry.getKey().matches(NAMES) ? 1 : 0);
      byLikeness.put(service.image().matches(IMAGES) ? 3 : likeness, entry.getKey());
      if (!login
          && service.settings().first(OTHER_LOGINS).isEmpty()
          && service.ownCommand().isPresent()) {
        jobs.add(entry.getKey());
      }
    }
    List<String> best = byLikeness.get(byLikeness.keySet().stream().reduce(1, Math::max));
    // A job may borrow the gateway's image, as to run chown.
    if (!jobs.containsAll(best)) {
      best.removeAll(jobs);
    }
    return best;
  }

  /**
   * What that service receives.
   *
   * @param named files of variables that the operator named. Nothing says whether compose gets them
   *     with {@code --env-file}, so each way to start it that finds a login must find the same one
   */
  static Setup read(List<Path> files, List<Path> named, Map<String, String> shell)
      throws ConfigException {
    Path dotEnv = files.getFirst().resolveSibling(ComposeProject.DOT_ENV);
    List<Path> usual = Files.isRegularFile(dotEnv) ? List.of(dotEnv) : List.of();
    boolean dotEnvNamed = wholes(named).contains(SettingsReader.whole(dotEnv));
    List<Path> all = dotEnvNamed ? named : Stream.concat(usual.stream(), named.stream()).toList();
    ComposeProject project = ComposeProject.read(files, all, shell);
    Setup setup = of(project, all);

    List<Path> known = new ArrayList<>(usual);
    for (ComposeService service : project.services().values()) {
      known.addAll(service.envFiles().keySet());
    }
    List<List<Path>> otherWays = new ArrayList<>();
    if (!named.isEmpty() && !named.equals(all)) {
      otherWays.add(named);
    }
    if (all.size() > usual.size() && wholes(known).containsAll(wholes(named))) {
      otherWays.add(usual);
    }
    for (List<Path> envFiles : otherWays) {
      Settings other = of(ComposeProject.read(files, envFiles, shell), envFiles).settings();
      Set<String> names = ForeignProgram.differences(setup.settings(), other);
      if (ForeignProgram.hasUser(other) && !names.isEmpty()) {
        throw Refusal.of(
            setup.files(),
            String.join(", ", names),
            "depends on which of these files compose gets with --env-file: " + Refusal.ASK_COMPOSE);
      }
    }
    return setup;
  }

  private static List<Path> wholes(List<Path> files) {
    return files.stream().map(SettingsReader::whole).toList();
  }

  private static Setup of(ComposeProject project, List<Path> envFiles) throws ConfigException {
    Map<String, ComposeService> services = project.services();
    Map<String, Settings> received = new LinkedHashMap<>();
    Set<String> byImage = new HashSet<>();
    for (Map.Entry<String, ComposeService> service : services.entrySet()) {
      received.put(service.getKey(), service.getValue().settings());
      if (IMAGE.matcher(service.getValue().image()).find()) {
        byImage.add(service.getKey());
      }
    }
    Map<String, Settings> logins = logins(project, received, byImage);
    Setup setup =
        new Setup(
            ImmutableList.<Path>builder().addAll(project.files()).addAll(envFiles).build(),
            project.dotEnv().unreceived(),
            Optional.empty(),
            Optional.of(ProjectServices.of(project, logins.keySet())));
    for (Map.Entry<String, Settings> entry : received.entrySet()) {
      ComposeService service = Objects.requireNonNull(services.get(entry.getKey()));
      if (logins.containsKey(entry.getKey())) {
        // A service that only knows a mode may be a trading program. It cannot choose live.
        boolean certain =
            byImage.contains(entry.getKey()) || ForeignProgram.of(entry.getValue()).isPresent();
        List<String> modes = certain ? List.of() : ForeignProgram.all(ForeignProgram::mode);
        setup = with(setup, service, entry.getValue().without(modes::contains));
      } else if (byImage.contains(entry.getKey())) {
        // This may be the real gateway, with names that import does not know.
        setup = setup.with(setup.settings().and(entry.getValue().unreceived()));
      }
    }
    return setup;
  }

  private static Map<String, Settings> logins(
      ComposeProject project, Map<String, Settings> services, Set<String> byImage)
      throws ConfigException {
    Map<String, Settings> logins =
        Maps.filterValues(services, service -> ForeignProgram.of(service).isPresent());
    if (logins.isEmpty()) {
      // The user name may be in IBC's file.
      logins = Maps.filterValues(services, service -> !ForeignProgram.login(service).isEmpty());
    }
    if (logins.isEmpty()) {
      logins = Maps.filterKeys(services, byImage::contains);
    }
    if (logins.values().stream().map(ForeignProgram::login).distinct().count() > 1) {
      throw Refusal.of(
          project.files(),
          "",
          "the services "
              + String.join(", ", logins.keySet())
              + " have different settings for IBKR: give those only to the gateway. If each is a gateway, "
              + Refusal.ONE_LOGIN);
    }
    return logins;
  }

  private static Setup with(Setup setup, ComposeService service, Settings settings)
      throws ConfigException {
    if (!service.items("profiles").isEmpty()) {
      throw service
          .items("profiles")
          .getFirst()
          .refused(
              "uses profiles, so import cannot tell whether this gateway is the one that runs: copy"
                  + " the file within its folder, remove the profiles of the gateway there, and import the copy");
    }
    Container own = service.container();
    Setup result =
        new Setup(
            setup.files(),
            setup.settings().and(settings),
            Optional.of(setup.container().map(earlier -> earlier.and(own)).orElse(own)),
            setup.services());
    for (Path file : service.envFiles().keySet()) {
      result = Files.exists(file) ? result.and(file, Settings.NONE) : result;
    }
    return result;
  }
}

package io.understudy.node.supervisor.sync;

import com.google.gson.Gson;
import io.understudy.node.supervisor.host.HostException;
import io.understudy.node.supervisor.model.Json;
import io.understudy.node.supervisor.model.Service;
import io.understudy.node.supervisor.rules.Scope;
import io.understudy.node.supervisor.rules.Scope.Use;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Describes this node's project for another one, in these lines:
 *
 * <pre>
 * scope JSON                  the rule by which the other node lists its own files
 * folder NAME
 * file NAME ACCESS DIGEST     one that is used
 * spare NAME TIME             one that nothing uses
 * state NAME TIME DIGEST      see {@link UncopiedCode}
 * outside NAME DIGEST         likewise
 * settings NAME full|empty    see {@link GatewaySettings}
 * processor NAME, image NAME DIGEST
 * other PATH                  what the project uses, and no copy brings
 * note SENTENCE
 * port PORT (SERVICE)         what the engine publishes
 * </pre>
 *
 * <p>{@link OfferedRights} adds further ones.
 */
final class Offer {
  private Offer() {}

  static Lines of(Survey survey) throws HostException, IOException {
    Lines offer = new Lines();
    offer.add("scope", new Gson().toJson(survey.files.scope().definition()));
    addImages(offer, survey);
    addFiles(offer, survey);
    OfferedRights.add(offer, survey);
    new GatewaySettings(survey.compose.runner()).offer(survey, offer);
    survey.notCopied.forEach(path -> offer.add("other", Lines.bytesOf(path.toString())));
    survey.notes.forEach(note -> offer.add("note", Lines.bytesOf(note)));
    UncopiedCode.of(survey).offer(offer);
    for (Service service : survey.whole.services()) {
      boolean runs = survey.neededImages.contains(survey.whole.images().get(service.name()));
      for (Json port : service.get("ports").items()) {
        port.findText()
            .or(() -> port.get("published").findText())
            .filter(_ -> runs && !survey.isGateway(service.name()))
            .ifPresent(number -> offer.add("port", number + " (" + service.name() + ")"));
      }
    }
    return offer;
  }

  static Scope scopeOf(Lines offer) throws HostException {
    String json = offer.value("scope").orElseThrow(Offer::tooOld);
    return new Scope(new Gson().fromJson(json, Scope.Definition.class));
  }

  static HostException tooOld() {
    return new HostException(
        "Understudy is newer than on the other node (run understudy cluster apply)");
  }

  private static void addImages(Lines offer, Survey survey) throws HostException {
    Images images = new Images(survey.compose.runner());
    Map<String, String> digests = images.of(survey);
    List<String> missing =
        survey.neededImages.stream().filter(image -> !digests.containsKey(image)).toList();
    if (!missing.isEmpty()) {
      throw new HostException(
          "Docker lacks the image " + String.join(" ", missing) + " (pull or build it)");
    }
    offer.add("processor", images.processor());
    digests.forEach((image, digest) -> offer.add("image", image, digest));
  }

  private static void addFiles(Lines offer, Survey survey) throws HostException, IOException {
    ProjectFiles files = survey.files;
    Scope scope = files.scope();
    // Older versions of Compose refuse a project without the folders of its builds.
    Set<String> needed =
        new TreeSet<>(scope.paths(Use.READ, Use.WRITE, Use.DATA, Use.GATEWAY, Use.BESIDE_STATE));
    scope.definition().builds().stream()
        .map(Scope.Build::context)
        .filter(scope::mayHaveUsedFiles)
        .forEach(needed::add);
    for (Entry file : ProjectFiles.filesOf(files.used())) {
      offer.add("file", file.name(), "" + file.access(), ProjectFiles.digest(file));
      needed.add(file.name());
    }
    needed.stream()
        .flatMap(Scope::upwards)
        .distinct()
        .filter(name -> !name.equals(Scope.ROOT))
        .flatMap(name -> files.tree().find(name).stream())
        .filter(Entry::isFolder)
        .forEach(folder -> offer.add("folder", folder.name()));
    for (Entry file : survey.sharesFolder() ? List.<Entry>of() : files.spare()) {
      offer.add("spare", file.name(), "" + file.modified().getEpochSecond());
    }
  }
}

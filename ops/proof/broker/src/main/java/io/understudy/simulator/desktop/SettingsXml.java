package io.understudy.simulator.desktop;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.xml.sax.SAXException;

/**
 * The real program keeps its settings in XML that exceeds the default limits of Java 25. Where it
 * cannot read that, it starts with its defaults. This file holds no settings, and only has such an
 * element.
 */
final class SettingsXml {
  private static final String NAME = "ibg.xml";
  private static final int ATTRIBUTES = 201;

  private SettingsXml() {}

  static void writeTo(Path userFolder) throws IOException {
    Files.writeString(
        userFolder.resolve(NAME),
        IntStream.range(0, ATTRIBUTES)
            .mapToObj(number -> "a" + number + "='1'")
            .collect(Collectors.joining(" ", "<settings ", "/>")));
  }

  /** Deletes the file of that name for each user whose XML this Java refuses. */
  static void dropUnreadable(Path directory, String saved) throws IOException {
    try (Stream<Path> folders = Files.list(directory)) {
      for (Path folder : folders.filter(each -> Files.exists(each.resolve(NAME))).toList()) {
        try {
          var _ =
              DocumentBuilderFactory.newDefaultInstance()
                  .newDocumentBuilder()
                  .parse(folder.resolve(NAME).toFile());
        } catch (SAXException | ParserConfigurationException e) {
          System.err.println("The settings file is missing: " + e.getMessage());
          Files.deleteIfExists(folder.resolve(saved));
        }
      }
    }
  }
}

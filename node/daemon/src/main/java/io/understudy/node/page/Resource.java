package io.understudy.node.page;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.stream.Stream;

/** The files of the page, which are packaged with the program and contain no data of a cluster. */
enum Resource {
  PAGE("page.html", "text/html; charset=utf-8"),
  SIGN_IN("sign-in.html", "text/html; charset=utf-8"),
  NOTICE("notice.html", "text/html; charset=utf-8"),
  SCRIPT("page.js", "text/javascript; charset=utf-8"),
  CLUSTER("cluster.js", "text/javascript; charset=utf-8"),
  HISTORY("history.js", "text/javascript; charset=utf-8"),
  DAYS("days.js", "text/javascript; charset=utf-8"),
  KNOWN("known.js", "text/javascript; charset=utf-8"),
  STREAM("stream.js", "text/javascript; charset=utf-8"),
  VERDICT("verdict.js", "text/javascript; charset=utf-8"),
  ADVICE("advice.js", "text/javascript; charset=utf-8"),
  LINKS("links.js", "text/javascript; charset=utf-8"),
  OFFERS("offers.js", "text/javascript; charset=utf-8"),
  QUESTION("question.js", "text/javascript; charset=utf-8"),
  OUTCOMES("outcomes.js", "text/javascript; charset=utf-8"),
  ACT("act.js", "text/javascript; charset=utf-8"),
  PASS("pass.js", "text/javascript; charset=utf-8"),
  TEXT("text.js", "text/javascript; charset=utf-8"),
  STYLE("page.css", "text/css; charset=utf-8"),
  MANUAL_STYLE("manual.css", "text/css; charset=utf-8");

  private final String file;

  private final String contentType;
  private final String text;

  Resource(String file, String contentType) {
    this.file = file;
    this.contentType = contentType;
    this.text = read(file);
  }

  /** The script or the stylesheet of that path, which are public; never an HTML document. */
  static Optional<Resource> part(String path) {
    return Stream.of(values())
        .filter(resource -> !resource.file.endsWith(".html"))
        .filter(resource -> path.equals("/" + resource.file))
        .findFirst();
  }

  String contentType() {
    return contentType;
  }

  String text() {
    return text;
  }

  static String read(String file) {
    return new String(bytes(file), StandardCharsets.UTF_8);
  }

  static byte[] bytes(String file) {
    try (InputStream stream = Resource.class.getResourceAsStream(file)) {
      if (stream == null) {
        throw new IllegalStateException("the program is missing its file " + file);
      }
      return stream.readAllBytes();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}

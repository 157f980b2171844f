package io.understudy.manual;

import java.net.URI;
import java.util.Set;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.Code;
import org.commonmark.node.Image;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.node.Text;

/**
 * Points the links of a page at what is served. A link to another file becomes that file's path.
 */
final class Links extends AbstractVisitor {
  private final URI page;
  private final Set<String> sources;

  Links(String path, Set<String> sources) {
    this.page = URI.create("/" + path);
    this.sources = sources;
  }

  /** The path under which a source is served. */
  static String served(String source) {
    return source.replaceFirst("\\.md$", ".html");
  }

  @Override
  public void visit(Link link) {
    visitChildren(link);
    if (link.getDestination().matches("[a-z]+:.*|#.*")) {
      return;
    }
    URI target = page.resolve(link.getDestination());
    String source = target.getPath().substring(1);
    if (sources.contains(source)) {
      String heading = target.getFragment() == null ? "" : "#" + target.getFragment();
      link.setDestination("/" + served(source) + heading);
    } else {
      link.appendChild(new Text(" ("));
      link.appendChild(new Code(source));
      link.appendChild(new Text(" in Understudy's repository)"));
      unwrap(link);
    }
  }

  @Override
  public void visit(Image image) {
    String source = page.resolve(image.getDestination()).getPath().substring(1);
    if (!sources.contains(source)) {
      throw new IllegalArgumentException(
          "%s shows the picture %s, which the status page does not serve"
              .formatted(page, image.getDestination()));
    }
    image.setDestination("/" + source);
  }

  private static void unwrap(Node node) {
    while (node.getFirstChild() != null) {
      node.insertBefore(node.getFirstChild());
    }
    node.unlink();
  }
}

package io.understudy.manual;

import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.HtmlBlock;
import org.commonmark.node.HtmlInline;
import org.commonmark.node.IndentedCodeBlock;
import org.commonmark.node.Node;
import org.commonmark.renderer.NodeRenderer;
import org.commonmark.renderer.html.HtmlNodeRendererContext;
import org.commonmark.renderer.html.HtmlWriter;

/**
 * Renders code line by line, so that a phone can wrap it. Each command is one element without its
 * prompt and its final line break: a tap selects it, and pasting it does not run it yet. HTML in a
 * source is shown as text, except for comments, which are meant for tests.
 */
final class Blocks implements NodeRenderer {
  private static final Pattern COMMENT = Pattern.compile("(?s)<!--.*?-->");
  private static final Pattern PROMPT = Pattern.compile("(\\$|[a-z]+#) ");
  private static final Pattern UNFINISHED = Pattern.compile("(\\\\|&&|\\|)\\z");
  private static final Pattern SPACE = Pattern.compile("\\s+");

  private final HtmlWriter html;

  Blocks(HtmlNodeRendererContext context) {
    html = context.getWriter();
  }

  @Override
  public Set<Class<? extends Node>> getNodeTypes() {
    return Set.of(
        FencedCodeBlock.class, IndentedCodeBlock.class, HtmlBlock.class, HtmlInline.class);
  }

  @Override
  public void render(Node node) {
    if (node instanceof FencedCodeBlock block) {
      code(block.getLiteral(), "sh".equals(block.getInfo()));
    } else if (node instanceof IndentedCodeBlock block) {
      code(block.getLiteral(), /* mayBeScript= */ true);
    } else if (node instanceof HtmlBlock block) {
      text(block.getLiteral());
    } else if (node instanceof HtmlInline inline) {
      text(inline.getLiteral());
    }
  }

  private void code(String lines, boolean mayBeScript) {
    boolean transcript = lines.lines().anyMatch(line -> PROMPT.matcher(line).lookingAt());
    html.line();
    html.tag("pre");
    Iterator<String> rest = lines.lines().iterator();
    while (rest.hasNext()) {
      String line = rest.next();
      Matcher prompt = PROMPT.matcher(line);
      if (prompt.lookingAt()) {
        command(prompt.group(), continued(line.substring(prompt.end()), rest));
      } else if (mayBeScript && !transcript) {
        command("", continued(line, rest));
      } else {
        html.tag("code", transcript ? Map.of("class", "output") : Map.of());
        html.text(line + "\n");
        html.tag("/code");
      }
    }
    html.tag("/pre");
    html.line();
  }

  /** The line, with those that a shell reads as its continuation. */
  private static String continued(String line, Iterator<String> rest) {
    StringBuilder command = new StringBuilder(line);
    while (rest.hasNext() && UNFINISHED.matcher(command).find()) {
      command.append('\n').append(rest.next());
    }
    return command.toString();
  }

  private void command(String prompt, String command) {
    html.tag("code");
    if (!prompt.isEmpty()) {
      span("prompt", prompt);
    }
    html.tag("span", Map.of("class", "command"));
    for (String part : SPACE.splitWithDelimiters(command, 0)) {
      if (part.contains("-")) {
        span("word", part);
      } else {
        html.text(part);
      }
    }
    html.tag("/span");
    html.text("\n");
    html.tag("/code");
  }

  private void span(String kind, String text) {
    html.tag("span", Map.of("class", kind));
    html.text(text);
    html.tag("/span");
  }

  private void text(String raw) {
    html.text(COMMENT.matcher(raw).replaceAll(""));
  }
}

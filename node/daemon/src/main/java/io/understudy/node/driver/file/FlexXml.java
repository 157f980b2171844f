package io.understudy.node.driver.file;

import io.understudy.node.spi.DriverException;
import io.understudy.node.spi.ExpectedRow;
import io.understudy.node.spi.ExpectedSymbol;
import io.understudy.node.spi.PositionsReading;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Pattern;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/** Reads the open positions of a Flex query in XML. */
final class FlexXml {
  private static final String EXPECTED =
      " (expected: a Flex query with the section Open Positions)";

  /** The JDK's parser puts the position before the cause. */
  private static final Pattern PLACE = Pattern.compile("(?s).*Message: ");

  private static final int CAUSE_MAX = 200;

  /** The parser keeps each name that it has met. This is room for thousands. */
  private static final int NAMES_LENGTH_MAX = 100_000;

  private final Path file;
  private final PositionCollector holdings;
  private final Set<String> names = new HashSet<>();
  private int namesLength;

  FlexXml(Path file, PositionCollector holdings) {
    this.file = file;
    this.holdings = holdings;
  }

  PositionsReading read(FileText text) throws DriverException {
    EntryReader elements = new EntryReader(text.open());
    try {
      if (!positions(parsers().createXMLStreamReader(elements), elements)) {
        throw DriverException.permanentError(file + ": holds no open positions" + EXPECTED);
      }
      return holdings.reading("Flex query as XML", OptionalInt.empty());
    } catch (XMLStreamException e) {
      int line = e.getLocation() == null ? 1 : e.getLocation().getLineNumber();
      if (elements.tooLong()) {
        throw DriverException.permanentError(
            "%s, line %d: an element is %s".formatted(file, line, EntryReader.TOO_LONG));
      }
      String cause = PLACE.matcher(String.valueOf(e.getMessage())).replaceFirst("");
      throw DriverException.permanentError(
          "%s, line %d: not valid XML: %s"
              .formatted(file, line, ExpectedRow.shown(cause.replace('\n', ' '), CAUSE_MAX)));
    }
  }

  /** The JDK's parser, without entities: these could read other files, or grow without limit. */
  private static XMLInputFactory parsers() {
    XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
    factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
    factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
    return factory;
  }

  /** Whether the report has the section, which may be empty. */
  private boolean positions(XMLStreamReader xml, EntryReader elements)
      throws XMLStreamException, DriverException {
    boolean found = false;
    String account = "";
    String day = "";
    while (xml.hasNext()) {
      elements.beginEntry();
      int event = xml.next();
      if (event == XMLStreamConstants.PROCESSING_INSTRUCTION) {
        count(xml.getPITarget());
      }
      if (event != XMLStreamConstants.START_ELEMENT) {
        continue;
      }
      countNames(xml);
      switch (xml.getLocalName()) {
        case "FlexStatement" -> {
          account = value(xml, "accountId", "");
          day = value(xml, "toDate", "");
        }
        case "OpenPositions" -> found = true;
        case "OpenPosition" -> position(xml, account, day);
        case "ErrorMessage" ->
            throw DriverException.permanentError(
                "%s: an error from IBKR instead of a report: %s"
                    .formatted(file, ExpectedRow.shown(xml.getElementText())));
        default -> {
          // Another section of the report.
        }
      }
    }
    return found;
  }

  private void countNames(XMLStreamReader xml) throws DriverException {
    count(xml.getName().getPrefix() + ":" + xml.getLocalName());
    for (int i = 0; i < xml.getAttributeCount(); i++) {
      count(xml.getAttributePrefix(i) + ":" + xml.getAttributeLocalName(i));
    }
    for (int i = 0; i < xml.getNamespaceCount(); i++) {
      count(xml.getNamespacePrefix(i) + ":" + xml.getNamespaceURI(i));
    }
  }

  private void count(String name) throws DriverException {
    if (names.add(name)) {
      namesLength += name.length();
    }
    if (namesLength > NAMES_LENGTH_MAX) {
      throw DriverException.permanentError(file + ": too many different names" + EXPECTED);
    }
  }

  private void position(XMLStreamReader xml, String account, String day) throws DriverException {
    ExpectedRow row =
        new ExpectedRow(
            value(xml, "accountId", account),
            value(xml, "conid", ""),
            value(xml, "assetCategory", ""),
            value(xml, "position", ""),
            value(xml, "side", ""),
            ExpectedSymbol.ending(value(xml, "expiry", "")));
    PositionCollector.Detail detail =
        new PositionCollector.Detail(
            value(xml, "levelOfDetail", ""), value(xml, "reportDate", day));
    holdings.report("line " + xml.getLocation().getLineNumber(), row, detail);
  }

  private static String value(XMLStreamReader xml, String attribute, String otherwise) {
    String value = xml.getAttributeValue(null, attribute);
    return value == null ? otherwise : value;
  }
}

package dev.binnacle.cli;

import java.io.StringWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;
import org.jspecify.annotations.Nullable;

/**
 * The verdicts of a command as one suite of JUnit's XML, which CI servers show.
 *
 * @param started null if it is not known, and so is {@code duration}
 */
public record JUnitXml(
        String name, @Nullable Instant started, @Nullable Duration duration, List<TestCase> cases) {
    public enum Outcome {
        PASSED("system-out"),
        FAILED("failure"),
        /** The check could not decide. */
        ERROR("error"),
        SKIPPED("skipped");

        private final String element;

        Outcome(String element) {
            this.element = element;
        }
    }

    /** @param lines the first one is the verdict */
    public record TestCase(
            String className, String name, @Nullable Duration duration, Outcome outcome, List<String> lines) {
        public TestCase {
            lines = List.copyOf(lines);
        }
    }

    public JUnitXml {
        cases = List.copyOf(cases);
    }

    /** The content of the file. A character that XML cannot express becomes a question mark. */
    public String text() {
        StringWriter text = new StringWriter();
        try {
            XMLStreamWriter xml = XMLOutputFactory.newDefaultFactory().createXMLStreamWriter(text);
            xml.writeStartDocument("UTF-8", "1.0");
            xml.writeCharacters("\n");
            writeSuite(xml);
            xml.close();
        } catch (XMLStreamException e) {
            throw new IllegalStateException("a string cannot fail to take XML", e);
        }
        return text + "\n";
    }

    private void writeSuite(XMLStreamWriter xml) throws XMLStreamException {
        xml.writeStartElement("testsuite");
        xml.writeAttribute("name", allowed(name));
        xml.writeAttribute("tests", String.valueOf(cases.size()));
        xml.writeAttribute("failures", countOf(Outcome.FAILED));
        xml.writeAttribute("errors", countOf(Outcome.ERROR));
        xml.writeAttribute("skipped", countOf(Outcome.SKIPPED));
        if (started != null) {
            xml.writeAttribute("timestamp", started.toString());
        }
        writeTime(xml, duration);
        for (TestCase each : cases) {
            xml.writeCharacters("\n  ");
            writeCase(xml, each);
        }
        xml.writeCharacters("\n");
        xml.writeEndElement();
    }

    private String countOf(Outcome outcome) {
        return String.valueOf(
                cases.stream().filter(each -> each.outcome == outcome).count());
    }

    private static void writeCase(XMLStreamWriter xml, TestCase test) throws XMLStreamException {
        xml.writeStartElement("testcase");
        xml.writeAttribute("classname", allowed(test.className));
        xml.writeAttribute("name", allowed(test.name));
        writeTime(xml, test.duration);
        xml.writeStartElement(test.outcome.element);
        if (test.outcome != Outcome.PASSED) {
            xml.writeAttribute("message", allowed(test.lines.getFirst()));
        }
        xml.writeCharacters(allowed(String.join("\n", test.lines)));
        xml.writeEndElement();
        xml.writeEndElement();
    }

    private static void writeTime(XMLStreamWriter xml, @Nullable Duration time) throws XMLStreamException {
        if (time != null) {
            xml.writeAttribute("time", String.format(Locale.ROOT, "%.3f", time.toMillis() / 1e3));
        }
    }

    private static String allowed(String text) {
        return text.replaceAll("[^\\t\\n\\x20-\\x{D7FF}\\x{E000}-\\x{FFFD}\\x{10000}-\\x{10FFFF}]", "?");
    }
}

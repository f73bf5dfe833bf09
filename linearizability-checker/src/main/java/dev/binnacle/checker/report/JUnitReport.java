package dev.binnacle.checker.report;

import dev.binnacle.checker.Verdict;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;

/**
 * Writes all verdicts of a run as JUnit XML, with one test case for each file: a violation is a failure, an undecided
 * history an error.
 */
public final class JUnitReport {
    private JUnitReport() {}

    /** Writes the file, replacing it. */
    public static void write(Path file, Collection<Report> reports) throws IOException {
        write(file, reports, List.of());
    }

    /** Writes the file with the verdicts and the files without one, which are errors. */
    public static void write(Path file, Collection<Report> reports, Collection<UnreadableFile> unreadable)
            throws IOException {
        try (Writer out = ReportFiles.open(file, reports, unreadable)) {
            XMLStreamWriter xml = XMLOutputFactory.newDefaultFactory().createXMLStreamWriter(out);
            xml.writeStartDocument("UTF-8", "1.0");
            xml.writeCharacters("\n");
            xml.writeStartElement("testsuite");
            xml.writeAttribute("name", "binnacle check");
            xml.writeAttribute("tests", String.valueOf(reports.size() + unreadable.size()));
            xml.writeAttribute("failures", String.valueOf(count(reports, Verdict.VIOLATION)));
            xml.writeAttribute("errors", String.valueOf(count(reports, Verdict.UNDECIDED) + unreadable.size()));
            for (Report report : reports) {
                writeCase(xml, report);
            }
            for (UnreadableFile each : unreadable) {
                startCase(xml, "check", each.title());
                endCase(xml, "error", UnreadableFile.WORD, each.reason());
            }
            xml.writeCharacters("\n");
            xml.writeEndDocument();
            xml.close();
            out.write('\n');
        } catch (XMLStreamException e) {
            throw new IOException(e);
        }
    }

    private static long count(Collection<Report> reports, Verdict verdict) {
        return reports.stream().filter(report -> report.verdict() == verdict).count();
    }

    private static void writeCase(XMLStreamWriter xml, Report report) throws XMLStreamException {
        Report.ReportHeader header = report.header();
        startCase(xml, header.model(), header.title());
        xml.writeAttribute("time", String.format(Locale.ROOT, "%.6f", header.checkNs() / 1e9));
        String element = switch (header.verdict()) {
            case LINEARIZABLE -> "system-out";
            case UNDECIDED -> "error";
            case VIOLATION -> "failure";
        };
        endCase(xml, element, report.isValid() ? "" : header.word(), String.join("\n", report.details()));
    }

    private static void startCase(XMLStreamWriter xml, String className, String name) throws XMLStreamException {
        xml.writeCharacters("\n  ");
        xml.writeStartElement("testcase");
        xml.writeAttribute("classname", allowed(className));
        xml.writeAttribute("name", allowed(name));
    }

    private static void endCase(XMLStreamWriter xml, String element, String message, String text)
            throws XMLStreamException {
        xml.writeStartElement(element);
        if (!message.isEmpty()) {
            xml.writeAttribute("message", message);
        }
        xml.writeCharacters(allowed(text));
        xml.writeEndElement();
        xml.writeEndElement();
    }

    /** The writer would pass on the characters that XML cannot express. */
    private static String allowed(String text) {
        return text.replaceAll("[^\\t\\n\\x20-\\x{D7FF}\\x{E000}-\\x{FFFD}\\x{10000}-\\x{10FFFF}]", "?");
    }
}

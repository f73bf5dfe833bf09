package dev.binnacle.spec.adapter;

import dev.binnacle.cli.ExitCodes;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;

/** The results of checking a Raft, for the console, the exit code and JUnit's XML. */
public final class CheckReport {
    private record Result(String name, int exitCode, List<String> lines) {}

    private final Consumer<String> console;
    private final List<Result> results = new ArrayList<>();

    public CheckReport(Consumer<String> console) {
        this.console = console;
    }

    /** Prints the lines, of which the first is the verdict. */
    public void add(String name, int exitCode, List<String> lines) {
        lines.forEach(console);
        results.add(new Result(name, exitCode, lines));
    }

    /** An error comes before a failure, and that before an undecided result. */
    public int exitCode() {
        return Stream.of(ExitCodes.ERROR, ExitCodes.FAILURE, ExitCodes.UNDECIDED)
                .filter(code -> countOf(code) > 0)
                .findFirst()
                .orElse(ExitCodes.SUCCESS);
    }

    private long countOf(int exitCode) {
        return results.stream().filter(result -> result.exitCode() == exitCode).count();
    }

    /** Each result is a test case. One without a verdict is an error. */
    public String junitXml() {
        var text = new StringWriter();
        try {
            XMLStreamWriter xml = XMLOutputFactory.newDefaultFactory().createXMLStreamWriter(text);
            xml.writeStartDocument("UTF-8", "1.0");
            xml.writeStartElement("testsuite");
            xml.writeAttribute("name", "binnacle simulate");
            xml.writeAttribute("tests", Integer.toString(results.size()));
            xml.writeAttribute("failures", Long.toString(countOf(ExitCodes.FAILURE)));
            xml.writeAttribute("errors", Long.toString(countOf(ExitCodes.ERROR) + countOf(ExitCodes.UNDECIDED)));
            for (Result result : results) {
                write(result, xml);
            }
            xml.writeEndDocument();
            xml.close();
        } catch (XMLStreamException e) {
            throw new IllegalStateException(e);
        }
        return text + "\n";
    }

    private static void write(Result result, XMLStreamWriter xml) throws XMLStreamException {
        xml.writeStartElement("testcase");
        xml.writeAttribute("classname", "raft");
        xml.writeAttribute("name", printable(result.name()));
        if (result.exitCode() == ExitCodes.SUCCESS) {
            xml.writeStartElement("system-out");
        } else {
            xml.writeStartElement(result.exitCode() == ExitCodes.FAILURE ? "failure" : "error");
            xml.writeAttribute("message", printable(result.lines().get(0)));
        }
        xml.writeCharacters(printable(String.join("\n", result.lines())));
        xml.writeEndElement();
        xml.writeEndElement();
    }

    private static String printable(String text) {
        return text.replaceAll("[\\p{Cntrl}\\x{FFFE}\\x{FFFF}&&[^\\n\\t]]", "?");
    }
}

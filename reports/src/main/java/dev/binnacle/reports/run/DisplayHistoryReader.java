package dev.binnacle.reports.run;

import dev.binnacle.reports.json.JsonObjectReader;
import dev.binnacle.reports.json.MalformedFileException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.zip.GZIPInputStream;

/**
 * Reads a history for display. It interprets only the fields for client, time and outcome, in both variants of the
 * format: operations with call and return times, and events as in Jepsen.
 */
final class DisplayHistoryReader {
    private static final Set<String> FIELDS_SHOWN_SEPARATELY =
            Set.of("client", "f", "call", "return", "outcome", "type", "time");

    private final List<DisplayOperation> operations = new ArrayList<>();
    private final Map<Long, DisplayOperation> pending = new HashMap<>();
    private boolean isHeaderRead;

    private DisplayHistoryReader() {}

    /** Returns the operations in the order of their calls. */
    static List<DisplayOperation> read(Path file) throws IOException, MalformedFileException {
        DisplayHistoryReader reading = new DisplayHistoryReader();
        try (InputStream in = Files.newInputStream(file);
                InputStream plain = file.toString().endsWith(".gz") ? new GZIPInputStream(in) : in;
                BufferedReader reader = new BufferedReader(new InputStreamReader(plain, StandardCharsets.UTF_8))) {
            JsonObjectReader.readLines(file, reader, reading::line);
        }
        reading.operations.addAll(reading.pending.values());
        reading.operations.sort(
                Comparator.comparingLong(DisplayOperation::callNs).thenComparingLong(DisplayOperation::client));
        return reading.operations;
    }

    private boolean line(JsonObjectReader fields) throws MalformedFileException {
        if (!isHeaderRead) {
            isHeaderRead = true;
            if (!fields.text("format", "").equals("binnacle-history")) {
                throw fields.error("the first line must be {\"format\":\"binnacle-history\",\"version\":1}");
            }
        } else if (fields.has("client") && fields.has("call")) {
            operations.add(interval(fields));
        } else if (fields.has("client")) {
            event(fields);
        }
        fields.remainingAsText(Set.of());
        return true;
    }

    private static DisplayOperation interval(JsonObjectReader fields) throws MalformedFileException {
        String outcome = fields.text("outcome");
        long returnNs = outcome.equals("info") ? DisplayOperation.NO_RESPONSE : fields.number("return");
        return new DisplayOperation(
                fields.number("client"),
                fields.text("f"),
                fields.number("call"),
                returnNs,
                outcome,
                fields.remainingAsText(FIELDS_SHOWN_SEPARATELY));
    }

    private void event(JsonObjectReader fields) throws MalformedFileException {
        long client = fields.number("client");
        String type = fields.text("type");
        if (type.equals("invoke")) {
            DisplayOperation call = new DisplayOperation(
                    client,
                    fields.text("f"),
                    fields.number("time"),
                    DisplayOperation.NO_RESPONSE,
                    "info",
                    fields.remainingAsText(FIELDS_SHOWN_SEPARATELY));
            if (pending.put(client, call) != null) {
                throw fields.error("client " + client + " starts an operation before the previous one has completed");
            }
            return;
        }
        DisplayOperation call = pending.remove(client);
        if (call == null) {
            throw fields.error("client " + client + " completes an operation that it has not started");
        }
        String responseText = fields.remainingAsText(FIELDS_SHOWN_SEPARATELY);
        operations.add(new DisplayOperation(
                client,
                call.function(),
                call.callNs(),
                type.equals("info") ? DisplayOperation.NO_RESPONSE : fields.number("time"),
                type,
                responseText.isEmpty() || responseText.equals(call.text())
                        ? call.text()
                        : call.text() + " → " + responseText));
    }
}

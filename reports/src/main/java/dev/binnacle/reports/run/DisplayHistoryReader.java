package dev.binnacle.reports.run;

import dev.binnacle.reports.json.FieldException;
import dev.binnacle.reports.json.JsonDocument;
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
import java.util.stream.Collectors;
import java.util.zip.GZIPInputStream;
import tools.jackson.databind.JsonNode;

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
            JsonDocument.readLines(file, reader, reading::line);
        }
        reading.operations.addAll(reading.pending.values());
        reading.operations.sort(
                Comparator.comparingLong(DisplayOperation::callNs).thenComparingLong(DisplayOperation::client));
        return reading.operations;
    }

    private boolean line(JsonDocument line) throws MalformedFileException {
        JsonNode fields = line.tree();
        if (!isHeaderRead) {
            isHeaderRead = true;
            if (!fields.path("format").asString("").equals("binnacle-history")) {
                throw line.error("the first line must be {\"format\":\"binnacle-history\",\"version\":1}");
            }
        } else if (fields.has("client") && fields.has("call")) {
            operations.add(interval(fields));
        } else if (fields.has("client")) {
            event(fields);
        }
        return true;
    }

    private static DisplayOperation interval(JsonNode fields) {
        String outcome = text(fields, "outcome");
        long returnNs = outcome.equals("info") ? DisplayOperation.NO_RESPONSE : number(fields, "return");
        return new DisplayOperation(
                number(fields, "client"), text(fields, "f"), number(fields, "call"), returnNs, outcome, rest(fields));
    }

    private void event(JsonNode fields) {
        long client = number(fields, "client");
        String type = text(fields, "type");
        if (type.equals("invoke")) {
            DisplayOperation call = new DisplayOperation(
                    client,
                    text(fields, "f"),
                    number(fields, "time"),
                    DisplayOperation.NO_RESPONSE,
                    "info",
                    rest(fields));
            if (pending.put(client, call) != null) {
                throw new IllegalArgumentException(
                        "client " + client + " starts an operation before the previous one has completed");
            }
            return;
        }
        DisplayOperation call = pending.remove(client);
        if (call == null) {
            throw new IllegalArgumentException("client " + client + " completes an operation that it has not started");
        }
        String responseText = rest(fields);
        operations.add(new DisplayOperation(
                client,
                call.function(),
                call.callNs(),
                type.equals("info") ? DisplayOperation.NO_RESPONSE : number(fields, "time"),
                type,
                responseText.isEmpty() || responseText.equals(call.text())
                        ? call.text()
                        : call.text() + " → " + responseText));
    }

    private static String text(JsonNode fields, String name) {
        JsonNode value = FieldException.required(name, fields.get(name));
        if (!value.isString()) {
            throw new FieldException(name, "must be a string");
        }
        return value.stringValue();
    }

    private static long number(JsonNode fields, String name) {
        JsonNode value = FieldException.required(name, fields.get(name));
        if (!value.isIntegralNumber() || !value.canConvertToLong()) {
            throw new FieldException(name, "must be a whole number of 64 bits");
        }
        return value.longValue();
    }

    /** The fields that are not shown separately, each as {@code name=value}. */
    private static String rest(JsonNode fields) {
        return fields.propertyStream()
                .filter(field -> !FIELDS_SHOWN_SEPARATELY.contains(field.getKey()))
                .map(DisplayHistoryReader::display)
                .collect(Collectors.joining(" "));
    }

    private static String display(Map.Entry<String, JsonNode> field) {
        return field.getKey() + "=" + display(field.getValue());
    }

    private static String display(JsonNode value) {
        return switch (value.getNodeType()) {
            case ARRAY ->
                value.valueStream().map(DisplayHistoryReader::display).collect(Collectors.joining(" ", "[", "]"));
            case OBJECT ->
                value.propertyStream().map(DisplayHistoryReader::display).collect(Collectors.joining(" ", "{", "}"));
            case STRING -> value.stringValue();
            case NULL -> "null";
            default -> value.asString();
        };
    }
}

package dev.binnacle.history;

import dev.binnacle.history.input.ByteLineReader;
import dev.binnacle.history.input.EdnReader;
import dev.binnacle.history.input.Undecodable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Reads the log of {@code jepsen.util} as Jepsen wrote it at first: {@code INFO  jepsen.util - 3 :invoke :write 4}.
 * Lines of other loggers are skipped. {@link JepsenTextFormat} reads today's logs.
 */
final class JepsenLogFormat {
    private static final byte[] MARKER = "jepsen.util - ".getBytes(StandardCharsets.US_ASCII);

    private final HistoryBuilder builder = new HistoryBuilder();
    private final OpenCalls calls = new OpenCalls(builder);
    private final JepsenValues values = new JepsenValues();
    private boolean hasOnlyRegisters = true;
    private final EdnReader reader = new EdnReader(Nil.NIL);

    private final SkippedInput skipped = new SkippedInput();
    private final JepsenFailures failures = new JepsenFailures(builder, skipped);
    private final FunctionRenames renames;

    private JepsenLogFormat(FunctionRenames renames) {
        this.renames = renames;
    }

    static History read(Path file, InputStream in, FunctionRenames renames)
            throws IOException, MalformedHistoryException {
        JepsenLogFormat format = new JepsenLogFormat(renames);
        ByteLineReader lines = new ByteLineReader(in);
        long lineNumber = 0;
        while (lines.next()) {
            lineNumber++;
            byte[] entry = lines.textAfter(MARKER);
            if (entry != null && isOfClient(entry)) {
                try {
                    format.readEvent(entry, lineNumber);
                } catch (IOException e) {
                    throw new MalformedHistoryException(file, lineNumber, String.valueOf(e.getMessage()));
                }
            }
        }
        if (format.builder.size() == 0) {
            throw new MalformedHistoryException(file, 0, "the log has no operation of a client");
        }
        format.builder.changeShapes(file, format.values);
        format.failures.finish();
        return format.builder.build(HistorySource.of(file.toString(), "jepsen-log")
                .withModel(format.hasOnlyRegisters ? "cas-register" : "")
                .withOmissions(format.skipped.describe()));
    }

    /** A line with a function of a model is one of a client, even if its process is not a number. */
    private static boolean isOfClient(byte[] entry) {
        if (beginsWithDigit(entry)) {
            return true;
        }
        String text = new String(entry, StandardCharsets.ISO_8859_1);
        if (text.contains("nemesis")) {
            return false;
        }
        String[] columns = text.strip().split("\\s+", -1);
        boolean isEvent = false;
        for (int index = 2; index < columns.length; index++) {
            isEvent |= columns[index - 1].startsWith(":")
                    && columns[index].startsWith(":")
                    && JepsenEvents.FUNCTIONS.contains(columns[index].substring(1));
        }
        return isEvent;
    }

    private static boolean beginsWithDigit(byte[] entry) {
        int index = 0;
        while (entry[index] == ' ' || entry[index] == '\t') {
            index++;
        }
        return entry[index] >= '0' && entry[index] <= '9';
    }

    /** Whether the line has a type and a function, or tried to. */
    static boolean hasTwoKeywords(byte[] entry) {
        int colons = 0;
        for (byte character : entry) {
            if (character == ':') {
                colons++;
            }
        }
        return colons >= 2;
    }

    private void readEvent(byte[] entry, long lineNumber) throws IOException {
        boolean isEvent = hasTwoKeywords(entry);
        String text = isEvent ? "" : new String(entry, StandardCharsets.UTF_8);
        reader.reset(entry); // which may overwrite it
        if (!isEvent
                || !(next() instanceof Long process)
                || !(next() instanceof String type)
                || !(next() instanceof String named)) {
            throw new IOException("expected 'client :type :function value' but found '" + text.trim() + "'");
        }
        int client = process.intValue();
        String function = renames.function(named);
        Object recorded = renames.steps(function, next());
        Undecodable.refuse(function, lineNumber);
        Undecodable.refuse(recorded, lineNumber);
        if (calls.continuesDrain(client, type, function, recorded)) {
            return;
        }
        boolean isCall = type.equals("invoke");
        Object value = isCall ? recorded : calls.result(client, recorded);
        OpenCalls.Call call = isCall
                ? calls.invoke(client, lineNumber, function, Nil.NIL, value)
                : calls.take(client, function, Nil.NIL);
        int operation = call.operation();
        builder.locate(operation, !isCall, lineNumber, -1);
        switch (type) {
            case "invoke" -> {
                values.noteCall(function, value);
                hasOnlyRegisters &= function.equals("read") || function.equals("write") || function.equals("cas");
            }
            case "ok" -> {
                values.noteResult(function, value);
                builder.complete(operation, lineNumber, Outcome.OK, value);
            }
            case "fail" -> failures.complete(call, lineNumber, JepsenFailures.readError(reader), value);
            case "info" -> builder.complete(operation, lineNumber, Outcome.UNKNOWN, Nil.NIL);
            default -> throw new IOException("unknown event type ':" + type + "'; there are :invoke :ok :fail :info");
        }
    }

    private Object next() throws IOException {
        @Nullable Object value = reader.next();
        return value == null ? Nil.NIL : value;
    }
}

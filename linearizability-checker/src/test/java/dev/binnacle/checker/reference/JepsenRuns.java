package dev.binnacle.checker.reference;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.checker.CheckOptions;
import dev.binnacle.checker.Verdict;
import dev.binnacle.checker.report.Report;
import dev.binnacle.history.Nil;
import dev.binnacle.history.input.EdnReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Checks a run in each file that Jepsen writes. A run is written as its calls, one after the other: {@code [process
 * function value type result error]}. The function {@code final} is a final read, and {@code final-f} a final call of
 * {@code f}. A call whose type is {@code invoke} is only that event, and one of {@code only-ok} only its completion.
 */
final class JepsenRuns {
    static final List<FileFormat> WITH_MARKS = List.of(FileFormat.EDN, FileFormat.JSON, FileFormat.BINARY);
    static final List<FileFormat> WITHOUT_MARKS =
            List.of(FileFormat.TEXT, FileFormat.LOG, FileFormat.CONSOLE, FileFormat.FIRST_LOG);

    private JepsenRuns() {}

    static void assertEachFile(String model, String run, Verdict verdict, String text) throws IOException {
        assertFiles(WITH_MARKS, model, run, verdict, text);
        assertFiles(WITHOUT_MARKS, model, run, verdict, text);
    }

    static void assertFiles(List<FileFormat> formats, String model, String run, Verdict verdict, String text)
            throws IOException {
        for (FileFormat format : formats) {
            Report report = check(format, run, CheckOptions.defaults().withModel(model));

            assertThat(report.verdict())
                    .as(format + ": " + run + "\n" + report.text())
                    .isEqualTo(verdict);
            assertThat(report.text()).as(format + ": " + run).contains(text);
        }
    }

    static Report check(FileFormat format, String run, CheckOptions options) throws IOException {
        return Agreement.check(format.writeRecords(events(run)), options);
    }

    private static List<Map<String, Object>> events(String run) throws IOException {
        EdnReader reader = new EdnReader(Nil.NIL);
        reader.reset((run + "\n").getBytes(StandardCharsets.UTF_8));
        List<Map<String, Object>> events = new ArrayList<>();
        while (reader.next() instanceof List<?> call) {
            String type = call.get(3).toString();
            Object result = call.size() > 4 && call.get(4) != Nil.NIL ? call.get(4) : call.get(2);
            if (!type.startsWith("only-")) {
                events.add(event(call, "invoke", call.get(2), Nil.NIL));
            }
            if (!type.equals("invoke")) {
                events.add(event(call, type.replace("only-", ""), result, call.size() > 5 ? call.get(5) : Nil.NIL));
            }
        }
        return events;
    }

    private static Map<String, Object> event(List<?> call, Object type, Object value, Object error) {
        String function = call.get(1).toString();
        Map<String, Object> event = new LinkedHashMap<>();
        Map.of(
                        "process",
                        call.get(0),
                        "type",
                        type,
                        "f",
                        function.equals("final") ? "read" : function.replace("final-", ""),
                        "value",
                        value,
                        "error",
                        error)
                .forEach((name, field) -> event.compute(name, (key, none) -> withNulls(field)));
        event.put("final?", function.startsWith("final"));
        return event;
    }

    private static @Nullable Object withNulls(Object value) {
        return value instanceof List<?> list
                ? list.stream()
                        .map(each -> withNulls(Objects.requireNonNull(each)))
                        .toList()
                : value == Nil.NIL ? null : value;
    }
}

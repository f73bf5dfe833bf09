package dev.binnacle.harness;

import dev.binnacle.harness.cluster.Verification;
import dev.binnacle.harness.nemesis.RunClock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A row for each fault: what it hit and when, what the clients saw around it, and what shows that it happened. */
final class FaultTable {
    /** Both times have been marked. */
    record Row(Injection injection, long startNs, long endNs, Verification happened) {
        String evidence() {
            return (happened.isVerified() ? "" : "NOT SHOWN: ") + happened.evidence();
        }
    }

    private final Supplier<Activity.Counts> counts;
    private final List<Row> rows = new ArrayList<>();
    private final NavigableMap<Long, Activity.Counts> marks = new TreeMap<>(Map.of(0L, new Activity.Counts(0, 0)));

    FaultTable(Supplier<Activity.Counts> counts) {
        this.counts = counts;
    }

    /** Notes the numbers of calls when a fault begins or ends, and when the clients have stopped. */
    void mark(long nowNs) {
        marks.put(nowNs, counts.get());
    }

    void add(Row row) {
        rows.add(row);
    }

    /** In the order of their starts. */
    List<Row> rows() {
        return List.copyOf(rows);
    }

    /** Where the time before a fault begins, where the fault begins and ends, and where the time after it ends. */
    List<Long> periodsOf(Row row) {
        return List.of(
                Objects.requireNonNullElse(marks.lowerKey(row.startNs()), 0L),
                row.startNs(),
                row.endNs(),
                Objects.requireNonNullElse(marks.higherKey(row.endNs()), row.endNs()));
    }

    /** The calls before, during and after a fault. */
    List<String> callsAround(Row row) {
        List<Long> periods = periodsOf(row);
        return IntStream.range(1, periods.size())
                .mapToObj(end -> calls(periods.get(end - 1), periods.get(end)))
                .toList();
    }

    List<String> lines() {
        if (rows.isEmpty()) {
            return List.of("Faults: 0");
        }
        List<List<String>> cells = new ArrayList<>();
        cells.add(List.of("fault", "before", "during", "after", "evidence"));
        for (Row row : rows) {
            List<String> line = new ArrayList<>(callsAround(row));
            line.addFirst(RunClock.seconds(row.startNs()) + " to " + RunClock.seconds(row.endNs()) + ": "
                    + row.injection().label());
            line.addLast(row.evidence());
            cells.add(line);
        }
        String format = IntStream.range(0, cells.getFirst().size() - 1)
                .map(column -> cells.stream()
                        .mapToInt(row -> row.get(column).length())
                        .max()
                        .orElseThrow())
                .mapToObj(width -> "%-" + width + "s  ")
                .collect(Collectors.joining("", "    ", "%s"));
        return Stream.concat(
                        Stream.of("Faults: " + rows.size() + ", with the calls answered/failed around each"),
                        cells.stream().map(row -> String.format(Locale.ROOT, format, row.toArray())))
                .toList();
    }

    /** Relates an instant to the faults, as in "during 'kill n1'". Empty if there are none. */
    String place(long atNs) {
        List<String> active = rows.stream()
                .filter(row -> row.startNs() <= atNs && atNs <= row.endNs())
                .map(row -> "'" + row.injection().label() + "'")
                .toList();
        if (!active.isEmpty()) {
            return "during " + String.join(" and ", active);
        }
        Optional<String> after = rows.stream()
                .filter(row -> row.endNs() < atNs)
                .max(Comparator.comparingLong(Row::endNs))
                .map(row -> RunClock.seconds(atNs - row.endNs()) + " after the end of '"
                        + row.injection().label() + "'");
        Optional<String> before = rows.stream()
                .filter(row -> row.startNs() > atNs)
                .findFirst()
                .map(row -> RunClock.seconds(row.startNs() - atNs) + " before '"
                        + row.injection().label() + "'");
        return Stream.concat(after.stream(), before.stream()).collect(Collectors.joining(" and "));
    }

    private String calls(long fromNs, long toNs) {
        return Objects.requireNonNull(marks.get(toNs))
                .minus(Objects.requireNonNull(marks.get(fromNs)))
                .toString();
    }
}

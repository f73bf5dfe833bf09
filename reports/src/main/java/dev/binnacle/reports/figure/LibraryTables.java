package dev.binnacle.reports.figure;

import static dev.binnacle.reports.figure.LibraryResults.DISK;
import static dev.binnacle.reports.figure.LibraryResults.RAFT;
import static dev.binnacle.reports.figure.LibraryResults.measure;

import dev.binnacle.reports.compare.Median;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The tables of the comparison with other Raft libraries. One instance writes one table. */
final class LibraryTables {
    private static final String RATE = "perSecond";
    private static final String P99 = "p99Ms";
    private static final String FAILED = "failed";
    private static final double FAILED_SHARE_MAX = 0.01;
    private static final int QUORUM = 2;

    private final LibraryResults results;
    private final Set<String> notes = new LinkedHashSet<>();
    private final Set<String> problems = new LinkedHashSet<>();

    private LibraryTables(LibraryResults results) {
        this.results = results;
    }

    static Figure of(LibraryResults results, String name) {
        LibraryTables tables = new LibraryTables(results);
        StringBuilder text = new StringBuilder(
                switch (name) {
                    case "headline" -> tables.headline();
                    case "rates" -> tables.ofCases(RATE);
                    case "p99" -> tables.ofCases(P99);
                    case "others" -> tables.others();
                    case "warm-up" -> tables.warmUp();
                    case "run" -> tables.run();
                    default ->
                        throw new IllegalArgumentException("'" + name + "' is not a part of the comparison; expected"
                                + " headline, rates, p99, others, warm-up, run or a picture");
                });
        tables.notes.forEach(note -> text.append('\n').append(note).append('\n'));
        return new Figure(text.toString(), Map.of(), List.copyOf(tables.problems));
    }

    private String headline() {
        String measure = measure(256, 1000, RATE);
        Optional<String> best = bestOther(measure);
        List<String> subjects = Stream.concat(Stream.of(RAFT), best.stream()).toList();
        List<String> cells = new ArrayList<>(List.of("entries of 256 bytes a second, with 1,000 in flight"));
        subjects.forEach(subject -> cells.add(caseCell(subject, 256, 1000, RATE)));
        cells.addAll(ratioCells(measure));
        return head("measure", subjects, "ratio", "range") + Markdown.row(cells);
    }

    private String ofCases(String metric) {
        List<String> subjects =
                Stream.concat(results.contenders().stream(), Stream.of(DISK)).toList();
        StringBuilder table = new StringBuilder(head("bytes, in flight", subjects, "ratio", "range"));
        for (int sizeBytes : LibraryResults.SIZES_BYTES) {
            for (int count : LibraryResults.IN_FLIGHT_COUNTS) {
                List<String> cells = new ArrayList<>(List.of(Markdown.count(sizeBytes) + "; " + Markdown.count(count)));
                subjects.forEach(subject -> cells.add(caseCell(subject, sizeBytes, count, metric)));
                cells.addAll(ratioCells(measure(sizeBytes, count, metric)));
                table.append(Markdown.row(cells));
            }
        }
        return table.toString();
    }

    private String caseCell(String subject, int sizeBytes, int inFlightCount, String metric) {
        String cell = medianCell(subject, measure(sizeBytes, inFlightCount, metric));
        if (results.numbers(subject, measure(sizeBytes, inFlightCount, "failedShare")).stream()
                .noneMatch(share -> share > FAILED_SHARE_MAX)) {
            return cell;
        }
        notes.add("‡ More than 1 % of the entries failed in a round. They count neither for the rate nor for the p99.");
        return cell + " ‡";
    }

    private String medianCell(String subject, String measure) {
        List<Double> rounds = results.rounds(subject, measure);
        if (rounds.isEmpty()) {
            problems.add(subject + " has not finished all rounds");
            return FAILED;
        }
        return Markdown.number(Median.of(rounds));
    }

    /** Empty also if a library lacks rounds, because that one might have been the best. */
    private Optional<String> bestOther(String measure) {
        List<String> others = results.otherLibraries();
        if (others.stream().anyMatch(other -> results.rounds(other, measure).isEmpty())) {
            return Optional.empty();
        }
        return others.stream().max(Comparator.comparingDouble(other -> merit(other, measure)));
    }

    private double merit(String subject, String measure) {
        double median = Median.of(results.rounds(subject, measure));
        return measure.endsWith(RATE) ? median : -median;
    }

    private List<String> ratioCells(String measure) {
        List<Double> own = results.rounds(RAFT, measure);
        Optional<String> best = bestOther(measure);
        if (own.isEmpty() || best.isEmpty()) {
            return List.of("none", "none");
        }
        List<Double> other = results.rounds(best.get(), measure);
        double ratio = Median.of(own) / Median.of(other);
        String text = Double.isFinite(ratio) ? Markdown.number(ratio) : "none";
        boolean isBehind = merit(RAFT, measure) < merit(best.get(), measure);
        return List.of(isBehind ? "**" + text + "**" : text, RatioRange.of(own, other));
    }

    private String others() {
        for (String contender : results.contenders()) {
            if (results.numbers(contender, "syncsPerEntry").stream().anyMatch(count -> count < QUORUM)) {
                problems.add(contender + " has acknowledged entries that no majority has synced");
            }
        }
        return head("measure", results.contenders())
                + medianRow("CPU time of all members for an entry (256; 1,000), in µs", measure(256, 1000, "cpuUs"))
                + medianRow("CPU time of all members for an entry (4,096; 1,000), in µs", measure(4096, 1000, "cpuUs"))
                + medianRow("syncs of all members for one entry at a time", "syncsPerEntry")
                + medianRow("from the kill of the leader until the next entry, in ms", "failoverMs");
    }

    private String warmUp() {
        return head("measure", results.contenders())
                + row("warm-up, in seconds", name -> highest(results.numbers(name, "warmUpSeconds")))
                + row("the rate has levelled off", name -> results.isLevel(name) ? "yes" : "no")
                + row("rounds that ended with another leader than they began", this::leaderChanges)
                + row(
                        "cores that the resting clusters used in its worst round",
                        name -> highest(results.numbers(name, "restingCores")));
    }

    private static String highest(List<Double> values) {
        return values.isEmpty() ? FAILED : Markdown.number(Collections.max(values), 2);
    }

    private String leaderChanges(String contender) {
        List<Double> leaders = results.numbers(contender, "leader");
        return Markdown.count(IntStream.range(1, leaders.size())
                .filter(round -> !leaders.get(round).equals(leaders.get(round - 1)))
                .count());
    }

    private String run() {
        StringBuilder table = new StringBuilder(Markdown.tableHead("property", "value"));
        results.properties()
                .forEach((name, values) -> table.append(
                        Markdown.row(List.of(Markdown.text(name), Markdown.text(String.join(", ", values))))));
        return table.toString();
    }

    private String medianRow(String label, String measure) {
        return row(label, contender -> medianCell(contender, measure));
    }

    private String row(String label, Function<String, String> cellOf) {
        return Markdown.row(
                Stream.concat(Stream.of(label), results.contenders().stream().map(cellOf))
                        .toList());
    }

    private String head(String first, List<String> subjects, String... last) {
        if (subjects.stream().anyMatch(subject -> !subject.equals(DISK) && !results.isLevel(subject))) {
            notes.add("† The rate had not levelled off when the warm-up ended, so this contender may be faster.");
        }
        List<String> titles = new ArrayList<>(List.of(first));
        subjects.forEach(subject -> titles.add(Markdown.text(results.titleOf(subject))));
        titles.addAll(List.of(last));
        return Markdown.tableHead(titles.toArray(String[]::new));
    }
}

package dev.binnacle.inspect;

import static dev.binnacle.inspect.TextTable.number;

import dev.binnacle.backup.console.Times;
import dev.binnacle.inspect.keys.ChangeLog;
import dev.binnacle.inspect.keys.ChangeLog.Change;
import dev.binnacle.inspect.keys.RevisionClock;
import dev.binnacle.inspect.kubernetes.KubernetesKey;
import dev.binnacle.inspect.source.InspectionException;
import dev.binnacle.inspect.source.Source;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Prints which keys were created, changed and deleted since a revision or a time. */
final class ChangeView {
    private final Source source;
    private final PrintStream out;
    private final RevisionClock clock;

    ChangeView(Source source, PrintStream out) {
        this.source = source;
        this.clock = new RevisionClock(source.times()::timeOf);
        this.out = out;
    }

    /** @param since a revision, or a duration such as {@code 90m} before the newest revision; empty for all history */
    void print(String since, String prefix, boolean onlyDeleted, int limit) throws IOException {
        long start = firstRevision(since);
        ChangeLog log = new ChangeLog(start);
        source.forEachRecord(log::add);
        Predicate<Change> isShown = change -> change.key().startsWith(prefix) && (!onlyDeleted || change.isDeleted());
        List<Change> changes = log.newestFirst().stream().filter(isShown).toList();
        printHeading(start, changes);
        if (!onlyDeleted) {
            printResources(changes, limit);
        }
        printKeys(changes, limit);
        if (changes.stream().anyMatch(Change::isDeleted)) {
            out.println();
            out.println("'--manifest KEY' prints the last version of a deleted object for 'kubectl apply'.");
        }
    }

    /** Returns the revision that {@code --since} means, or the first one that is not compacted. */
    long firstRevision(String since) throws IOException {
        source.forEachRecord(clock::add);
        long complete = source.compactedRevision() + 1;
        if (since.isEmpty()) {
            return complete;
        }
        long start = since.matches("[0-9]+")
                ? Long.parseLong(since)
                : clock.revisionBefore(duration(since))
                        .orElseThrow(() -> new InspectionException("the values of " + source.name()
                                + " contain no times, as those of Kubernetes do: give --since a revision"));
        if (start < complete) {
            out.println("The changes before revision " + number(complete) + " are compacted.");
        }
        return Math.max(start, complete);
    }

    private static Duration duration(String text) throws IOException {
        try {
            return Times.parseDuration(text, Duration.ZERO);
        } catch (IllegalArgumentException e) {
            throw new InspectionException("--since takes a revision or a duration: " + e.getMessage());
        }
    }

    private void printHeading(long start, List<Change> changes) {
        long deleted = changes.stream().filter(Change::isDeleted).count();
        long created = changes.stream()
                .filter(change -> change.wasCreated() && !change.isDeleted())
                .count();
        out.printf(
                "%s, revisions %s to %s: %s created, %s changed, %s deleted%n",
                source.name(),
                TextTable.revision(start, clock.timeOf(start)),
                TextTable.revision(source.revision(), clock.timeOf(source.revision())),
                number(created),
                number(changes.size() - created - deleted),
                number(deleted));
    }

    private void printResources(List<Change> changes, int limit) {
        Map<String, long[]> resources = new TreeMap<>();
        for (Change change : changes) {
            long[] counts =
                    resources.computeIfAbsent(KubernetesKey.of(change.key()).resource(), name -> new long[2]);
            counts[0] += change.count();
            counts[1]++;
        }
        out.println();
        TextTable table = new TextTable("WRITES", "KEYS", "RESOURCE");
        resources.entrySet().stream()
                .sorted(Comparator.comparingLong((Map.Entry<String, long[]> resource) -> resource.getValue()[0])
                        .reversed())
                .limit(limit)
                .forEach(resource ->
                        table.add(number(resource.getValue()[0]), number(resource.getValue()[1]), resource.getKey()));
        table.print(out);
    }

    private void printKeys(List<Change> changes, int limit) {
        out.println();
        TextTable table = new TextTable("REVISION", "TIME", "WRITES", "CHANGE", "KEY");
        for (Change change : changes.subList(0, Math.min(limit, changes.size()))) {
            table.add(
                    number(change.revision()),
                    TextTable.exactTime(clock.timeOf(change.revision())),
                    number(change.count()),
                    change.isDeleted() ? "deleted" : change.wasCreated() ? "created" : "changed",
                    change.key());
        }
        table.print(out);
        if (changes.size() > limit) {
            out.println(TextTable.omitted(changes.size() - limit, "keys"));
        }
    }
}

package dev.binnacle.inspect;

import static dev.binnacle.inspect.TextTable.number;
import static dev.binnacle.inspect.TextTable.printable;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import dev.binnacle.inspect.keys.SourceComparison;
import dev.binnacle.inspect.keys.SourceComparison.Difference;
import dev.binnacle.inspect.keys.StateSummary;
import dev.binnacle.inspect.kubernetes.ObjectDiff;
import dev.binnacle.inspect.source.Source;
import dev.binnacle.inspect.source.StoredRecord;
import java.io.IOException;
import java.io.PrintStream;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Prints the keys in which two sources differ. */
final class ComparisonView {
    private final ValueFormat format;
    private final PrintStream out;

    ComparisonView(ValueFormat format, PrintStream out) {
        this.format = format;
        this.out = out;
    }

    /** Returns whether the sources have the same keys and values. */
    boolean print(Source source, Source other, String prefix, int limit) throws IOException {
        StateSummary one = StateSummary.withHashes(source, prefix);
        StateSummary two = StateSummary.withHashes(other, prefix);
        out.println("- " + OverviewView.heading(source, one));
        out.println("+ " + OverviewView.heading(other, two));
        long[] counts = new long[3];
        Map<String, Difference> shown = new LinkedHashMap<>();
        SourceComparison.compare(one.keys(), two.keys(), difference -> {
            counts[difference.otherRevision() == 0 ? 0 : difference.revision() == 0 ? 1 : 2]++;
            if (shown.size() < limit) {
                shown.put(new String(difference.key(), UTF_8), difference);
            }
        });
        long total = counts[0] + counts[1] + counts[2];
        out.printf(
                "%s keys differ: %s only in the first, %s only in the second, %s with other values%n",
                number(total), number(counts[0]), number(counts[1]), number(counts[2]));
        if (total > 0) {
            printDifferences(shown, newest(source, shown), newest(other, shown));
        }
        if (total > limit) {
            out.println(TextTable.omitted(total - limit, "keys"));
        }
        return total == 0;
    }

    /** Reads a source again for the values that are shown, so that the others need no memory. */
    private static Map<String, StoredRecord> newest(Source source, Map<String, Difference> shown) throws IOException {
        Map<String, StoredRecord> newest = new HashMap<>();
        source.forEachRecord(record -> {
            String key = new String(record.key(), UTF_8);
            if (shown.containsKey(key)) {
                newest.put(key, record);
            }
        });
        return newest;
    }

    private void printDifferences(
            Map<String, Difference> shown, Map<String, StoredRecord> newest, Map<String, StoredRecord> otherNewest) {
        shown.forEach((key, difference) -> {
            out.println();
            if (difference.otherRevision() == 0) {
                out.println("- " + printable(key) + " (revision " + difference.revision() + ")");
            } else if (difference.revision() == 0) {
                out.println("+ " + printable(key) + " (revision " + difference.otherRevision() + ")");
            } else {
                boolean isSameRevision = difference.revision() == difference.otherRevision();
                out.println("~ " + printable(key) + " (revision " + difference.revision()
                        + (isSameRevision ? " in both: the members disagree" : " and " + difference.otherRevision())
                        + ")");
                JsonElement before = content(newest.get(key));
                JsonElement after = content(otherNewest.get(key));
                ObjectDiff.lines(format.visible(before, null), format.visible(after, before))
                        .forEach(line -> out.println("    " + printable(line)));
            }
        });
    }

    private JsonElement content(@Nullable StoredRecord record) {
        return record == null ? JsonNull.INSTANCE : format.decode(record).content();
    }
}

package dev.binnacle.inspect;

import static dev.binnacle.inspect.TextTable.bytes;
import static dev.binnacle.inspect.TextTable.number;

import dev.binnacle.inspect.keys.Folder;
import dev.binnacle.inspect.keys.KeyIndex;
import dev.binnacle.inspect.keys.StateSummary;
import dev.binnacle.inspect.source.Source;
import java.io.PrintStream;
import java.util.List;

/** Prints what fills the database: the tree of keys, the largest ones, the most often changed ones, and free space. */
final class OverviewView {
    private final StateSummary summary;
    private final KeyIndex keys;
    private final PrintStream out;

    OverviewView(StateSummary summary, PrintStream out) {
        this.summary = summary;
        this.keys = summary.keys();
        this.out = out;
    }

    void print(int depthMax, int limit, boolean isWhole) {
        Source source = summary.source();
        out.println(heading(source, summary));
        out.printf(
                "%s keys; %s of newest versions, %s with history, in a file of %s%n",
                number(keys.currentCount()),
                bytes(keys.currentBytes()),
                bytes(keys.storedBytes()),
                bytes(source.fileBytes()));
        if (isWhole) {
            out.printf(
                    "a defragmentation would free about %s, after a compaction of all history about %s%n",
                    bytes(summary.freeBytes()), bytes(summary.freeBytesAfterCompaction()));
        }
        out.println();
        TextTable table = new TextTable("KEYS", "NEWEST", "WITH HISTORY", "LAST CHANGE", "FOLDER");
        Folder root = Folder.tree(keys, new Folder.Limits(depthMax, limit, 0));
        addFolder(table, root, 0);
        table.print(out);
        printTop("Largest keys", "SIZE", keys.top(limit, keys::currentBytes), key -> bytes(keys.currentBytes(key)));
        printTop("Most often changed keys", "CHANGES", keys.top(limit, this::changes), key -> number(changes(key)));
    }

    /** A line with the source and its revision. */
    static String heading(Source source, StateSummary summary) {
        String compacted = source.compactedRevision() == 0
                ? "not compacted"
                : "compacted at " + number(source.compactedRevision());
        return source.name() + ": " + source.format() + " at revision "
                + TextTable.revision(source.revision(), summary.clock().timeOf(source.revision())) + ", " + compacted;
    }

    private long changes(int key) {
        return keys.isDeleted(key) ? 0 : keys.version(key);
    }

    private void addFolder(TextTable table, Folder folder, int depth) {
        var time = summary.clock().timeOf(folder.revision());
        table.add(
                number(folder.keyCount()),
                bytes(folder.currentBytes()),
                bytes(folder.storedBytes()),
                time.isPresent() ? TextTable.time(time) : number(folder.revision()),
                "  ".repeat(depth) + (depth == 0 ? "(all)" : folder.name()));
        for (Folder child : folder.folders()) {
            addFolder(table, child, depth + 1);
        }
        if (folder.omittedCount() > 0) {
            String rest = TextTable.omitted(folder.omittedCount(), "folders");
            table.add("", "", bytes(folder.omittedBytes()), "", "  ".repeat(depth + 1) + rest);
        }
    }

    private interface Cell {
        String of(int key);
    }

    private void printTop(String title, String column, List<Integer> top, Cell cell) {
        if (top.isEmpty()) {
            return;
        }
        out.println();
        out.println(title);
        TextTable table = new TextTable(column, "KEY");
        top.forEach(key -> table.add(cell.of(key), keys.name(key)));
        table.print(out);
    }
}

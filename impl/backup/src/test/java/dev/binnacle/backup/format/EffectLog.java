package dev.binnacle.backup.format;

import dev.binnacle.store.MvccKeyValue;
import java.util.ArrayList;
import java.util.List;

/**
 * Notes effects as words: {@code r5.0} for a record with its revision, {@code t5} for a change of a table and
 * {@code p5} for a point with their index, and brackets for the bounds of a file.
 */
public final class EffectLog implements ChangesVisitor {
    private final List<String> words = new ArrayList<>();
    private final List<Point> points = new ArrayList<>();
    private final long lastIndex;

    public EffectLog() {
        this(Long.MAX_VALUE);
    }

    /** @param lastIndex it ends the reading at the first file after it */
    public EffectLog(long lastIndex) {
        this.lastIndex = lastIndex;
    }

    public String text() {
        return String.join(" ", words);
    }

    public List<Point> points() {
        return points;
    }

    @Override
    public void onRecord(int sub, MvccKeyValue record) {
        words.add("r" + record.modRevision() + "." + sub);
    }

    @Override
    public void onTableChange(TableChange change) {
        words.add("t" + change.index());
    }

    @Override
    public void onPoint(Point point) {
        words.add("p" + point.index());
        points.add(point);
    }

    @Override
    public boolean onFile(BackupFile.Changes file) {
        return file.point().index() <= lastIndex && words.add("[");
    }

    @Override
    public void onFinished(BackupFile.Changes file) {
        words.add("]");
    }
}

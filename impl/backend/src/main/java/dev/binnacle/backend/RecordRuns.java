package dev.binnacle.backend;

import dev.binnacle.backend.RangeCursor.Use;
import dev.binnacle.backend.RocksFiles.Family;
import dev.binnacle.backend.file.Revision;
import java.util.Comparator;
import java.util.List;

/**
 * Reads those of many wanted records that lie close to each other. A step of a cursor costs a quarter of a look-up, or
 * less. It is only a shortcut: the caller looks up each record that it has not got.
 */
final class RecordRuns {
    /** A cursor costs about as much as the look-ups of so many records. */
    static final int RUN_COUNT_MIN = 24;

    /** The steps to a record that are cheaper than its look-up. */
    private static final int STEP_COUNT_MAX = 3;

    /** A step over a larger record has to read its blocks, and costs one more step for so many bytes. */
    private static final int SMALL_RECORD_BYTES = 2 << 10;

    private RecordRuns() {}

    /** @param index of the record in the caller's result */
    record Wanted(Revision at, int index) {}

    /** Receives a cursor that is at a wanted record. */
    @FunctionalInterface
    interface Reader {
        /** Returns about the size of the record. */
        int read(RecordCursor cursor, int index);
    }

    /** Sorts {@code wanted} by revision, if there are enough for a run. */
    static void read(RocksFiles files, List<Wanted> wanted, Reader reader) {
        if (wanted.size() < RUN_COUNT_MIN) {
            return;
        }
        wanted.sort(Comparator.comparing(Wanted::at));
        int start = 0;
        for (int end = 1; end <= wanted.size(); end++) {
            if (end == wanted.size() || !mayBeClose(wanted.get(end - 1).at, wanted.get(end).at)) {
                if (end - start >= RUN_COUNT_MIN) {
                    readRun(files, wanted.subList(start, end), reader);
                }
                start = end;
            }
        }
    }

    /** How many records a main revision has is unknown here. */
    private static boolean mayBeClose(Revision before, Revision at) {
        long stepCount = at.main() == before.main() ? at.sub() - before.sub() : at.main() - before.main() + at.sub();
        return stepCount <= STEP_COUNT_MAX;
    }

    /** Gives up when its steps have cost more than they have saved. */
    private static void readRun(RocksFiles files, List<Wanted> run, Reader reader) {
        Revision end = run.getLast().at.next();
        try (RecordCursor cursor = RangeCursor.records(files, null, Family.RECORDS, run.get(0).at, end, Use.SHORTCUT)) {
            int freeStepCount = STEP_COUNT_MAX;
            for (Wanted next : run) {
                while (cursor.revision().compareTo(next.at) < 0) {
                    if (freeStepCount <= 0 || !cursor.next()) {
                        return;
                    }
                    boolean isSkipped = cursor.revision().compareTo(next.at) < 0;
                    freeStepCount -= 1 + (isSkipped ? cursor.sizeBytes() / SMALL_RECORD_BYTES : 0);
                }
                if (cursor.revision().compareTo(next.at) == 0) {
                    freeStepCount += reader.read(cursor, next.index) < SMALL_RECORD_BYTES ? STEP_COUNT_MAX : 1;
                }
            }
        }
    }
}

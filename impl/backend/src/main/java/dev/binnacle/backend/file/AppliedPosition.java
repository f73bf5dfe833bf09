package dev.binnacle.backend.file;

import dev.binnacle.statemachine.storage.LogPosition;

/**
 * The log position up to which a database or snapshot contains all changes.
 *
 * @param index of the last applied log entry, 0 for none
 * @param term of that entry
 * @param lastRevision highest main revision of any record ever appended, also after its removal
 */
public record AppliedPosition(long index, long term, long lastRevision) {
    public static final AppliedPosition NONE = new AppliedPosition(0, 0, 0);

    public LogPosition inLog() {
        return new LogPosition(index, term);
    }
}

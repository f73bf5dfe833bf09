package dev.binnacle.replication.rules;

/** Decides what a start does with the files that it has found. The manual shows the table of this function. */
public final class StartRules {
    private StartRules() {}

    /** The state of the record of the data dir. */
    public enum RecordState {
        ABSENT,
        /** An error other than "no such file" has prevented reading it. */
        UNREADABLE,
        DAMAGED,
        /** The member began to create its first files, and has never run with them. */
        NEW,
        /** An operator has restored the database, and the member has never run with it. */
        RESTORED,
        /** The member began to replace its files. */
        REPLACING,
        IN_USE
    }

    /** The state of the log, or of the database. */
    public enum PartState {
        ABSENT,
        /** An error other than "no such file" has prevented reading it. */
        UNREADABLE,
        DAMAGED,
        /** It carries the id of another data dir than the other parts. */
        FOREIGN,
        INTACT
    }

    /** spec: LostDisk!Runs. */
    public static Action decide(RecordState record, PartState log, PartState database, boolean forcesNewCluster) {
        if (record == RecordState.UNREADABLE || log == PartState.UNREADABLE || database == PartState.UNREADABLE) {
            return Action.TRY_AGAIN;
        }
        boolean isUsable = isOwnOrAbsent(log) && isOwnOrAbsent(database);
        if (record == RecordState.RESTORED && (!isUsable || database == PartState.ABSENT)) {
            return Action.REFUSE;
        }
        if (record == RecordState.REPLACING || !isUsable) {
            return Action.HEAL;
        }
        if (log == PartState.INTACT) {
            return Action.OPEN;
        }
        boolean hasNeverRun = record == RecordState.NEW
                || record == RecordState.RESTORED
                || (record == RecordState.ABSENT && database == PartState.ABSENT);
        return hasNeverRun || (forcesNewCluster && database == PartState.INTACT) ? Action.CREATE : Action.HEAL;
    }

    private static boolean isOwnOrAbsent(PartState part) {
        return part == PartState.INTACT || part == PartState.ABSENT;
    }
}

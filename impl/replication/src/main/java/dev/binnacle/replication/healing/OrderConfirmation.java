package dev.binnacle.replication.healing;

import dev.binnacle.replication.apply.ApplyAgent;
import dev.binnacle.replication.apply.ApplyObserver;
import dev.binnacle.replication.storage.DataDirRecord;
import dev.binnacle.replication.storage.DataDirRecord.Note;
import dev.binnacle.replication.storage.DataDirRecord.Origin;
import dev.binnacle.replication.storage.MemberStorage;
import dev.binnacle.statemachine.storage.AppliedState;

/**
 * Whether a client has written since the restore, the rescue or the force that has made these files. The log shows that
 * write until it is compacted, and the record of the data dir from then on.
 */
final class OrderConfirmation implements ApplyObserver {
    private final ApplyAgent<?> applier;
    private final Runnable record;
    private final boolean isOrdered;
    private final boolean wasConfirmed;
    private boolean isRecorded; // owned by the store thread

    /**
     * @param lastWriteIndex of a client, in the log of {@code opened}
     * @param record stores {@link Note#CONFIRMED}; it must not wait for the disk
     */
    OrderConfirmation(MemberStorage<?> opened, long lastWriteIndex, ApplyAgent<?> applier, Runnable record) {
        DataDirRecord dataDir = opened.dataDir();
        this.applier = applier;
        this.record = record;
        this.isOrdered = dataDir.origin() == Origin.RESTORED && !dataDir.has(Note.DOUBTED);
        this.isRecorded = dataDir.has(Note.CONFIRMED);
        // A force ends with the removals of the other members, if there were any.
        this.wasConfirmed =
                isRecorded || lastWriteIndex > Math.max(dataDir.forcedAfterIndex(), opened.lastRemovalIndex());
        if (isOrdered && !isRecorded) {
            applier.watchForClientWriteAfter(opened.recovered().lastIndex());
            applier.addObserver(this);
        }
    }

    /** That is so before the client has its answer. Thread-safe. */
    boolean isConfirmed() {
        return isOrdered && (wasConfirmed || applier.hasNewClientWrite());
    }

    @Override
    public void published(AppliedState applied) {
        if (!isRecorded && isConfirmed()) {
            isRecorded = true;
            record.run();
        }
    }
}

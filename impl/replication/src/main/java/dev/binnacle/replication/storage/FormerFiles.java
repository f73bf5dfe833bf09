package dev.binnacle.replication.storage;

import dev.binnacle.replication.rules.StartRules;
import dev.binnacle.replication.rules.StartRules.PartState;
import dev.binnacle.replication.rules.StartRules.RecordState;
import dev.binnacle.replication.storage.DataDirRecord.Origin;
import dev.binnacle.replication.storage.DataDirRecord.Stage;
import dev.binnacle.wal.format.LogDamagedException;
import dev.binnacle.wal.format.WalIdentity;
import java.io.IOException;

/**
 * What the log and the database are worth when a healing replaces them. This follows from the files alone, so it is the
 * same after a failed call, after a crash, and after an operator has mounted another volume.
 */
enum FormerFiles {
    /** They may hold data. They are set aside, in place of those that an earlier healing has kept. */
    WITH_DATA,
    /** An interrupted healing has begun to set them aside. The rest joins what it has moved. */
    PARTLY_SET_ASIDE,
    /** An earlier healing has created them, and received nothing. They are deleted, and what it has kept stays. */
    EMPTY;

    /** Changes no file. */
    static FormerFiles of(Findings found, MemberFiles<?> files) throws IOException {
        DataDirRecord record = found.record();
        if (record != null && record.stage() == Stage.REPLACING) {
            return PARTLY_SET_ASIDE;
        }
        if (record == null || found.log() == PartState.FOREIGN || found.database() == PartState.FOREIGN) {
            return WITH_DATA;
        }
        boolean isOfHealing =
                found.hasJoinedRestoredCluster() || (record.generation() > 0 && record.origin() != Origin.RESTORED);
        boolean wasNeverUsed = found.recordState() != RecordState.IN_USE;
        return isOfHealing && (wasNeverUsed || hasEmptyLog(found, files)) ? EMPTY : WITH_DATA;
    }

    private static boolean hasEmptyLog(Findings found, MemberFiles<?> files) throws IOException {
        WalIdentity identity = found.logIdentity();
        try {
            return identity != null
                    && found.action(false) == StartRules.Action.OPEN
                    && files.readLastIndex(identity) == 0;
        } catch (LogDamagedException e) {
            return false;
        }
    }
}

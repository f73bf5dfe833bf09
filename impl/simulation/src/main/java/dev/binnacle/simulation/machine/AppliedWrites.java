package dev.binnacle.simulation.machine;

import dev.binnacle.backup.format.TableChange;
import dev.binnacle.store.MvccKeyValue;
import java.util.List;

/**
 * What one log entry has written into a database.
 *
 * @param digest of all that must be equal on every member
 * @param records new versions of keys, and tombstones
 * @param tableChanges without index and revision
 */
record AppliedWrites(
        long index,
        long term,
        long digest,
        List<MvccKeyValue> records,
        List<Long> endedLeases,
        List<TableChange> tableChanges) {}

package dev.binnacle.simulation.machine;

import dev.binnacle.store.MvccKeyValue;
import java.util.List;

/**
 * What one log entry has written into a database.
 *
 * @param digest of all that must be equal on every member
 * @param records new versions of keys, and tombstones
 */
record AppliedWrites(long index, long term, long digest, List<MvccKeyValue> records, List<Long> endedLeases) {}

package dev.binnacle.wal.log;

/**
 * A segment that receives no more records.
 *
 * @param firstSequence sequence of its first record
 * @param highestIndex highest index of any entry in it, including replaced entries; 0 if it has none
 */
record ClosedSegment(long number, long firstSequence, long highestIndex) {}

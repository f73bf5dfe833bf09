package dev.binnacle.wal.log;

/**
 * A segment that receives no more records.
 *
 * @param firstSequence sequence of its first record
 * @param highestIndex highest index of any entry in it, including replaced entries; 0 if it has none
 * @param reusableBytes length of the part of its file that has blocks on the disk; 0 for a segment of an earlier start
 */
record ClosedSegment(long number, long firstSequence, long highestIndex, long reusableBytes) {}

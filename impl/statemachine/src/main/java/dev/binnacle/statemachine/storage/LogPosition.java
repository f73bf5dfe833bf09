package dev.binnacle.statemachine.storage;

/** The index and the term of a log entry. Both are 0 before the first entry. */
public record LogPosition(long index, long term) {}

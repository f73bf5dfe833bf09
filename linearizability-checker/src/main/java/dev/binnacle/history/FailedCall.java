package dev.binnacle.history;

/**
 * A call that is reported as failed. It is no operation, but an explanation names it if its value was seen.
 *
 * @param client as {@link History#client} numbers it
 * @param line of the call; 0 if it is not known
 */
public record FailedCall(int client, long callNs, int line, Shape shape) {}

package dev.binnacle.backend;

/** How quickly a member may do work for which no client waits, such as merging or checking its files. */
public enum UpkeepPace {
    /** Space is short: the work waits for nothing. */
    URGENT,
    /** No requests arrive. */
    FULL,
    /** It is this member's turn: it does what its deadlines need, in short steps between the requests. */
    IN_TURN,
    /** It is another member's turn: this one leaves the disk alone, unless it has missed a deadline. */
    OUT_OF_TURN;

    /** Whether the work gives way to requests, as far as its deadlines allow. */
    public boolean givesWay() {
        return this == IN_TURN || this == OUT_OF_TURN;
    }
}

package dev.binnacle.backend;

/** How quickly a member may do work for which no client waits, such as merging or checking its files. */
public enum UpkeepPace {
    /** No requests arrive, or space is short. */
    FULL,
    /** It is this member's turn: it works in short steps between the requests. */
    IN_TURN,
    /** It is another member's turn: this one does only what it must in order to keep up. */
    OUT_OF_TURN
}

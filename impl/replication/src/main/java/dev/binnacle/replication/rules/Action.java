package dev.binnacle.replication.rules;

/** What a rule tells a member to do. */
public enum Action {
    /** Runs with its files. A missing database is built from the log, if that has all entries. */
    OPEN,
    /** Creates the log, from the flags or by joining the cluster. */
    CREATE,
    /** Changes nothing, reports the error, and looks at its files again. */
    TRY_AGAIN,
    ASK,
    WAIT,
    EXIT,
    FOUND,
    JOIN,
    /** Does not vote. Waits until the files are back or a majority of the other members sends the data. */
    HEAL,
    /** Heals, but only while the member that has shown the loss answers. */
    PAUSE,
    REOPEN,
    SET_ASIDE,
    FORCE,
    SERVE,
    /** Changes nothing, and takes neither these files nor this peer. */
    REFUSE,
    /** Serves, and says what it has seen. */
    WARN,
    /** Keeps its files, and does not serve until an operator has chosen. */
    STOP
}

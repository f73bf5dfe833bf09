package dev.binnacle.checker.broker;

/** What can go wrong with a message. */
enum Anomaly {
    LOST,
    DUPLICATED,
    REORDERED,
    INVENTED
}

package dev.binnacle.diagnosis;

/** From where on a measurement is a problem. The log of a member and the diagnosis use the same limits. */
public final class Thresholds {
    /** The usual sync of the log. */
    public static final double SLOW_SYNC_SECONDS = 0.1;
    /** One call to the disk that has not returned yet, or the usual commit of the database. */
    public static final double SLOW_CALL_SECONDS = 1;
    /** The way of a message to a peer and back, with its time in queues. */
    public static final double SLOW_LINK_SECONDS = 0.2;
    /** A member connects again within a second, so a shorter gap is no cut. */
    public static final double CUT_SECONDS = 3;
    /** The default election timeout. */
    public static final double LONG_PAUSE_SECONDS = 1;
    /** The part of its time that a member spends in shorter pauses. */
    public static final double PAUSED_SHARE = 0.25;
    /** A read or a write of a client. */
    public static final double SLOW_REQUEST_SECONDS = 1;
    /** The age of the oldest change that the backup lacks. */
    public static final double LATE_BACKUP_SECONDS = 60;

    public static final double CERTIFICATE_SECONDS = 14 * 86_400;

    private Thresholds() {}
}

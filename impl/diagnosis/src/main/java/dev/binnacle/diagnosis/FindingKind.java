package dev.binnacle.diagnosis;

import java.util.Locale;

/** The problems that a diagnosis knows. Among findings of one severity, they are shown in this order: causes first. */
public enum FindingKind {
    SEPARATE_STORES,
    NO_MAJORITY,
    MEMBER_DOWN,
    MEMBER_REFUSED,
    DISK_HANGS,
    LINK_CUT,
    LINK_PASSES_ONLY_SMALL,
    MEMBER_HEALS,
    MEMBER_PAUSES,
    DISK_SLOW,
    LINK_SLOW,
    MEMBER_LAGS,
    NOT_SERVING,
    LEADER_CHANGES,
    NO_FAILURE_TOLERATED,
    ALARM,
    SPACE_RUNS_OUT,
    CLIENT_HOLDS_MOST,
    CLIENTS_REFUSED,
    CLIENTS_WAIT,
    CLIENTS_AHEAD,
    TLS_FILE_UNUSABLE,
    CERTIFICATE_EXPIRES,
    BACKUP_LATE,
    MIXED_RELEASES;

    /** The name in the output and in the manual, such as {@code disk-slow}. */
    public String code() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Whether it can be the reason why a cluster does not serve. */
    boolean canStopService() {
        return compareTo(MEMBER_LAGS) < 0;
    }
}

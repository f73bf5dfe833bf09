package dev.binnacle.store;

/**
 * Why the key space refuses a command or a read. The same command in the same state has the same error on every member.
 */
public enum StoreError {
    KEY_NOT_FOUND,
    COMPACTED,
    FUTURE_REVISION,
    LEASE_NOT_FOUND,
    LEASE_EXISTS,
    NO_SPACE,
    CORRUPT,
    ROOT_USER_MISSING,
    ROOT_ROLE_MISSING,
    USER_EXISTS,
    USER_EMPTY,
    USER_NOT_FOUND,
    ROLE_EXISTS,
    ROLE_EMPTY,
    ROLE_NOT_FOUND,
    ROLE_NOT_GRANTED,
    PERMISSION_NOT_GRANTED,
    PERMISSION_DENIED,
    AUTH_FAILED,
    AUTH_NOT_ENABLED,
    AUTH_OLD_REVISION,
    INVALID_AUTH_MANAGEMENT,
    /** Never the result of a command: tokens do not enter the log with the requests that they accompany. */
    INVALID_AUTH_TOKEN,

    /** The exception: it depends on the memory of the member, and the command has taken effect. */
    RESPONSE_TOO_LARGE
}

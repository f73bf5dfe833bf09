package dev.binnacle.statemachine.request;

/**
 * Why a member did not complete a request. An application maps each constant to an error for its clients. Members
 * send each other the names of the constants, so a constant must not be renamed.
 */
public enum RequestFailure {
    NO_LEADER,
    NOT_LEADER,
    LEADER_CHANGED,
    TIMEOUT,
    /** There was no leader all the time, so the request had no effect. */
    TIMEOUT_WITHOUT_LEADER,
    TIMEOUT_LEADER_LOST,
    TIMEOUT_CONNECTION_LOST,
    TIMEOUT_WAIT_APPLIED,
    TOO_MANY_REQUESTS,
    REQUEST_TOO_LARGE,
    STOPPED,
    BAD_LEADER_TRANSFEREE,
    NOT_ENOUGH_STARTED_MEMBERS,
    UNHEALTHY_CLUSTER,
    MEMBER_NOT_FOUND,
    MEMBER_ID_EXISTS,
    PEER_URL_EXISTS,
    MEMBER_NOT_LEARNER,
    LEARNER_NOT_READY,
    TOO_MANY_LEARNERS,
    NO_SPACE,
    CORRUPT,
    COPY_FAILED
}

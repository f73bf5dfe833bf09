package dev.binnacle.etcd.rpc;

import dev.binnacle.etcd.refusal.Refusal;
import dev.binnacle.statemachine.request.RequestFailure;
import dev.binnacle.store.StoreError;
import dev.binnacle.store.command.RequestValidator.RequestError;
import dev.binnacle.store.watch.WatchResponse.InvalidWatch;
import dev.binnacle.store.watch.WatchResponse.RefusalReason;
import dev.binnacle.store.watch.WatchResponse.RejectedByCaller;
import io.grpc.Status;
import io.grpc.Status.Code;
import java.util.Arrays;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The errors of the API, each from its entry of {@link Refusal}. Clients identify errors by their text, so the
 * texts equal etcd's byte for byte.
 */
public final class EtcdErrors {
    public static final Status INVALID_SORT = invalid(Code.INVALID_ARGUMENT, "etcdserver: invalid sort option");
    public static final Status KEY_NOT_FOUND = invalid(Code.INVALID_ARGUMENT, "etcdserver: key not found");
    public static final Status INVALID_CLIENT_API_VERSION =
            invalid(Code.INVALID_ARGUMENT, "etcdserver: invalid client api version");
    public static final Status INVALID_MEMBER_URLS =
            invalid(Code.INVALID_ARGUMENT, "etcdserver: given member URLs are invalid");
    static final Status REQUEST_TOO_LARGE =
            Refusal.REQUEST_TOO_LARGE.status(Code.INVALID_ARGUMENT, "etcdserver: request is too large");
    public static final Status NO_SPACE = Refusal.NO_SPACE.status();
    static final Status CORRUPT = Refusal.CORRUPT.status();
    public static final Status NO_LEADER = Refusal.NO_LEADER.status();
    public static final Status NOT_LEADER = invalid(Code.FAILED_PRECONDITION, "etcdserver: not leader");

    static final Status DISK_HANGS = Refusal.DISK_HANGS.status();

    public static final Status STOPPED = Refusal.STOPPED.status();

    public static final Status TOO_MANY_REQUESTS = Refusal.OVERLOAD;

    public static final Status PERMISSION_NOT_GIVEN =
            invalid(Code.INVALID_ARGUMENT, "etcdserver: permission not given");
    /** bcrypt uses only the first 72 bytes of a password. */
    public static final Status PASSWORD_TOO_LONG = invalid(Code.UNKNOWN, "bcrypt: password length exceeds 72 bytes");
    /** etcd has no status code for this error. */
    public static final Status NO_PASSWORD_USER =
            invalid(Code.UNKNOWN, "auth: authentication failed, password was given for no password user");

    static final Status NOT_SUPPORTED_FOR_LEARNER = Refusal.LEARNER.status();
    public static final Status RANGE_STREAM_SORT_UNSUPPORTED =
            invalid(Code.UNIMPLEMENTED, "RangeStream does not support custom sort orders");
    public static final Status RANGE_STREAM_FILTER_UNSUPPORTED =
            invalid(Code.UNIMPLEMENTED, "RangeStream does not support revision filters");

    public static final Status INVALID_DOWNGRADE_FORMAT =
            invalid(Code.INVALID_ARGUMENT, "etcdserver: wrong downgrade target version format");
    public static final Status INVALID_DOWNGRADE_TARGET =
            invalid(Code.INVALID_ARGUMENT, "etcdserver: invalid downgrade target version");
    public static final Status NO_CLUSTER_VERSION =
            invalid(Code.FAILED_PRECONDITION, "etcdserver: cluster version not found during downgrade");
    public static final Status DOWNGRADE_IN_PROGRESS =
            invalid(Code.FAILED_PRECONDITION, "etcdserver: cluster has a downgrade job in progress");
    public static final Status UNKNOWN_METHOD = invalid(Code.UNKNOWN, "etcdserver: unknown method");

    public static final Status WATCH_CLIENT_DOES_NOT_READ = Refusal.WATCH_NOT_READ.status();

    public static final Status TOO_MANY_WATCHES = Refusal.TOO_MANY_WATCHES.status();

    public static final Status LOCK_SESSION_EXPIRED = invalid(Code.UNKNOWN, "mutex: session is expired");
    public static final Status ELECTION_NOT_LEADER = invalid(Code.UNKNOWN, "election: not leader");
    public static final Status ELECTION_NO_LEADER = invalid(Code.UNKNOWN, "election: no leader");
    public static final Status LEADER_KEY_MISSING = invalid(Code.UNKNOWN, "\"leader\" field must be provided");

    private static final Status MEMBER_NOT_FOUND = invalid(Code.NOT_FOUND, "etcdserver: member not found");
    private static final Status MEMBER_ID_EXISTS =
            invalid(Code.FAILED_PRECONDITION, "etcdserver: member ID already exist");
    private static final Status PEER_URL_EXISTS =
            invalid(Code.FAILED_PRECONDITION, "etcdserver: Peer URLs already exists");
    private static final Status MEMBER_NOT_LEARNER =
            invalid(Code.FAILED_PRECONDITION, "etcdserver: can only promote a learner member");
    private static final Status TOO_MANY_LEARNERS =
            invalid(Code.FAILED_PRECONDITION, "etcdserver: too many learner members in cluster");

    public static final Status RESPONSE_MEMORY_FULL = Refusal.RESPONSE_NOT_READ.status();
    public static final Status RESPONSE_ABOVE_GRPC_LIMIT = Refusal.RESPONSE_TOO_LARGE.status(
            Code.RESOURCE_EXHAUSTED,
            "etcdserver: the request was executed, but its response exceeds the 2 GiB of a gRPC message;"
                    + " read the keys in pages or with RangeStream, and watch with fragments");
    static final Status INTERNAL_ERROR = Refusal.INTERNAL_ERROR.status(Code.INTERNAL, "etcdserver: internal error");
    static final Status MISSING_MESSAGE =
            invalid(Code.INTERNAL, "the call needs one request message, but received none");

    static final Status SECOND_MESSAGE =
            invalid(Code.INTERNAL, "the call needs one request message, but received a second one");

    // Indexed by ordinal.
    private static final Status[] BY_STORE_ERROR = table(StoreError.values(), EtcdErrors::ofStoreError);
    private static final Status[] BY_REQUEST_ERROR = table(RequestError.values(), EtcdErrors::ofRequestError);
    private static final Status[] BY_FAILURE = table(RequestFailure.values(), EtcdErrors::ofFailure);

    private EtcdErrors() {}

    public static Status of(StoreError error) {
        return BY_STORE_ERROR[error.ordinal()];
    }

    public static Status of(RequestError error) {
        return BY_REQUEST_ERROR[error.ordinal()];
    }

    public static Status of(RequestFailure failure) {
        return BY_FAILURE[failure.ordinal()];
    }

    /** The cancel reason of a watch that the server rejects: the error as Go's gRPC formats it. */
    public static String cancelReason(Status error) {
        return "rpc error: code = " + goCodeName(error.getCode()) + " desc = " + error.getDescription();
    }

    /** Formats a code as Go's gRPC does: OK, Canceled, InvalidArgument. */
    static String goCodeName(Code code) {
        return code == Code.OK
                ? "OK"
                : Arrays.stream(code.name().replace("CANCELLED", "CANCELED").split("_"))
                        .map(word -> word.charAt(0) + word.substring(1).toLowerCase(Locale.ROOT))
                        .collect(Collectors.joining());
    }

    /** The cancel reason of a watch that was not created. */
    public static String cancelReason(RefusalReason reason) {
        if (reason instanceof RejectedByCaller rejected) {
            return rejected.text();
        }
        return switch ((InvalidWatch) reason) {
            case NEGATIVE_REVISION -> "etcdserver: mvcc: required revision has been compacted";
            case EMPTY_RANGE -> "mvcc: watcher range is empty";
            case DUPLICATE_ID -> "mvcc: duplicate watch ID provided on the WatchStream";
        };
    }

    private static Status ofStoreError(StoreError error) {
        return switch (error) {
            case KEY_NOT_FOUND -> KEY_NOT_FOUND;
            case COMPACTED -> invalid(Code.OUT_OF_RANGE, "etcdserver: mvcc: required revision has been compacted");
            case RESPONSE_TOO_LARGE ->
                Refusal.RESPONSE_TOO_LARGE.status(
                        Code.RESOURCE_EXHAUSTED,
                        "etcdserver: the request was executed, but its response is too large for the member's heap;"
                                + " request fewer keys at once, or give the member more memory");
            case FUTURE_REVISION ->
                invalid(Code.OUT_OF_RANGE, "etcdserver: mvcc: required revision is a future revision");
            case LEASE_NOT_FOUND -> invalid(Code.NOT_FOUND, "etcdserver: requested lease not found");
            case LEASE_EXISTS -> invalid(Code.FAILED_PRECONDITION, "etcdserver: lease already exists");
            case NO_SPACE -> NO_SPACE;
            case CORRUPT -> CORRUPT;
            case ROOT_USER_MISSING -> invalid(Code.FAILED_PRECONDITION, "etcdserver: root user does not exist");
            case ROOT_ROLE_MISSING ->
                invalid(Code.FAILED_PRECONDITION, "etcdserver: root user does not have root role");
            case USER_EXISTS -> invalid(Code.FAILED_PRECONDITION, "etcdserver: user name already exists");
            case USER_EMPTY -> Refusal.LOGIN_REQUIRED.status(Code.INVALID_ARGUMENT, "etcdserver: user name is empty");
            case USER_NOT_FOUND -> invalid(Code.FAILED_PRECONDITION, "etcdserver: user name not found");
            case ROLE_EXISTS -> invalid(Code.FAILED_PRECONDITION, "etcdserver: role name already exists");
            case ROLE_EMPTY -> invalid(Code.INVALID_ARGUMENT, "etcdserver: role name is empty");
            case ROLE_NOT_FOUND -> invalid(Code.FAILED_PRECONDITION, "etcdserver: role name not found");
            case ROLE_NOT_GRANTED -> invalid(Code.FAILED_PRECONDITION, "etcdserver: role is not granted to the user");
            case PERMISSION_NOT_GRANTED ->
                invalid(Code.FAILED_PRECONDITION, "etcdserver: permission is not granted to the role");
            case PERMISSION_DENIED -> Refusal.PERMISSION_DENIED.status();
            case AUTH_FAILED ->
                Refusal.LOGIN_REQUIRED.status(
                        Code.INVALID_ARGUMENT, "etcdserver: authentication failed, invalid user ID or password");
            case INVALID_AUTH_TOKEN ->
                Refusal.LOGIN_REQUIRED.status(Code.UNAUTHENTICATED, "etcdserver: invalid auth token");
            case AUTH_NOT_ENABLED -> invalid(Code.FAILED_PRECONDITION, "etcdserver: authentication is not enabled");
            case AUTH_OLD_REVISION ->
                Refusal.LOGIN_REQUIRED.status(Code.INVALID_ARGUMENT, "etcdserver: revision of auth store is old");
            case INVALID_AUTH_MANAGEMENT -> invalid(Code.INVALID_ARGUMENT, "etcdserver: invalid auth management");
        };
    }

    private static Status ofRequestError(RequestError error) {
        return switch (error) {
            case EMPTY_KEY -> invalid(Code.INVALID_ARGUMENT, "etcdserver: key is not provided");
            case VALUE_PROVIDED -> invalid(Code.INVALID_ARGUMENT, "etcdserver: value is provided");
            case LEASE_PROVIDED -> invalid(Code.INVALID_ARGUMENT, "etcdserver: lease is provided");
            case TOO_MANY_OPS -> invalid(Code.INVALID_ARGUMENT, "etcdserver: too many operations in txn request");
            case DUPLICATE_KEY -> invalid(Code.INVALID_ARGUMENT, "etcdserver: duplicate key given in txn request");
            case LEASE_TTL_TOO_LARGE -> invalid(Code.OUT_OF_RANGE, "etcdserver: too large lease TTL");
        };
    }

    private static Status ofFailure(RequestFailure failure) {
        return switch (failure) {
            case NO_LEADER -> NO_LEADER;
            case NOT_LEADER -> NOT_LEADER;
            case LEADER_CHANGED -> Refusal.TIMEOUT.status(Code.UNAVAILABLE, "etcdserver: leader changed");
            case TIMEOUT -> Refusal.TIMEOUT.status(Code.UNAVAILABLE, "etcdserver: request timed out");
            case TIMEOUT_WITHOUT_LEADER -> Refusal.TIMEOUT.status(Code.DEADLINE_EXCEEDED, "context deadline exceeded");
            case TIMEOUT_LEADER_LOST ->
                Refusal.TIMEOUT.status(
                        Code.UNAVAILABLE, "etcdserver: request timed out, possibly due to previous leader failure");
            case TIMEOUT_CONNECTION_LOST ->
                Refusal.TIMEOUT.status(
                        Code.UNAVAILABLE, "etcdserver: request timed out, possibly due to connection lost");
            case TIMEOUT_WAIT_APPLIED ->
                Refusal.TIMEOUT.status(
                        Code.UNAVAILABLE, "etcdserver: request timed out, waiting for the applied index took too long");
            case TOO_MANY_REQUESTS -> TOO_MANY_REQUESTS;
            case REQUEST_TOO_LARGE -> REQUEST_TOO_LARGE;
            case STOPPED -> STOPPED;
            case BAD_LEADER_TRANSFEREE -> invalid(Code.FAILED_PRECONDITION, "etcdserver: bad leader transferee");
            case NOT_ENOUGH_STARTED_MEMBERS -> // etcd does not map this error to a code
                invalid(Code.UNKNOWN, "etcdserver: re-configuration failed due to not enough started members");
            case UNHEALTHY_CLUSTER -> Refusal.TIMEOUT.status(Code.UNAVAILABLE, "etcdserver: unhealthy cluster");
            case MEMBER_NOT_FOUND -> MEMBER_NOT_FOUND;
            case MEMBER_ID_EXISTS -> MEMBER_ID_EXISTS;
            case PEER_URL_EXISTS -> PEER_URL_EXISTS;
            case MEMBER_NOT_LEARNER -> MEMBER_NOT_LEARNER;
            case LEARNER_NOT_READY ->
                invalid(
                        Code.FAILED_PRECONDITION,
                        "etcdserver: can only promote a learner member which is in sync with leader");
            case TOO_MANY_LEARNERS -> TOO_MANY_LEARNERS;
            case NO_SPACE -> NO_SPACE;
            case CORRUPT -> CORRUPT;
            case COPY_FAILED ->
                Refusal.INTERNAL_ERROR.status(
                        Code.INTERNAL, "etcdserver: cannot copy the database; see the log of the member");
        };
    }

    private static <E> Status[] table(E[] values, Function<E, Status> status) {
        return Arrays.stream(values).map(status).toArray(Status[]::new);
    }

    private static Status invalid(Code code, String text) {
        return Refusal.INVALID_REQUEST.status(code, text);
    }
}

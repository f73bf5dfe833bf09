package dev.binnacle.system.e2e.clients;

import dev.binnacle.etcd.refusal.Refusal;
import java.util.List;
import java.util.stream.Stream;

/** One case for each entry of {@link Refusal}, and one for each procedure of the manual. */
final class Cases {
    static final String UPGRADE = "upgrade";

    interface Steps {
        void run(Trial trial) throws Exception;
    }

    record Case(String name, Members.Kind cluster, Steps steps) {}

    private Cases() {}

    static List<Case> all() {
        Stream<Case> procedures = Stream.of(
                new Case("auth-enable", Members.Kind.FOR_USERS, UserCases::authEnable),
                new Case("same-password", Members.Kind.FOR_USERS, UserCases::samePassword),
                new Case("wider-right", Members.Kind.FOR_USERS, UserCases::widerRight),
                new Case("new-password", Members.Kind.FOR_USERS, UserCases::newPassword),
                new Case("healing", Members.Kind.THREE, ClusterCases::healing),
                new Case(UPGRADE, Members.Kind.THREE, ClusterCases::upgrade));
        return Stream.concat(Stream.of(Refusal.values()).map(Cases::of), procedures)
                .toList();
    }

    /** The switch has no default, so that an entry without a case does not compile. */
    private static Case of(Refusal refusal) {
        String name = refusal.label();
        return switch (refusal) {
            case INVALID_REQUEST -> new Case(name, Members.Kind.FOR_REQUESTS, RequestCases::invalidRequest);
            case REQUEST_TOO_LARGE -> new Case(name, Members.Kind.FOR_REQUESTS, RequestCases::requestTooLarge);
            case NO_SPACE -> new Case(name, Members.Kind.FOR_REQUESTS, RequestCases::noSpace);
            case CORRUPT -> new Case(name, Members.Kind.FOR_REQUESTS, RequestCases::corrupt);
            case LEARNER -> new Case(name, Members.Kind.FOR_REQUESTS, RequestCases::learner);
            case INTERNAL_ERROR -> new Case(name, Members.Kind.FOR_REQUESTS, RequestCases::internalError);
            case WATCH_COMPACTED -> new Case(name, Members.Kind.FOR_REQUESTS, RequestCases::watchCompacted);
            case WATCH_STREAM_UNUSED -> new Case(name, Members.Kind.FOR_REQUESTS, RequestCases::watchStreamUnused);
            case LOGIN_REQUIRED -> new Case(name, Members.Kind.FOR_REQUESTS, UserCases::loginRequired);
            case WATCH_REFUSED -> new Case(name, Members.Kind.FOR_REQUESTS, UserCases::watchRefused);
            case PERMISSION_DENIED -> new Case(name, Members.Kind.FOR_USERS, UserCases::permissionDenied);
            case RIGHTS_CHANGED -> new Case(name, Members.Kind.FOR_USERS, UserCases::rightsChanged);
            case TOO_MANY_REQUESTS -> new Case(name, Members.Kind.SMALL_HEAP, MemoryCases::tooManyRequests);
            case RESPONSE_NOT_READ -> new Case(name, Members.Kind.SMALL_HEAP, MemoryCases::responseNotRead);
            case RESPONSE_TOO_LARGE -> new Case(name, Members.Kind.SMALL_HEAP, MemoryCases::responseTooLarge);
            case TOO_MANY_WATCHES -> new Case(name, Members.Kind.SMALL_HEAP, MemoryCases::tooManyWatches);
            case WATCH_NOT_READ -> new Case(name, Members.Kind.SMALL_HEAP, MemoryCases::watchNotRead);
            case CONNECTION_CLOSED -> new Case(name, Members.Kind.SMALL_HEAP, MemoryCases::connectionClosed);
            case NO_LEADER -> new Case(name, Members.Kind.THREE, ClusterCases::noLeader);
            case TIMEOUT -> new Case(name, Members.Kind.THREE, ClusterCases::timeout);
            case STOPPED -> new Case(name, Members.Kind.THREE, ClusterCases::stopped);
            case DISK_HANGS -> new Case(name, Members.Kind.THREE, ClusterCases::diskHangs);
            case TRY_AGAIN -> new Case(name, Members.Kind.THREE, ClusterCases::tryAgain);
        };
    }
}

package dev.binnacle.simulation.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.binnacle.etcd.api.WatchResponse;
import dev.binnacle.simulation.machine.Machine;
import dev.binnacle.simulation.machine.ReplicatedState;
import dev.binnacle.simulation.machine.RuleHistory.Rules;
import dev.binnacle.store.MvccKeyValue;
import io.grpc.Status;
import java.util.List;
import java.util.function.Predicate;

/**
 * Judges one call, which begins when this object is created, by the rules that have held while it was open.
 *
 * <ul>
 * <li>PermissionsHold: a call is served only if some of these rules allow it, and a watch gets an event only if the
 *     rules under which it was written, or later ones, allow that.
 * <li>PermissionsSuffice: a call is refused only if some of these rules forbid it, and a watch ends only if its key was
 *     written under such rules.
 *   <li>CancellationUnderstood: a member cancels a single watch only at its creation, or with a compact revision.
 * </ul>
 */
final class PermissionJudge {
    private static final String INVALID_TOKEN = "invalid auth token";
    private static final String OLD_REVISION = "revision of auth store is old";
    private static final String NO_USER = "user name is empty";
    private static final List<String> REFUSALS =
            List.of("permission denied", "user name not found", INVALID_TOKEN, OLD_REVISION, NO_USER);

    /** As the manual says, a member gives a request up when so many changes of the rules have overtaken it. */
    private static final int ATTEMPTS_MAX = 10;

    /** Errors that only a caller with the permission gets. */
    private static final List<String> ANSWERS = List.of(
            "lease not found", "future revision", "member not found", "election: ", "role name ", "downgrade target");

    private final ReplicatedState state;
    private final Machine machine;
    private final UserSession session;
    private final Need need;
    private final String what;
    private final long clusterIndex;
    private final long ownIndex;
    private long createdRevision = Long.MAX_VALUE;

    /** Without authentication, a watch also begins for a token that has ended. It then belongs to no user. */
    private boolean mayBeAnonymous;

    /** The oldest rules by which a member may answer. */
    enum Scope {
        /** Those of the cluster when the call begins. */
        CLUSTER,
        /** The same, unless the member has not applied yet that authentication is enabled. */
        CLUSTER_ONCE_ENABLED,
        /** Those of the member when the call begins. */
        MEMBER
    }

    /**
     * @param necessary must hold for a valid caller to be served
     * @param sufficient must fail for a valid caller to be refused
     * @param checksRevision whether a signed token is refused after any change of users or roles, as in etcd
     */
    record Need(
            Scope scope, Predicate<Rules> necessary, Predicate<Rules> sufficient, Predicate<Rules> checksRevision) {}

    PermissionJudge(ReplicatedState state, Machine machine, UserSession session, String what, Need need) {
        this.state = state;
        this.machine = machine;
        this.session = session;
        this.need = need;
        this.what = what;
        this.clusterIndex = state.appliedIndex();
        this.ownIndex = machine.appliedIndex();
    }

    void onEnd(Status status) {
        if (status.isOk() || ANSWERS.stream().anyMatch(text -> Calls.says(status, text))) {
            require(
                    "PermissionsHold",
                    window().stream()
                            .anyMatch(rules ->
                                    !rules.isEnabled() || (session.isValidIn(rules) && need.necessary.test(rules))),
                    "serves");
        } else if (REFUSALS.stream().anyMatch(text -> Calls.says(status, text))) {
            require("PermissionsSuffice", mayRefuse(status), "says \"" + status.getDescription() + "\" to");
        }
    }

    private List<Rules> window() {
        List<Rules> own = state.rules().since(ownIndex);
        boolean isOwn = need.scope == Scope.MEMBER
                || (need.scope == Scope.CLUSTER_ONCE_ENABLED && !own.stream().allMatch(Rules::isEnabled));
        return isOwn ? own : state.rules().since(clusterIndex);
    }

    private boolean mayRefuse(Status status) {
        List<Rules> window = window();
        boolean hasEnded = !window.stream().allMatch(session::isValidIn);
        // A lock is not taken again when a change of the rules overtakes its command.
        int attemptsMax = what.equals("Lock") || what.equals("Campaign") ? 1 : ATTEMPTS_MAX;
        boolean isOvertaken = window.size() > attemptsMax;
        if (Calls.says(status, INVALID_TOKEN)) {
            return session.kind() == UserSession.Kind.SIMPLE_TOKEN
                    && (hasEnded || state.rules().skippedIndex(machine.number()) >= session.index());
        }
        if (Calls.says(status, OLD_REVISION)) {
            boolean isOld = window.stream()
                    .anyMatch(rules -> rules.index() > session.index() && need.checksRevision.test(rules));
            return isOvertaken || (session.kind() == UserSession.Kind.SIGNED_TOKEN && (hasEnded || isOld));
        }
        if (Calls.says(status, NO_USER)) {
            return isOvertaken
                    || (session.user().isEmpty()
                            && state.rules().since(ownIndex).stream().anyMatch(Rules::isEnabled));
        }
        return window.stream()
                .anyMatch(rules -> rules.isEnabled() && !(session.isValidIn(rules) && need.sufficient.test(rules)));
    }

    void onWatchResponse(WatchResponse response) {
        if (response.getCanceled()) {
            require(
                    "CancellationUnderstood",
                    response.getCreated() || response.getCompactRevision() != 0,
                    "cancels, in a form that clients ignore,");
            onEnd(Status.UNKNOWN.withDescription(response.getCancelReason()));
        } else if (response.getCreated()) {
            createdRevision = response.getHeader().getRevision();
            mayBeAnonymous = state.rules().since(ownIndex).stream()
                    .anyMatch(rules -> !rules.isEnabled() && !session.isValidIn(rules));
            onEnd(Status.OK);
        }
        response.getEventsList().forEach(event -> onEvent(event.getKv().getModRevision()));
    }

    void onEvent(long revision) {
        List<Rules> own = state.rules().since(ownIndex);
        boolean isAllowed = own.subList(positionAt(own, revision), own.size()).stream()
                .anyMatch(rules -> !rules.isEnabled() || (session.hasPasswordIn(rules) && need.necessary.test(rules)));
        require("PermissionsHold", isAllowed, "sends revision " + revision + " to");
    }

    /** A member does not know under which rules the events of a snapshot were written, so it judges by later ones. */
    void onWatchEnd(Status status, String key) {
        if (!Calls.says(status, "permission denied")) {
            onEnd(status);
            return;
        }
        List<Rules> own = state.rules().since(ownIndex);
        boolean isPasswordKept =
                session.password().wasSetInTurn() && own.stream().allMatch(session::hasPasswordIn);
        Predicate<Rules> forbids = rules -> rules.isEnabled()
                && (mayBeAnonymous || !((isPasswordKept || session.lastsIn(rules)) && need.sufficient.test(rules)));
        boolean hasSkipped = state.rules().skippedIndex(machine.number()) > ownIndex;
        boolean hasForbiddenEvent = state.records().stream()
                .filter(record -> record.modRevision() > createdRevision && key.equals(new String(record.key(), UTF_8)))
                .map(MvccKeyValue::modRevision)
                .anyMatch(revision ->
                        hasSkipped ? own.stream().anyMatch(forbids) : forbids.test(own.get(positionAt(own, revision))));
        require("PermissionsSuffice", hasForbiddenEvent, "ends, without a forbidden event,");
    }

    /** Finds the rules under which a revision was written, or the first ones if these are later. */
    private static int positionAt(List<Rules> ascending, long revision) {
        return (int) Math.max(
                0,
                ascending.stream().filter(rules -> rules.revision() < revision).count() - 1);
    }

    private void require(String property, boolean holds, String action) {
        if (!holds) {
            state.invariants()
                    .reportViolation(
                            property,
                            "m" + machine.number() + " " + action + " a " + what + " of " + session
                                    + ", against the rules of the entries "
                                    + window().stream().map(Rules::index).toList());
        }
    }
}

package dev.binnacle.replication.rules;

import static dev.binnacle.replication.rules.Action.ASK;
import static dev.binnacle.replication.rules.Action.EXIT;
import static dev.binnacle.replication.rules.Action.FORCE;
import static dev.binnacle.replication.rules.Action.FOUND;
import static dev.binnacle.replication.rules.Action.HEAL;
import static dev.binnacle.replication.rules.Action.JOIN;
import static dev.binnacle.replication.rules.Action.PAUSE;
import static dev.binnacle.replication.rules.Action.REFUSE;
import static dev.binnacle.replication.rules.Action.REOPEN;
import static dev.binnacle.replication.rules.Action.SERVE;
import static dev.binnacle.replication.rules.Action.SET_ASIDE;
import static dev.binnacle.replication.rules.Action.STOP;
import static dev.binnacle.replication.rules.Action.WAIT;
import static dev.binnacle.replication.rules.Action.WARN;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides whether a member founds, joins, heals, waits or serves. Its state and its flags choose a list of rules, and
 * the first rule whose observation holds decides. A test compares these lists with those of the model {@code
 * Serving.tla}.
 */
public final class ServingRules {
    private static final Rule ASK_ALL = new Rule(Observation.ANSWER_PENDING, ASK);
    private static final Rule OR_SERVE = new Rule(Observation.OTHERWISE, SERVE);

    private static final List<Rule> JOINING = List.of(
            // It may have voted with its former data dir.
            new Rule(Observation.KNOWN_WITH_OTHER_FILES, HEAL),
            // The silent member may be the only one that knows such a data dir.
            new Rule(Observation.RESTORED_PEER_SILENT, WAIT),
            // As in etcd, the flags must have the members of the cluster, and one answer is enough to join.
            new Rule(Observation.MEMBER_LIST_DIFFERS, EXIT),
            new Rule(Observation.AWAITED, JOIN),
            ASK_ALL,
            new Rule(Observation.ATTEMPTS_LEFT, ASK),
            // The state existing never begins a cluster.
            new Rule(Observation.OTHERWISE, EXIT));

    /** With auto, nobody has told the member which of two clusters the operator wants. */
    private static final List<Rule> ONE_CLUSTER = List.of(new Rule(Observation.TWO_CLUSTERS, WAIT));

    private static final List<Rule> RETURNING = List.of(
            // A new token asks for a new cluster, so the former one must not heal this member.
            new Rule(Observation.OTHER_TOKEN, WAIT),
            // It may have voted with its former data dir.
            new Rule(Observation.KNOWN_WITH_OTHER_FILES, HEAL),
            // A new id has no past.
            new Rule(Observation.ADDED, JOIN));

    private static final List<Rule> REJOINING = List.of(
            // The silent member may be the only one that knows a former data dir of this one.
            new Rule(Observation.RESTORED_PEER_SILENT, WAIT),
            new Rule(Observation.AWAITED, JOIN),
            // It knows that its cluster exists, so it begins no other.
            new Rule(Observation.OTHERWISE, WAIT));

    /** An empty store would serve beside the data that the operator has meant. */
    private static final List<Rule> NO_OTHER_DATA =
            List.of(new Rule(Observation.OTHER_CLUSTER, WAIT), new Rule(Observation.DATA_NEARBY, WAIT));

    private static final List<Rule> FOUNDING_WITH_ALL = List.of(
            // That founder has had the agreement of all.
            new Rule(Observation.RECORDED, JOIN),
            // Any silent member may have the data.
            new Rule(Observation.FOUNDER_MISSING, WAIT),
            // Only two equal rounds show a moment at which all were empty.
            new Rule(Observation.FOUNDERS_CHANGED, ASK),
            new Rule(Observation.AWAITED, JOIN),
            new Rule(Observation.BAD_RESTORE_FLAGS, EXIT),
            // Only one member restores, so that all get the same data.
            new Rule(Observation.OTHER_FOUNDER_FIRST, WAIT));

    private static final List<Rule> FOUNDING_UNOPPOSED = List.of(
            // The silent member may be the only one that knows a former data dir of this one.
            new Rule(Observation.RESTORED_PEER_SILENT, WAIT),
            new Rule(Observation.AWAITED, JOIN),
            // Silence allows a founding, but a member that waits is not silent.
            new Rule(Observation.DATA_WAITS, WAIT),
            // Slow is not off.
            new Rule(Observation.ATTEMPTS_LEFT, ASK),
            new Rule(Observation.BAD_RESTORE_FLAGS, EXIT));

    /** When all volumes are lost, only the backup shows that there was a cluster. */
    private static final List<Rule> FOUNDING =
            List.of(new Rule(Observation.BACKUP_HAS_CLUSTER, WAIT), new Rule(Observation.OTHERWISE, FOUND));

    /** A store without writes has nothing to lose, so it gives way to anything else. */
    private static final List<Rule> LONE_UNWRITTEN = List.of(
            new Rule(Observation.FLAGS_LIST_OTHERS, SET_ASIDE),
            new Rule(Observation.EXPECTED, SET_ASIDE),
            new Rule(Observation.DATA_ELSEWHERE, SET_ASIDE),
            ASK_ALL,
            OR_SERVE);

    /** Nobody has ordered this second store. It stops for good, or it would serve whenever the other one is down. */
    private static final List<Rule> LONE_WRITTEN = List.of(
            new Rule(Observation.OWN_CLUSTER_CALLS, STOP),
            new Rule(Observation.OUTVOTED, STOP),
            new Rule(Observation.OTHER_LONE_STORE, STOP),
            ASK_ALL,
            OR_SERVE);

    private static final List<Rule> ORDER_UNCONFIRMED = List.of(
            // Each twin would take writes as a store of its own.
            new Rule(Observation.TWIN_POSSIBLE, WAIT),
            // The former cluster still takes writes. A restart of one of its members must not end the wait.
            new Rule(Observation.OUTVOTED, WAIT),
            // If two such members only waited, each would start again as soon as the other waits.
            new Rule(Observation.OTHER_LONE_STORE, STOP),
            ASK_ALL,
            OR_SERVE);

    private static final List<Rule> ORDER_CONFIRMED = List.of(
            // That cluster is of the same order, and has the later writes.
            new Rule(Observation.OUTGROWN, WAIT),
            // An order holds against what it has replaced. Only the operator can choose between two orders.
            new Rule(Observation.RIVAL_ORDER, STOP),
            ASK_ALL,
            // The former members stop by themselves, and their files may have writes that the operator needs.
            new Rule(Observation.FORMER_MEMBER_CALLS, WARN),
            OR_SERVE);

    /** A store without writes has nothing to lose, however many members it has. */
    private static final List<Rule> SHARED_UNWRITTEN =
            List.of(new Rule(Observation.DATA_ELSEWHERE, SET_ASIDE), ASK_ALL, OR_SERVE);

    /** The order has given its data up. It stores nothing, because the operator may still undo the order. */
    private static final List<Rule> SHARED = List.of(new Rule(Observation.REPLACED, WAIT), ASK_ALL, OR_SERVE);

    private static final List<Rule> FORCING = List.of(
            ASK_ALL,
            // The flag is meant for a lost majority, so it was forgotten.
            new Rule(Observation.COMPLETES_MAJORITY, SERVE),
            // The operator has not chosen to drop writes that are still there.
            new Rule(Observation.PEER_IS_NEWER, EXIT),
            new Rule(Observation.BACKUP_IS_NEWER, EXIT),
            new Rule(Observation.OTHERWISE, FORCE));

    /** The rescue then keeps the writes that the others acknowledge meanwhile. */
    private static final List<Rule> FOLLOW_FIRST = List.of(new Rule(Observation.CAN_FOLLOW, SERVE));

    private static final List<Rule> RESCUING = List.of(
            // The restored data would be older than the order, which would then act again.
            new Rule(Observation.TOO_EARLY, WAIT),
            // They could acknowledge writes that the survivor never gets.
            new Rule(Observation.OTHERS_RUN, WAIT),
            // The operator has named the wrong member, and can still correct that.
            new Rule(Observation.SURVIVOR_OUTDATED, WAIT),
            new Rule(Observation.SURVIVOR_EMPTY, WAIT),
            // Any silent member may have newer writes.
            new Rule(Observation.PARTICIPANT_MISSING, WAIT),
            // The others compare their logs with that of the survivor, so it goes last.
            new Rule(Observation.OTHER_SETS_ASIDE_FIRST, WAIT));

    private static final List<Rule> FOLLOWING =
            List.of(ASK_ALL, new Rule(Observation.OTHERS_RUN, SERVE), new Rule(Observation.OTHERWISE, REOPEN));

    private static final List<Rule> HEALING = List.of(
            // The operator has emptied or restored that member, so another cluster may be meant now.
            new Rule(Observation.WITNESS_RETRACTED, REOPEN), new Rule(Observation.OTHERWISE, HEAL));

    /** A supervisor would only start it again, so it waits. */
    private static final List<Rule> REMOVED =
            List.of(new Rule(Observation.ADDED_AGAIN, JOIN), new Rule(Observation.OTHERWISE, WAIT));

    private ServingRules() {}

    public record Rule(Observation observation, Action action) {}

    /** @param holds is asked only until an observation decides, so a costly one comes last */
    public static Rule decide(MemberState state, Intent intent, Predicate<Observation> holds) {
        return rulesOf(state, intent).stream()
                .filter(rule -> rule.observation == Observation.OTHERWISE || holds.test(rule.observation))
                .findFirst()
                .orElseThrow();
    }

    /** spec: Serving!Rules. */
    public static List<Rule> rulesOf(MemberState state, Intent intent) {
        return switch (state) {
            case EMPTY, JOINED -> intent == Intent.EXISTING ? JOINING : withoutEntries(state, intent == Intent.AUTO);
            case UNMET -> only(Observation.OTHERWISE, FOUND);
            case LONE_UNWRITTEN -> LONE_UNWRITTEN;
            case LONE_WRITTEN -> LONE_WRITTEN;
            case ORDER_UNCONFIRMED -> ORDER_UNCONFIRMED;
            case ORDER_CONFIRMED -> ORDER_CONFIRMED;
            case STOPPED -> only(Observation.OTHERWISE, WAIT);
            case SHARED_UNWRITTEN -> SHARED_UNWRITTEN;
            case SHARED -> withPeers(intent);
            case FOLLOWING -> FOLLOWING;
            case LOST, PAUSED -> join(only(Observation.NO_SOURCE, EXIT), afterLoss(state, intent));
            case REMOVED -> REMOVED;
        };
    }

    private static List<Rule> withoutEntries(MemberState state, boolean isAuto) {
        List<Rule> founding = join(NO_OTHER_DATA, isAuto ? FOUNDING_WITH_ALL : FOUNDING_UNOPPOSED, FOUNDING);
        List<Rule> rest = state == MemberState.JOINED ? REJOINING : founding;
        return join(List.of(ASK_ALL), isAuto ? ONE_CLUSTER : List.of(), RETURNING, rest);
    }

    private static List<Rule> withPeers(Intent intent) {
        List<Rule> setAside = only(Observation.OTHERWISE, SET_ASIDE);
        return switch (intent) {
            case NEW, EXISTING, AUTO -> SHARED;
            case FORCE -> FORCING;
            case RESCUE -> join(List.of(ASK_ALL), RESCUING, setAside);
            case SURVIVE ->
                join(List.of(ASK_ALL), FOLLOW_FIRST, RESCUING, only(Observation.BACKUP_IS_NEWER, WAIT), setAside);
        };
    }

    private static List<Rule> afterLoss(MemberState state, Intent intent) {
        return switch (intent) {
            // No healing replaces the files that an order names.
            case FORCE -> only(Observation.OTHERWISE, EXIT);
            case SURVIVE -> only(Observation.OTHERWISE, WAIT);
            // A paused member has lost nothing, so its new cluster goes on when the former member is stopped.
            case NEW, EXISTING, AUTO, RESCUE ->
                state == MemberState.PAUSED ? join(only(Observation.WITNESSES_SILENT, REOPEN), HEALING) : HEALING;
        };
    }

    /** What a member does with a peer whose lineage fits its own. spec: Serving!Admit, LostDisk!Accepts. */
    public static Action admit(MemberState state, Contact contact) {
        return switch (contact) {
            case MATCHING -> SERVE;
            case SELF_LOST -> HEAL;
            case PEER_LOST, PRE_RESTORE, SELF_RESTORED -> REFUSE;
            case PEER_RESTORED -> state == MemberState.UNMET ? SET_ASIDE : REFUSE;
            case STRANGER -> state == MemberState.UNMET ? HEAL : state == MemberState.SHARED_UNWRITTEN ? PAUSE : REFUSE;
        };
    }

    private static List<Rule> only(Observation observation, Action action) {
        return List.of(new Rule(observation, action));
    }

    @SafeVarargs
    @SuppressWarnings("varargs") // the array is only read
    private static List<Rule> join(List<Rule>... lists) {
        return Stream.of(lists).flatMap(List::stream).toList();
    }
}

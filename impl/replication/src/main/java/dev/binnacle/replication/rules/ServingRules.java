package dev.binnacle.replication.rules;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides whether a member founds, joins, heals, waits or serves. The model {@code Serving.tla} explains each constant,
 * and a test compares both functions with those of the model on all inputs.
 */
public final class ServingRules {
    /** Stakes, orders and rules. A rule is a sign and an action, and the first whose sign is seen decides. */
    private static final String TABLE = """
            EMPTY JOINED      | EXISTING       | KNOWN HEAL, UNHEARD WAIT, OTHER_CLUSTER EXIT, LISTED JOIN
            EMPTY JOINED      | EXISTING       | PENDING ASK, UNCONFIRMED ASK, NONE EXIT
            EMPTY JOINED      | any            | PENDING ASK
            EMPTY JOINED      | AUTO           | TWO_CLUSTERS WAIT
            EMPTY JOINED      | any            | OTHER_TOKEN WAIT, KNOWN HEAL, ADDED JOIN
            JOINED            | any            | UNHEARD WAIT, LISTED JOIN, NONE WAIT
            EMPTY             | any            | OTHER_CLUSTER WAIT, OTHER_DATA WAIT
            EMPTY             | AUTO           | RECORDED JOIN, SILENT WAIT, UNCONFIRMED ASK, LISTED JOIN
            EMPTY             | AUTO           | BAD_FLAGS EXIT, OTHERS_FIRST WAIT, BACKUP WAIT, NONE FOUND
            EMPTY             | any            | UNHEARD WAIT, LISTED JOIN, UNCONFIRMED ASK, BAD_FLAGS EXIT
            EMPTY             | any            | BACKUP WAIT, NONE FOUND
            LOST PAUSED       | any            | NO_SOURCE EXIT
            LOST PAUSED       | FORCE          | NONE EXIT
            LOST PAUSED       | SURVIVE        | NONE WAIT
            PAUSED            | any            | SILENT REOPEN
            LOST PAUSED       | any            | RETRACTED REOPEN, NONE HEAL
            REMOVED           | any            | ADDED JOIN, NONE WAIT
            FOLLOWING         | any            | PENDING ASK, RUNNING SERVE, NONE REOPEN
            any               | FORCE          | PENDING ASK, MAJORITY SERVE, NEWER EXIT, BACKUP EXIT, NONE FORCE
            any               | SURVIVE        | PENDING ASK, MAJORITY SERVE
            any               | RESCUE SURVIVE | PENDING ASK, EARLY WAIT, RUNNING WAIT, NEWER WAIT, NO_SOURCE WAIT
            any               | RESCUE SURVIVE | SILENT WAIT, OTHERS_FIRST WAIT
            any               | SURVIVE        | BACKUP WAIT
            any               | RESCUE SURVIVE | NONE SET_ASIDE
            UNUSED            | any            | EXPECTED SET_ASIDE, PENDING ASK
            WRITTEN CONFIRMED | any            | REPLACED DISMISS
            WRITTEN           | any            | KNOWN STOP, MAJORITY STOP, OTHER_STORE STOP, PENDING ASK
            ORDERED           | any            | OTHER_URLS WAIT
            ORDERED CONFIRMED | any            | MAJORITY YIELD, OTHER_STORE STOP, PENDING ASK
            STOPPED           | any            | NONE WAIT
            UNMET             | any            | NONE FOUND
            any               | any            | NONE SERVE
            """;

    private static final List<Row> ROWS = TABLE.lines().map(Row::of).toList();

    private ServingRules() {}

    /** What a member has. From UNUSED to STOPPED, it is the only member of its cluster, and has never met a peer. */
    public enum Stake {
        EMPTY,
        JOINED,
        UNUSED,
        WRITTEN,
        ORDERED,
        CONFIRMED,
        STOPPED,
        UNMET,
        UNWRITTEN,
        SHARED,
        FOLLOWING,
        LOST,
        PAUSED,
        REMOVED
    }

    /** What the flags ask for. The last two are a rescue that is due, with another member or this one as survivor. */
    public enum Order {
        NEW,
        EXISTING,
        AUTO,
        FORCE,
        RESCUE,
        SURVIVE
    }

    /** What a survey can show. */
    public enum Sign {
        PENDING,
        UNCONFIRMED,
        SILENT,
        UNHEARD,
        KNOWN,
        RETRACTED,
        EXPECTED,
        ADDED,
        RECORDED,
        LISTED,
        RUNNING,
        MAJORITY,
        REPLACED,
        NEWER,
        TWO_CLUSTERS,
        OTHER_TOKEN,
        OTHER_CLUSTER,
        OTHER_STORE,
        OTHER_URLS,
        OTHER_DATA,
        OTHERS_FIRST,
        NO_SOURCE,
        BAD_FLAGS,
        EARLY,
        BACKUP,
        /** No other sign has decided. */
        NONE
    }

    /** What a handshake can show. */
    public enum Contact {
        PEER_LOST,
        PRE_RESTORE,
        STRANGER,
        SELF_LOST,
        PEER_RESTORED,
        SELF_RESTORED,
        MATCHING
    }

    public record Rule(Sign sign, Action action) {}

    /**
     * spec: Serving!Rules.
     *
     * @param isSeen is asked only until a sign decides, so a costly look comes last
     */
    public static Rule decide(Stake stake, Order order, Predicate<Sign> isSeen) {
        return ROWS.stream()
                .filter(row -> has(row.stakes, stake) && has(row.orders, order))
                .flatMap(row -> row.rules.stream())
                .filter(rule -> rule.sign == Sign.NONE || isSeen.test(rule.sign))
                .findFirst()
                .orElseThrow();
    }

    /** What a member does with a peer whose lineage fits its own. spec: Serving!Admit, LostDisk!Accepts. */
    public static Action admit(Stake stake, Contact contact) {
        return switch (contact) {
            case MATCHING -> Action.SERVE;
            case SELF_LOST -> Action.HEAL;
            case PEER_LOST, PRE_RESTORE, SELF_RESTORED -> Action.REFUSE;
            case PEER_RESTORED -> stake == Stake.UNMET ? Action.SET_ASIDE : Action.REFUSE;
            case STRANGER ->
                stake == Stake.UNMET ? Action.HEAL : stake == Stake.UNWRITTEN ? Action.PAUSE : Action.REFUSE;
        };
    }

    private static boolean has(List<String> names, Enum<?> value) {
        return names.contains("any") || names.contains(value.name());
    }

    private record Row(List<String> stakes, List<String> orders, List<Rule> rules) {
        static Row of(String line) {
            String[] cells = line.split(" *\\| ", -1);
            List<Rule> rules = Stream.of(cells[2].split(", ", -1))
                    .map(rule -> rule.split(" ", -1))
                    .map(words -> new Rule(Sign.valueOf(words[0]), Action.valueOf(words[1])))
                    .toList();
            return new Row(List.of(cells[0].split(" ", -1)), List.of(cells[1].split(" ", -1)), rules);
        }
    }
}

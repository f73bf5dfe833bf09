package dev.binnacle.simulation.scenario;

import java.util.List;

/**
 * The actions on a cluster, with their names and arguments in a {@link SimulationScenario}'s file. An action that is
 * not possible at its time (such as a crash of a member that is down) is skipped, so that any subset of a scenario is
 * also valid. The result names each skipped action.
 *
 * <p>{@code member} is the member that the action concerns; there and in {@code from} and {@code to}, 0 is the current
 * leader, and -1 is every member.
 * {@code which} selects one of the candidates, modulo their number.
 */
public enum ActionType {
    // faults
    CRASH(Kind.FAULT, "crash", "member", "down-ms"),
    /** A crash during a step, right before output number {@code outputs} is handled. */
    CRASH_DURING_STEP(Kind.FAULT, "trip", "member", "outputs", "down-ms"),
    /** A crash during a write, the one with number {@code writes} from now. */
    CRASH_DURING_WRITE(Kind.FAULT, "tear", "member", "writes", "down-ms"),
    /** The member gets SIGTERM. */
    STOP(Kind.FAULT, "stop", "member", "down-ms"),
    POWER_CUT(Kind.FAULT, "power-cut", "down-ms"),
    PAUSE(Kind.FAULT, "pause", "member", "ms"),
    CUT_LINK(Kind.FAULT, "cut", "from", "to"),
    /** The link loses each message whose entries or other payloads have more bytes. */
    LOSE_LARGE(Kind.FAULT, "lose-large", "from", "to", "bytes"),
    /** Such a message makes its connection hang until it times out, as TCP does where large packets are lost. */
    HANG_ON_LARGE(Kind.FAULT, "hang-on-large", "from", "to", "bytes"),
    /** The main connection of one member to another hangs until it times out. Their other connections work. */
    HANG_CONNECTION(Kind.FAULT, "hang-connection", "from", "to"),
    /** All links work again. */
    RECONNECT(Kind.FAULT, "mend"),
    /** All links of the member are cut for a while. */
    ISOLATE(Kind.FAULT, "isolate", "member", "ms"),
    /** The member's connection to the other one breaks, although both could go on. */
    REPORT_UNREACHABLE(Kind.FAULT, "hang-up", "member", "other"),
    /** The member's clock jumps ahead. */
    JUMP_CLOCK(Kind.FAULT, "clock", "member", "ms"),
    /** No write to the member's disk returns for a while. */
    HANG_DISK(Kind.FAULT, "hang", "member", "ms"),
    /** The thread that applies entries does not run for a while. */
    STALL_STORE(Kind.FAULT, "stall", "member", "ms"),
    /** The member's disk is full for a while. */
    FILL_DISK(Kind.FAULT, "fill", "member", "ms"),
    /** The force with number {@code forces} from now fails and treats the lost data as written. */
    FAIL_FORCE(Kind.FAULT, "fail-force", "member", "forces"),
    /** Flips a bit of confirmed data in the log. This and the next two actions affect only a minority at a time. */
    FLIP_BIT(Kind.FAULT, "flip", "member", "bit"),
    DAMAGE_DATABASE(Kind.FAULT, "damage", "member"),
    /** {@code what}: data-dir, log, database or record; bit-of-record damages the record. */
    WIPE(Kind.FAULT, "wipe", "member", "what", "down-ms"),
    /**
     * The machine boots without a volume, which returns later with its old content. {@code what}: data-dir, log, or
     * all-logs for the logs of all machines.
     */
    UNMOUNT(Kind.FAULT, "unmount", "member", "what", "ms"),
    /** The member starts again, and for a while some of its calls to the file system fail. */
    FAIL_CALLS(Kind.FAULT, "fail-calls", "member", "ms"),
    /** The member cannot reach the target of the backup for a while; some of its writes arrive all the same. */
    FAIL_BACKUP(Kind.FAULT, "fail-backup", "member", "ms"),

    /** No client reaches the member for a while. */
    LOSE_CLIENTS(Kind.FAULT, "lose-clients", "member", "ms"),

    // speeds, which hold until they are changed again
    /** The arguments are those of {@link dev.binnacle.simulation.tcp.LinkSpeed}. Only physical runs have such links. */
    SLOW_LINK(Kind.SPEED, "link", "from", "to", "kbits", "rtt-ms", "queue-ms"),
    SLOW_DISK(Kind.SPEED, "slow-disk", "member", "sync-ms"),
    /** {@code percent} of one core; 100 ends the limit. */
    LIMIT_CPU(Kind.SPEED, "limit-cpu", "member", "percent"),

    // operators
    ADD_LEARNER(Kind.MEMBERSHIP, "add-learner", "member"),
    ADD_VOTER(Kind.MEMBERSHIP, "add-voter", "member"),
    PROMOTE(Kind.MEMBERSHIP, "promote", "member", "which"),
    REMOVE_VOTER(Kind.MEMBERSHIP, "remove-voter", "member", "which"),
    REMOVE_LEARNER(Kind.MEMBERSHIP, "remove-learner", "member", "which"),
    TRANSFER(Kind.REQUEST, "transfer", "member", "which"),
    /** Saves a backup. {@code keep} has no effect. */
    SNAPSHOT(Kind.REQUEST, "snapshot", "member", "keep"),
    /**
     * The members have a continuous backup from their start on, whenever this action comes.
     * {@code limits}: 0 for the usual ones, 1 for a short retention, 2 for a tiny journal.
     */
    BACK_UP(Kind.REQUEST, "back-up", "limits"),
    /** A request that changes no key, such as a hash, a defragmentation or the list of members. */
    MAINTAIN(Kind.REQUEST, "maintain", "member", "which"),
    /** Turns authentication on, or changes users and permissions. */
    ADMINISTER_USERS(Kind.REQUEST, "users", "member", "which"),
    // client requests; keys are numbered; a lease is identified by its age: 1 is the newest, 0 is none
    PUT(Kind.REQUEST, "put", "member", "key", "lease"),
    /** Many puts at once, each with a value of this size. */
    BURST(Kind.REQUEST, "burst", "member", "count", "bytes"),
    DELETE(Kind.REQUEST, "delete", "member", "key", "wide"),
    CONDITIONAL_TXN(Kind.REQUEST, "swap", "member", "key", "other", "lease"),
    /** A transaction whose compares and steps the number decides. */
    ANY_TXN(Kind.REQUEST, "txn", "member", "shape"),
    /** {@code wide}: 0 for one key, 1 for all from it on, 2 for a page of them, 3 for all of them as a stream. */
    RANGE(Kind.REQUEST, "range", "member", "key", "wide"),
    /** A serializable read at {@code back} revisions before the current one. */
    SERIALIZABLE_READ(Kind.REQUEST, "peek", "member", "key", "back"),
    GRANT_LEASE(Kind.REQUEST, "grant", "member", "ttl-s"),
    REVOKE_LEASE(Kind.REQUEST, "revoke", "member", "lease"),
    KEEP_ALIVE(Kind.REQUEST, "keep-alive", "member", "lease"),
    TIME_TO_LIVE(Kind.REQUEST, "ttl", "member", "lease"),
    LOCK(Kind.REQUEST, "lock", "member", "hold-ms"),
    CAMPAIGN(Kind.REQUEST, "campaign", "member", "hold-ms"),
    /** Requests of any kind, with a certificate or with a token that may have ended. */
    ACCESS_AS_USER(Kind.REQUEST, "access", "member", "which"),
    COMPACT(Kind.REQUEST, "compact", "member", "back"),
    WATCH(Kind.REQUEST, "watch", "member", "key", "back"),
    /**
     * Calls whose responses a model predicts. {@code step} names a {@link ConformanceStep}, and {@code
     * shape} decides the requests. These actions run one after the other, whatever their times. A scenario
     * that has them may have no others but {@link #BACK_UP}.
     */
    CONFORM(Kind.REQUEST, "conform", "step", "shape");

    private enum Kind {
        FAULT,
        SPEED,
        MEMBERSHIP,
        REQUEST
    }

    private final Kind kind;
    private final String word;

    @SuppressWarnings("ImmutableEnumChecker") // an immutable list
    private final List<String> argumentNames;

    ActionType(Kind kind, String word, String... argumentNames) {
        this.kind = kind;
        this.word = word;
        this.argumentNames = List.of(argumentNames);
    }

    public List<String> argumentNames() {
        return argumentNames;
    }

    public boolean losesData() {
        return this == FLIP_BIT || this == DAMAGE_DATABASE || this == WIPE || this == UNMOUNT;
    }

    public boolean changesMembers() {
        return kind == Kind.MEMBERSHIP;
    }

    public boolean isFault() {
        return kind == Kind.FAULT || kind == Kind.SPEED;
    }

    public boolean changesSpeed() {
        return kind == Kind.SPEED;
    }

    /** Whether requests to other members may fail for a while. They may not when a member stops in order. */
    public boolean disturbsClients() {
        return (kind != Kind.REQUEST || this == TRANSFER) && this != STOP && this != FAIL_BACKUP;
    }

    /** The name of this action in scenario files. */
    String word() {
        return word;
    }

    static ActionType of(String word) {
        for (ActionType type : values()) {
            if (type.word().equals(word)) {
                return type;
            }
        }
        throw new IllegalArgumentException("unknown action " + word);
    }
}

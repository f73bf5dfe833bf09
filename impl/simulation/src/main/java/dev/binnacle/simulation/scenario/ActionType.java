package dev.binnacle.simulation.scenario;

import java.util.List;

/**
 * The actions on a cluster, with their names and arguments in a {@link SimulationScenario}'s file. An action that is
 * not possible at its time (such as a crash of a member that is down) does nothing, so that any subset of a scenario is
 * also valid.
 *
 * <p>{@code member} is the member that the action concerns; 0 is the current leader. {@code which} selects one of the
 * candidates, modulo their number.
 */
public enum ActionType {
    // faults
    CRASH("crash", "member", "down-ms"),
    /** A crash during a step, right before output number {@code outputs} is handled. */
    CRASH_DURING_STEP("trip", "member", "outputs", "down-ms"),
    /** A crash during a write, the one with number {@code writes} from now. */
    CRASH_DURING_WRITE("tear", "member", "writes", "down-ms"),
    /** The member gets SIGTERM. */
    STOP("stop", "member", "down-ms"),
    POWER_CUT("power-cut", "down-ms"),
    PAUSE("pause", "member", "ms"),
    CUT_LINK("cut", "from", "to"),
    RECONNECT("mend"),
    /** All links of the member are cut for a while. */
    ISOLATE("isolate", "member", "ms"),
    /** The member's connection to the other one breaks, although both could go on. */
    REPORT_UNREACHABLE("hang-up", "member", "other"),
    /** The member's clock jumps ahead. */
    JUMP_CLOCK("clock", "member", "ms"),
    /** No write to the member's disk returns for a while. */
    HANG_DISK("hang", "member", "ms"),
    /** The member's disk is full for a while. */
    FILL_DISK("fill", "member", "ms"),
    /** The force with number {@code forces} from now fails and treats the lost data as written. */
    FAIL_FORCE("fail-force", "member", "forces"),
    /** Flips a bit of confirmed data in the log. This and the next two actions affect only a minority at a time. */
    FLIP_BIT("flip", "member", "bit"),
    DAMAGE_DATABASE("damage", "member"),
    /** {@code what}: 0 for the data dir, 1 for its log, 2 for its database, 3 for its record; 4 damages the record. */
    WIPE("wipe", "member", "what", "down-ms"),
    /**
     * The machine boots without a volume, which returns later with its old content. {@code what}: 0 for the data dir, 1
     * for its log, 2 for the logs of all machines.
     */
    UNMOUNT("unmount", "member", "what", "ms"),
    /** The member starts again, and for a while some of its calls to the file system fail. */
    FAIL_CALLS("fail-calls", "member", "ms"),
    /** The member cannot reach the target of the backup for a while; some of its writes arrive all the same. */
    FAIL_BACKUP("fail-backup", "member", "ms"),

    // operators
    ADD_LEARNER("add-learner", "member"),
    ADD_VOTER("add-voter", "member"),
    PROMOTE("promote", "member", "which"),
    REMOVE_VOTER("remove-voter", "member", "which"),
    REMOVE_LEARNER("remove-learner", "member", "which"),
    TRANSFER("transfer", "member", "which"),
    /** Saves a backup. {@code keep} has no effect. */
    SNAPSHOT("snapshot", "member", "keep"),
    /**
     * The members have a continuous backup from their start on, whenever this action comes.
     * {@code limits}: 0 for the usual ones, 1 for a short retention, 2 for a tiny journal.
     */
    BACK_UP("back-up", "limits"),
    /** A request that changes no key, such as a hash, a defragmentation or the list of members. */
    MAINTAIN("maintain", "member", "which"),
    /** Turns authentication on, or changes users and permissions. */
    ADMINISTER_USERS("users", "member", "which"),
    // client requests; keys are numbered; a lease is identified by its age: 1 is the newest, 0 is none
    PUT("put", "member", "key", "lease"),
    DELETE("delete", "member", "key", "wide"),
    CONDITIONAL_TXN("swap", "member", "key", "other", "lease"),
    /** A transaction whose compares and steps the number decides. */
    ANY_TXN("txn", "member", "shape"),
    /** {@code wide}: 0 for one key, 1 for all from it on, 2 for a page of them, 3 for all of them as a stream. */
    RANGE("range", "member", "key", "wide"),
    /** A serializable read at {@code back} revisions before the current one. */
    SERIALIZABLE_READ("peek", "member", "key", "back"),
    GRANT_LEASE("grant", "member", "ttl-s"),
    REVOKE_LEASE("revoke", "member", "lease"),
    KEEP_ALIVE("keep-alive", "member", "lease"),
    TIME_TO_LIVE("ttl", "member", "lease"),
    LOCK("lock", "member", "hold-ms"),
    CAMPAIGN("campaign", "member", "hold-ms"),
    /** A read or write of a user with few permissions. */
    ACCESS_AS_USER("access", "member", "which"),
    COMPACT("compact", "member", "back"),
    WATCH("watch", "member", "key", "back");

    private final String word;

    @SuppressWarnings("ImmutableEnumChecker") // an immutable list
    private final List<String> argumentNames;

    ActionType(String word, String... argumentNames) {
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
        return !isFault() && compareTo(TRANSFER) < 0;
    }

    public boolean isFault() {
        return compareTo(ADD_LEARNER) < 0;
    }

    /** Whether requests to other members may fail for a while. They may not when a member stops in order. */
    public boolean disturbsClients() {
        return compareTo(TRANSFER) <= 0 && this != STOP && this != FAIL_BACKUP;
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

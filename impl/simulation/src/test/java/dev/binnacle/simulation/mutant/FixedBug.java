package dev.binnacle.simulation.mutant;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Locale;

/** The changes that bring a fixed bug back. Each constant has the name of its scenario in {@code regressions}. */
enum FixedBug {
    CANDIDATES_THAT_CANNOT_WIN(new SourceChange(
            "raft/core/RaftNode",
            "if (nextLeaderId != HardState.NONE) {\n            electionTimer",
            "if (true) { electionTimer")),

    LEADER_CRASH_AFTER_COMMIT(new SourceChange(
            "simulation/invariant/InvariantChecker",
            "isKnown = true;\n        while (isKnown && chosen.size() < commitIndex) {\n            RaftStatus status = leader",
            "isKnown = false; while (isKnown) { RaftStatus status = leader")),

    LATE_VOTE_REJECTION(new SourceChange("raft/core/RaftCore", " || message instanceof Message.VoteReply) {", ") {")),
    EMPTIED_MEMBER(CodeMutant.EMPTIED_MEMBER_VOTES.change()),
    MEMBER_WITHOUT_ITS_LOG(CodeMutant.MISSING_LOG_IGNORED.change()),
    HANGING_LEADER(CodeMutant.HANGING_LEADER_KEEPS_LEADING.change()),
    WATCH_AFTER_LEADER_CRASH(CodeMutant.WATCH_REFUSED_DURING_ELECTION.change()),
    LEADER_STOPS_IN_ORDER(CodeMutant.FORWARDED_PROPOSALS_DROPPED.change()),
    ALL_DISKS_HANG(CodeMutant.LEASES_EXPIRE_WHILE_ALL_DISKS_HANG.change()),
    HEALING_MEMBER_LOSES_ITS_RECORD(
            new SourceChange("datadir/StorageOpener", "log.hardState().term() > state.hardState().term()", "false")),
    DATABASE_TAKEN_FOR_RESTORED(
            new SourceChange(
                    "datadir/StorageOpener", "forcesNewCluster() || RestoredHistory.hasContents(backend)", "true"),
            new SourceChange("datadir/StorageOpener", "&& (RestoredHistory.hasContents(backend)", "&& (true")),
    LAST_VOTER_FORGETS_REMOVAL(
            new SourceChange("node/log/WalAgent", "hardState.commitIndex() >= changeIndex", "false")),
    JOINER_UNAWARE_OF_THE_LEADER(new SourceChange("node/healing/HealingLeader", "if (isAdmitted && ", "if (false && ")),
    LAST_VOTER_MISSES_REMOVAL(new SourceChange("node/membership/MembershipMonitor", ".count() == 1", ".count() < 0")),
    TWO_FOLLOWERS_NEED_SNAPSHOTS(
            new SourceChange(
                    "node/snapshot/LogRetention",
                    "new ConcurrentHashMap<>()",
                    "new ConcurrentHashMap<>() { public RetainedEntries put(Long id, RetainedEntries last) { return super.put(0L, last); } }")),
    REPLACED_WHILE_CONNECTED(
            new SourceChange("node/healing/PeerAdmission", "generation > record.generation() && ", "false && ")),
    LEADER_NEVER_MET_THE_MEMBER(new SourceChange("node/healing/HealingLeader", "isKnownToOther || ", "")),
    EXPORT_AFTER_SHRINKING(
            new SourceChange("datadir/disk/StoppedMember", "|| isOnlyVoter())", "|| wasOnlyVoter)"),
            new SourceChange(
                    "datadir/disk/StoppedMember",
                    "RecoveredLog log = storage.recovered();",
                    "RecoveredLog log = storage.recovered(); boolean wasOnlyVoter = isOnlyVoter();")),
    STREAM_FROM_COMPACTED_VIEW(new SourceChange("etcd/kv/RangeStreamHandler", "isViewCompacted && ", "false && ")),
    TWO_MEMBERS_WITHOUT_RECORD(
            new SourceChange("simulation/machine/Machine", "&& !receiver.dataDir.hasLostRecord()", "")),
    LOG_WITHOUT_ADDRESSES(new SourceChange("datadir/StorageOpener", "config.cluster().otherUrls()", "List.of()")),
    RESTORE_WHILE_EMPTIED_MEMBERS_WAIT(
            new SourceChange("node/healing/PeerAdmission", "(record.history() != 0 && ", "(false && "),
            new SourceChange("node/healing/ReplacementRequest", "notKnowing.contains(url) && !knowing", "!knowing")),
    SNAPSHOT_DURING_COMPACTION(
            new SourceChange("node/compaction/RevisionCompactor", "scheduleSlice(Duration.ZERO); // the leader", "//")),
    LEADER_STOPS_TO_HEAL(new SourceChange("simulation/machine/Machine", "dataDir.server().reportLeaderLoss();", "")),
    LEARNER_KNOWS_OF_REMOVAL_FIRST(
            new SourceChange("node/peer/PeerRequestHandler", "return voters.size() == 1 && ", "return false && "));

    @SuppressWarnings("ImmutableEnumChecker") // an immutable list
    private final List<SourceChange> changes;

    FixedBug(SourceChange... changes) {
        this.changes = List.of(changes);
    }

    List<SourceChange> changes() {
        return changes;
    }

    String fileName() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-') + ".scenario";
    }

    String scenario() throws IOException {
        try (InputStream in = FixedBug.class.getResourceAsStream("/regressions/" + fileName())) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }
}

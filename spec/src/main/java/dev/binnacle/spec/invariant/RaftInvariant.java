package dev.binnacle.spec.invariant;

import dev.binnacle.raft.Entry;
import dev.binnacle.raft.EntryKind;
import dev.binnacle.raft.HardState;
import dev.binnacle.raft.Message;
import dev.binnacle.raft.RaftStatus;
import dev.binnacle.raft.RoleName;
import dev.binnacle.spec.logic.ProofModel;
import dev.binnacle.spec.replay.InvariantMonitor;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Checks the invariant of Raft's proof ({@code raft.proof} in module {@code spec}) on the members of a cluster. It
 * keeps their state as the facts of the proof's model, and tests the formulas about the changed facts after each event.
 */
final class RaftInvariant {
    /** The relations that this class keeps up to date. */
    private static final Set<String> RELATIONS = Set.of(
            "term",
            "vote",
            "log",
            "lastIndex",
            "candidate",
            "leader",
            "commit",
            "diskTerm",
            "diskVote",
            "diskLog",
            "diskLastIndex",
            "voteReply",
            "ack",
            "leftTerm",
            "hadLeader",
            "elected",
            "leaderLog",
            "leaderLastIndex",
            "chosen",
            "missing");

    private static final InvariantMonitor.Rules RULES = InvariantMonitor.Rules.of(ProofModel.load("raft"), RELATIONS);

    private static final int NONE = -1;
    private static final int FIRST_ENTRY = 0;

    private record EntryId(long index, long term) {}

    /** A log as numbers of entries; index 0 has the entry that precedes every log. */
    private static final class Log {
        private final String relation;
        private final String lastRelation;
        private final List<Integer> entries = new ArrayList<>(List.of(FIRST_ENTRY));

        private Log(String relation, String lastRelation) {
            this.relation = relation;
            this.lastRelation = lastRelation;
        }

        private int lastIndex() {
            return entries.size() - 1;
        }
    }

    /** The state of a member that the facts were derived from. */
    private static final class MemberFacts {
        private final int id;
        private final Log log = new Log("log", "lastIndex");
        private final Log diskLog = new Log("diskLog", "diskLastIndex");
        private HardState memory = HardState.INITIAL;
        private HardState disk = HardState.INITIAL;
        private RoleName role = RoleName.FOLLOWER;
        private int commitBasis = FIRST_ENTRY; // index of the chosen entry that justifies the commit index

        private MemberFacts(int id) {
            this.id = id;
        }
    }

    private final InvariantMonitor monitor = new InvariantMonitor(RULES);
    private final Map<Long, MemberFacts> members = new HashMap<>();
    private final Map<EntryId, Integer> entries = new HashMap<>();
    private final List<Integer> entryTerms = new ArrayList<>(List.of(0));
    private final List<Integer> configOf = new ArrayList<>(List.of(0));
    private final Map<Integer, Log> leaderLogs = new TreeMap<>();
    private final TreeMap<Integer, Integer> chosen = new TreeMap<>(Map.of(0, FIRST_ENTRY));

    private final Map<Long, Integer> serverNumbers = new HashMap<>();
    private int foundingIndex;
    private int foundingTerm;

    RaftInvariant() {
        monitor.add("chosen", 0, FIRST_ENTRY);
        monitor.add("leaderLog", 0, 0, FIRST_ENTRY);
        monitor.add("leaderLastIndex", 0, 0);
    }

    /** The names of the formulas that it checks. */
    static Set<String> names() {
        return RULES.names();
    }

    private MemberFacts member(MemberView view) {
        return members.computeIfAbsent(view.id(), id -> {
            MemberFacts member = new MemberFacts(serverOf(id));
            monitor.add("term", member.id, 0);
            monitor.add("diskTerm", member.id, 0);
            monitor.add("ack", 0, member.id, 0);
            monitor.add("commit", member.id, 0, 0, FIRST_ENTRY);
            for (Log log : List.of(member.log, member.diskLog)) {
                monitor.add(log.relation, member.id, 0, FIRST_ENTRY);
                monitor.add(log.lastRelation, member.id, 0);
            }
            return member;
        });
    }

    /**
     * The model starts with one entry of term 0 that has the first configuration. It stands for the founding entries.
     */
    void onFounded(int entryCount) {
        foundingIndex = entryCount;
        foundingTerm = 1;
    }

    private int indexOf(long index) {
        return (int) Math.max(0, index - foundingIndex);
    }

    private int termOf(long term) {
        return (int) Math.max(0, term - foundingTerm);
    }

    private int serverOf(long id) {
        return serverNumbers.computeIfAbsent(id, unknown -> serverNumbers.size() + 1);
    }

    private HardState inModel(HardState state) {
        return new HardState(termOf(state.term()), state.votedFor(), indexOf(state.commitIndex()));
    }

    // ---- events

    /** After a step, and after a start. */
    Optional<InvariantMonitor.Violation> check(MemberView view, RaftStatus status) {
        MemberFacts member = member(view);
        updateDisk(member, view.durableLog());
        updateLog(member, view.referenceLog());
        updateMemory(member, status);
        return monitor.violation();
    }

    /** A member that is down has no role. */
    void onDown(MemberView view) {
        MemberFacts member = member(view);
        updateDisk(member, view.durableLog());
        changeRole(member, member.memory.term(), RoleName.FOLLOWER);
    }

    /** A leader that crashes during a step may already have sent new entries and a new commit index. */
    void onSend(MemberView view, Message message) {
        MemberFacts member = member(view);
        int term = termOf(message.term());
        switch (message) {
            case Message.VoteReply reply
            when reply.isGranted() && !reply.isPreVote() ->
                monitor.add("voteReply", term, member.id, serverOf(reply.to()));
            case Message.AppendReply reply when reply.isAccepted() -> acknowledge(member, term, reply.index());
            case Message.SnapshotReply reply
            when reply.isRestored() -> acknowledge(member, term, reply.snapshotIndex());
            case Message.AppendRequest request -> {
                Log log = leaderLog(member, term);
                for (Entry entry : request.entries()) {
                    if (indexOf(entry.index()) > log.lastIndex()) {
                        appendToLeaderLog(term, log, numberOf(entry, log.entries.get(log.lastIndex())));
                    }
                }
                choose(term, log, indexOf(request.commitIndex()));
            }
            case Message.VoteRequest _,
                    Message.VoteReply _,
                    Message.AppendReply _,
                    Message.SnapshotChunk _,
                    Message.SnapshotReply _,
                    Message.AckedIndexNotice _,
                    Message.TimeoutNow _,
                    Message.ForwardedProposals _,
                    Message.ForwardedChange _,
                    Message.ReadIndexRequest _,
                    Message.ReadIndexReply _ -> {}
        }
    }

    private void acknowledge(MemberFacts member, int term, long index) {
        for (int i = indexOf(index); i >= 0 && !monitor.holds("ack", term, member.id, i); i--) {
            monitor.add("ack", term, member.id, i);
        }
    }

    // ---- disk and logs

    private void updateDisk(MemberFacts member, LogContents contents) {
        HardState now = inModel(contents.hardState());
        HardState before = member.disk;
        if (now.term() != before.term() || now.votedFor() != before.votedFor()) {
            replace("diskTerm", member.id, (int) before.term(), (int) now.term());
            replace("diskVote", member.id, vote(before), vote(now));
            if (now.votedFor() != HardState.NONE) {
                monitor.add("voteReply", (int) now.term(), member.id, vote(now));
            }
            for (int left = (int) before.term(); left < now.term(); left++) {
                monitor.add("leftTerm", member.id, left);
            }
            member.disk = now;
        }
        update(
                member,
                member.diskLog,
                indexOf(contents.base().index()),
                indexOf(contents.lastIndex()),
                index -> contents.entries()
                        .get(index + foundingIndex - (int) contents.base().index() - 1));
    }

    private void updateLog(MemberFacts member, ReferenceLog log) {
        update(
                member,
                member.log,
                indexOf(log.baseIndex()),
                indexOf(log.lastIndex()),
                index -> log.entryAt(index + foundingIndex));
    }

    private interface EntryReader {
        Entry entryAt(int index);
    }

    /** Finds the changed entries from the end. Those up to {@code baseIndex} are in a snapshot, and committed. */
    private void update(MemberFacts member, Log log, int baseIndex, int lastIndex, EntryReader reader) {
        int last = log.lastIndex();
        int kept = Math.min(last, lastIndex);
        while (kept > baseIndex && !isSame(reader.entryAt(kept), kept, log.entries.get(kept))) {
            kept--;
        }
        if (kept < baseIndex || (kept == baseIndex && log.entries.get(kept) != committedAt(kept))) {
            kept = 0; // a restored snapshot; an entry may be the same
        }
        if (kept == last && last == lastIndex) {
            return;
        }
        for (int index = last; index > kept; index--) {
            monitor.remove(log.relation, member.id, index, log.entries.remove(/* index */ index));
        }
        for (int index = kept + 1; index <= lastIndex; index++) {
            int entry = index <= baseIndex
                    ? committedAt(index)
                    : numberOf(reader.entryAt(index), log.entries.get(index - 1));
            log.entries.add(entry);
            monitor.add(log.relation, member.id, index, entry);
        }
        replace(log.lastRelation, member.id, last, lastIndex);
    }

    private boolean isSame(Entry entry, int index, int number) {
        return entryTerms.get(number) == termOf(entry.term()) && indexOf(entry.index()) == index;
    }

    /** The entry in the log of the leader that committed it, or a later one. */
    private int committedAt(int index) {
        Map.Entry<Integer, Integer> basis = chosen.ceilingEntry(index);
        Log log = basis == null ? null : leaderLogs.get(entryTerms.get(basis.getValue()));
        return log == null ? FIRST_ENTRY : log.entries.get(index);
    }

    private int numberOf(Entry entry, int previous) {
        return entries.computeIfAbsent(new EntryId(entry.index(), entry.term()), id -> {
            int config = configOf.get(previous) + (entry.kind() == EntryKind.CONFIGURATION ? 1 : 0);
            entryTerms.add(termOf(entry.term()));
            configOf.add(config);
            return monitor.addEntry(termOf(entry.term()), config);
        });
    }

    // ---- memory

    private void updateMemory(MemberFacts member, RaftStatus status) {
        HardState now = inModel(status.hardState());
        HardState before = member.memory;
        if (now.term() != before.term() || status.role() != member.role) {
            changeRole(member, now.term(), status.role());
        }
        if (now.term() != before.term()) {
            replace("term", member.id, (int) before.term(), (int) now.term());
        }
        replace("vote", member.id, vote(before), vote(now));
        int commit = (int) now.commitIndex();
        if (status.role() == RoleName.LEADER) {
            Log log = leaderLog(member, (int) now.term());
            for (int index = log.lastIndex() + 1; index <= member.log.lastIndex(); index++) {
                appendToLeaderLog((int) now.term(), log, member.log.entries.get(index));
            }
            choose((int) now.term(), log, commit);
        }
        if (commit != before.commitIndex()) {
            Map.Entry<Integer, Integer> basis = chosen.ceilingEntry(commit);
            monitor.remove(
                    "commit", member.id, (int) before.commitIndex(), member.commitBasis, entryAt(member.commitBasis));
            member.commitBasis = basis == null ? commit : basis.getKey();
            monitor.add("commit", member.id, commit, member.commitBasis, entryAt(member.commitBasis));
        }
        member.memory = now;
    }

    private int entryAt(int chosenIndex) {
        return chosen.getOrDefault(chosenIndex, NONE);
    }

    private void changeRole(MemberFacts member, long term, RoleName role) {
        int before = (int) member.memory.term();
        monitor.remove("leader", member.id, before);
        monitor.remove("candidate", member.id, before);
        if (role == RoleName.LEADER) {
            monitor.add("leader", member.id, (int) term);
        } else if (role == RoleName.CANDIDATE) {
            monitor.add("candidate", member.id, (int) term);
        }
        member.role = role;
    }

    private void replace(String relation, int member, int before, int now) {
        if (before != now) {
            monitor.remove(relation, member, before);
            if (now != NONE) {
                monitor.add(relation, member, now);
            }
        }
    }

    private int vote(HardState state) {
        return state.votedFor() == HardState.NONE ? NONE : serverOf(state.votedFor());
    }

    // ---- leaders and commitment

    /** The log of the leader of a term. The first call records the election. */
    private Log leaderLog(MemberFacts leader, int term) {
        monitor.add("elected", term, leader.id);
        Log known = leaderLogs.get(term);
        if (known != null) {
            return known;
        }
        Log log = new Log("leaderLog", "leaderLastIndex");
        monitor.add("hadLeader", term);
        monitor.add("leaderLog", term, 0, FIRST_ENTRY);
        monitor.add("leaderLastIndex", term, 0);
        for (int index = 1; index <= leader.log.lastIndex(); index++) {
            if (entryTerms.get(leader.log.entries.get(index)) < term) {
                appendToLeaderLog(term, log, leader.log.entries.get(index));
            }
        }
        leaderLogs.forEach((earlierTerm, earlier) -> {
            for (int index = earlier.lastIndex(); index > 0 && earlierTerm < term; index--) {
                int entry = earlier.entries.get(index);
                boolean isMissing = index > log.lastIndex() || log.entries.get(index) != entry;
                if (isMissing && entryTerms.get(entry).equals(earlierTerm)) {
                    monitor.add("missing", index, entry);
                }
            }
        });
        leaderLogs.put(term, log);
        return log;
    }

    private void appendToLeaderLog(int term, Log log, int entry) {
        int index = log.lastIndex() + 1;
        log.entries.add(entry);
        monitor.add("leaderLog", term, index, entry);
        replace("leaderLastIndex", term, index - 1, index);
        boolean isSuperseded = leaderLogs.keySet().stream().anyMatch(later -> later > term);
        if (isSuperseded && entryTerms.get(entry) == term) {
            monitor.add("missing", index, entry);
        }
    }

    /**
     * A leader commits entries of its own term; earlier entries are committed with them. It may do so after the leader
     * of a later term has committed more.
     */
    private void choose(int term, Log log, int commitIndex) {
        if (!chosen.containsKey(commitIndex) && commitIndex <= log.lastIndex()) {
            int entry = log.entries.get(commitIndex);
            if (entryTerms.get(entry) == term) {
                chosen.put(commitIndex, entry);
                monitor.add("chosen", commitIndex, entry);
            }
        }
    }
}

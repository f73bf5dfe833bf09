package dev.binnacle.spec.invariant;

import dev.binnacle.raft.Entry;
import dev.binnacle.raft.EntryKind;
import dev.binnacle.raft.HardState;
import dev.binnacle.raft.Input;
import dev.binnacle.raft.Membership;
import dev.binnacle.raft.Message;
import dev.binnacle.raft.Output;
import dev.binnacle.raft.RaftStatus;
import dev.binnacle.raft.RoleName;
import dev.binnacle.raft.SnapshotMeta;
import dev.binnacle.spec.logic.Formula;
import dev.binnacle.spec.logic.ProofModel;
import dev.binnacle.spec.logic.QuorumSize;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Checks the invariants of the specification after every event, under the names that they have there. Each check covers
 * what the event changed, so that all checks of a run together cover the whole state after every event.
 *
 * <p>An entry is <em>chosen</em> when the first member counts it as committed. The checks do not use the core's own
 * view of other members: logs are taken from its Persist requests, durability from the disk.
 */
public final class InvariantChecker {
    private record EntryId(long index, long term) {}

    private record KnownEntry(Entry entry, long previousTerm) {}

    private record VoterTerm(long voterId, long term) {}

    private static final ProofModel RAFT = ProofModel.load("raft");

    /** The kinds of quorums with which the model commits. */
    private static final List<QuorumSize> COMMIT_QUORUMS = RAFT.vocabulary()
            .quorumsIn(new Formula.And(
                    Objects.requireNonNull(RAFT.actions().get("AdvanceCommit")).guards()));

    private final LongFunction<? extends @Nullable MemberView> members;

    private final Map<Long, Long> leaderByTerm = new HashMap<>();
    private final Map<EntryId, KnownEntry> knownEntries = new HashMap<>();
    private final Map<VoterTerm, Long> votes = new HashMap<>();
    private final List<Entry> chosen = new ArrayList<>();
    private final TreeMap<Long, Long> chosenCountByTerm = new TreeMap<>();
    private final TreeMap<Long, Long> committedThroughByTerm = new TreeMap<>(); // by leaders; the values increase
    private final Map<Long, Long> digestByIndex = new HashMap<>();
    private final Map<String, String> stateByPosition = new HashMap<>();

    private final Map<Long, Membership> membershipByIndex = new HashMap<>();
    private final Map<Long, Long> chosenCountAtRead = new HashMap<>();

    private final CheckedInvariants checked;
    private final RaftInvariant raftInvariant = new RaftInvariant();
    private final Map<Long, Long> electedMsByTerm = new HashMap<>();
    private long skippedCount; // entries of an aged cluster before the first one in chosen
    private long servedReadCount;
    private long hash = 0xCBF29CE484222325L;
    private long eventCount;
    private long nowMs;
    private Membership membershipBefore = Membership.EMPTY; // at the start of the current step

    public InvariantChecker(LongFunction<? extends @Nullable MemberView> members, CheckedInvariants checked) {
        this.members = members;
        this.checked = checked;
    }

    // ---- statistics ----

    public long chosenCount() {
        return chosen.size();
    }

    private long chosenIndex() {
        return skippedCount + chosen.size();
    }

    private Entry chosenAt(long index) {
        return chosen.get((int) (index - skippedCount - 1));
    }

    /** When the leader of this term was elected. */
    public long electedMs(long term) {
        return electedMsByTerm.getOrDefault(term, 0L);
    }

    public int electionCount() {
        return leaderByTerm.size();
    }

    public long servedReadCount() {
        return servedReadCount;
    }

    public long eventCount() {
        return eventCount;
    }

    /** Differs between runs in which any event, its time or its visible effect differs. */
    public long hash() {
        return hash;
    }

    /** The state that influences later checks. An exploration includes it in the state of the cluster. */
    public Object state() {
        return List.of(leaderByTerm, chosen, votes, chosenCountByTerm, committedThroughByTerm, chosenCountAtRead);
    }

    public void setTime(long timeMs) {
        nowMs = timeMs;
    }

    // ---- reads ----

    public void onReadRequested(long readId) {
        chosenCountAtRead.put(readId, chosenIndex());
    }

    /** ReadsLinearizable: a read sees at least all entries that were chosen when it was requested. */
    public void onServeRead(MemberView member, Output.ServeRead serve) {
        Long chosenThen = chosenCountAtRead.remove(serve.readId());
        if (chosenThen == null) {
            return; // already served, or requested before a crash of the member
        }
        servedReadCount++;

        if (serve.index() < chosenThen) {
            reportViolation(
                    "ReadsLinearizable",
                    nameOf(member) + " answers a read at index " + serve.index() + ", although entry " + chosenThen
                            + " was committed before the read began");
        }
    }

    public void onReadFailed(long readId) {
        chosenCountAtRead.remove(readId);
    }

    // ---- logs ----

    /** The entries with which every founding member starts count as committed in term 1, which has no leader. */
    public void onFounded(List<Entry> entries) {
        chosen.addAll(entries);
        chosenCountByTerm.put(1L, chosenIndex());
        onCommitted(1, chosenIndex());
        raftInvariant.onFounded(entries.size());
    }

    /** The founders of an aged cluster start with a snapshot. The invariant of the proof cannot be checked then. */
    public void onFounded(SnapshotMeta snapshot) {
        skippedCount = snapshot.index() - 1;
        chosen.add(new Entry(snapshot.index(), snapshot.term(), EntryKind.NOOP, new byte[0]));
        chosenCountByTerm.put(snapshot.term(), snapshot.index());
        onCommitted(snapshot.term(), snapshot.index());
    }

    public void onStart(MemberView member) {
        checkConjuncts(member);
        checkCommitted(
                member,
                member.status().positions().commitIndex(),
                member.status().hardState());
        addToHash(member.id(), 1);
        checkProof(member, member.status());
    }

    public void onCrash(MemberView member) {
        if (checked.includesProof()) {
            raftInvariant.onDown(member);
        }
        addToHash(member.id(), 2);
        for (long index = member.durableLog().base().index() + 1;
                index <= member.durableLog().lastIndex();
                index++) {
            addToHash(member.id(), index);
        }
    }

    /**
     * LogMatching: index and term identify an entry and its predecessor. By induction, two logs with a common entry are
     * equal up to it. DurableQuorum, second part: a chosen entry is never overwritten.
     */
    public void onPersist(MemberView member, Output.Persist persist) {
        for (Entry entry : persist.entries()) {
            long previousTerm = member.referenceLog().termAt(entry.index() - 1);
            if (previousTerm == ReferenceLog.UNKNOWN_TERM) {
                reportViolation("LogMatching", nameOf(member) + " has a gap before " + textOf(entry));
            }
            KnownEntry current = new KnownEntry(entry, previousTerm);
            KnownEntry known = knownEntries.putIfAbsent(new EntryId(entry.index(), entry.term()), current);
            if (known != null && !isSame(known, current)) {
                reportViolation(
                        "LogMatching",
                        nameOf(member) + " has " + textOf(entry)
                                + (previousTerm == known.previousTerm()
                                        ? " with another content than another log"
                                        : " after an entry of term " + previousTerm
                                                + ", but another log has it after one of term "
                                                + known.previousTerm()));
            }
            if (entry.index() <= chosenIndex()
                    && chosenAt(entry.index()).term() != entry.term()
                    && member.durableLog()
                            .holds(entry.index(), chosenAt(entry.index()).term())) {
                reportViolation("DurableQuorum", nameOf(member) + " overwrites a committed entry by " + textOf(entry));
            }
        }
    }

    private static boolean isSame(KnownEntry one, KnownEntry other) {
        return one.previousTerm() == other.previousTerm()
                && one.entry().kind() == other.entry().kind()
                && Arrays.equals(one.entry().payload(), other.entry().payload());
    }

    /** Called before each step, to record the voters with which the member may commit. */
    public void beforeStep(MemberView member) {
        membershipBefore = member.status().membership();
    }

    /** Called after each step, to check newly committed entries. */
    public void afterStep(MemberView member, Input input) {
        RaftStatus status = member.status();
        long commitIndex = status.positions().commitIndex();
        boolean isKnown = true;
        while (isKnown && chosenIndex() < commitIndex) {
            isKnown = tryChoose(member, status);
        }
        if (isKnown && commitIndex > member.referenceLog().baseIndex()) {
            long chosenTerm = chosenAt(commitIndex).term();
            if (member.referenceLog().termAt(commitIndex) != chosenTerm) {
                reportViolation(
                        "StateMachineSafety",
                        nameOf(member) + " commits entry " + commitIndex + " of term "
                                + member.referenceLog().termAt(commitIndex)
                                + ", but the entry that was committed there has term " + chosenTerm);
            }
        }
        if (status.role() == RoleName.LEADER) {
            onCommitted(status.hardState().term(), commitIndex);
        }
        checkCommitted(member, commitIndex, status.hardState());
        checkConjuncts(member);
        checkProof(member, status);
        eventCount++;
        addToHash(nowMs, member.id());
        addToHash(input.getClass().getSimpleName().hashCode(), status.role().ordinal());
        addToHash(status.hardState().term(), status.hardState().votedFor());
        addToHash(status.positions().lastIndex(), commitIndex);
    }

    /** The proof shows that these hold in every state, so a violation means that core and proof differ. */
    private void checkConjuncts(MemberView member) {
        MemberConjuncts.violatedBy(member)
                .ifPresent(name -> reportViolation(
                        name,
                        nameOf(member) + " has term "
                                + member.status().hardState().term() + ", commit index "
                                + member.status().positions().commitIndex() + " and last index "
                                + member.status().positions().lastIndex() + ", and has applied entry "
                                + member.status().positions().appliedIndex() + "; its disk has "
                                + member.durableLog()));
    }

    /**
     * NoCommitFromLaterTerm: what a member takes for committed was committed in its own term or an earlier one, in
     * memory and on disk. Otherwise the leader of a term in between could replace it after a crash.
     */
    private void checkCommitted(MemberView member, long index, HardState hardState) {
        Map.Entry<Long, Long> known = committedThroughByTerm.floorEntry(hardState.term());
        long knownIndex = known == null ? 0 : known.getValue();
        if (index > knownIndex) {
            reportViolation(
                    "NoCommitFromLaterTerm",
                    nameOf(member) + " takes entry " + index
                            + " for committed while the term in its memory or on its disk is " + hardState.term()
                            + ", but the leaders up to that term have committed only up to index " + knownIndex);
        }
    }

    /** The leader of {@code term} has committed the entries up to {@code index}. */
    private void onCommitted(long term, long index) {
        Map.Entry<Long, Long> known = committedThroughByTerm.floorEntry(term);
        if (known == null || known.getValue() < index) {
            committedThroughByTerm.put(term, index);
            committedThroughByTerm.tailMap(term, false).values().removeIf(later -> later <= index);
        }
    }

    private void checkProof(MemberView member, RaftStatus status) {
        if (checked.includesProof()) {
            raftInvariant.check(member, status).ifPresent(violation -> {
                throw new InvariantViolation(violation.conjunct(), nameOf(member) + ": " + violation.description());
            });
        }
    }

    /** DurableQuorum: a chosen entry is durable on a quorum of the voters that chose it. */
    private boolean tryChoose(MemberView member, RaftStatus status) {
        long index = chosenIndex() + 1L;
        if (index <= member.referenceLog().baseIndex()
                || index > member.referenceLog().lastIndex()) {
            reportViolation("StateMachineSafety", nameOf(member) + " commits entry " + index + ", which its log lacks");
            return false;
        }
        Entry entry = member.referenceLog().entryAt(index);
        if (!isOnQuorum(entry, membershipBefore) && !isOnQuorum(entry, status.membership())) {
            reportViolation(
                    "DurableQuorum",
                    nameOf(member) + " commits " + textOf(entry) + ", which no quorum of the voters "
                            + membershipBefore.voters().stream()
                                    .map(id -> "m" + id)
                                    .collect(Collectors.joining(" ")) + " has on disk");
        }
        chosen.add(entry);
        chosenCountByTerm.put(status.hardState().term(), index);
        return true;
    }

    /** A leader that crashes during a step may already have sent a commit index of that step. */
    private void onCommitIndexSent(MemberView leader, Message.AppendRequest request) {
        long commitIndex = request.commitIndex();
        onCommitted(request.term(), commitIndex);
        boolean isKnown = true;
        while (isKnown && chosenIndex() < commitIndex) {
            RaftStatus status = leader.status();
            isKnown = tryChoose(leader, status);
        }
    }

    private boolean isOnQuorum(Entry entry, Membership membership) {
        int holderCount = 0;
        for (long voter : membership.voters()) {
            MemberView member = members.apply(voter);
            holderCount += member != null && member.durableLog().holds(entry.index(), entry.term()) ? 1 : 0;
        }
        for (QuorumSize quorum : COMMIT_QUORUMS) {
            if (quorum.admits(holderCount, membership.voters().size())) {
                return true;
            }
        }
        return false;
    }

    // ---- votes and acknowledgements ----

    /** A vote or acknowledgement is durable before it is sent. A member votes once in a term, also across crashes. */
    public void onSend(MemberView member, Message message) {
        if (checked.includesProof()) {
            raftInvariant.onSend(member, message);
        }
        if (message instanceof Message.AppendRequest request) {
            onCommitIndexSent(member, request);
        }
        HardState durable = member.durableLog().hardState();
        if (message instanceof Message.VoteReply reply && reply.isGranted() && !reply.isPreVote()) {
            if (durable.term() != reply.term() || durable.votedFor() != reply.to()) {
                reportViolation(
                        "PromisesAreDurable",
                        nameOf(member) + " sends its vote of term " + reply.term() + " to m" + reply.to()
                                + " before its disk has that vote");
            }
            Long earlier = votes.putIfAbsent(new VoterTerm(member.id(), reply.term()), reply.to());
            if (earlier != null && earlier != reply.to()) {
                reportViolation(
                        "ElectionSafety",
                        nameOf(member) + " votes for m" + earlier + " and for m" + reply.to() + " in term "
                                + reply.term());
            }
        } else if (message instanceof Message.AppendReply reply && reply.isAccepted()) {
            if (member.durableLog().lastIndex() < reply.index() || durable.term() < reply.term()) {
                reportViolation(
                        "PromisesAreDurable",
                        nameOf(member) + " acknowledges the entries up to " + reply.index() + " in term " + reply.term()
                                + ", but its disk has term " + durable.term() + " and the entries up to "
                                + member.durableLog().lastIndex());
            }
        }
    }

    // ---- elections ----

    /** ElectionSafety: one leader in a term. LeaderCompleteness: it has all entries chosen in earlier terms. */
    public void onTransition(MemberView member, Output.Transition transition) {
        addToHash(member.id(), transition.to().ordinal());
        if (transition.to() != RoleName.LEADER) {
            return;
        }
        electedMsByTerm.put(transition.term(), nowMs);
        Long other = leaderByTerm.putIfAbsent(transition.term(), member.id());
        if (other != null) {
            reportViolation(
                    "ElectionSafety",
                    "m" + other + " and " + nameOf(member) + " are both elected in term " + transition.term());
        }
        Map.Entry<Long, Long> earlier = chosenCountByTerm.lowerEntry(transition.term());
        if (earlier == null) {
            return;
        }
        long index = earlier.getValue();
        long chosenTerm = chosenAt(index).term();
        boolean isInSnapshot = index < member.referenceLog().baseIndex();
        if (!isInSnapshot && member.referenceLog().termAt(index) != chosenTerm) {
            reportViolation(
                    "LeaderCompleteness",
                    nameOf(member) + " leads term " + transition.term() + " without entry " + index + " of term "
                            + chosenTerm + ", which was committed in term " + earlier.getKey());
        }
    }

    // ---- state machines ----

    /** StateMachineSafety: all members apply the same entry at an index, with the same effect. */
    public void onApplied(MemberView member, Entry entry, long digest) {
        Entry known = entry.index() <= chosenIndex() ? chosenAt(entry.index()) : entry;
        if (known.term() != entry.term()) {
            reportViolation(
                    "StateMachineSafety",
                    nameOf(member) + " applies " + textOf(entry) + ", but " + textOf(known) + " was committed");
        }
        if (member.durableLog().lastIndex() < entry.index()) {
            reportViolation(
                    "PromisesAreDurable", nameOf(member) + " applies entry " + entry.index() + " that its disk lacks");
        }
        checkCommitted(member, entry.index(), member.durableLog().hardState());
        Long others = digestByIndex.putIfAbsent(entry.index(), digest);
        if (others != null && others != digest) {
            reportViolation(
                    "StateMachineSafety",
                    "entry " + entry.index() + " has another effect on " + nameOf(member) + " than on others");
        }
        addToHash(entry.index(), digest);
    }

    /** A snapshot has replaced the member's state machine, durably. */
    public void onRestored(MemberView member, StateSummary stateMachine) {
        checkCommitted(member, stateMachine.index(), member.durableLog().hardState());
        onState(member, stateMachine);
    }

    /** StateMachineSafety: members at the same index have the same state, also according to etcd's HashKV. */
    public void onState(MemberView member, StateSummary stateMachine) {
        String at = "index " + stateMachine.index();

        checkSameState(member, at, stateMachine.state());
        checkSameState(
                member,
                at + " without revisions up to " + stateMachine.compactRevision(),
                "hash " + stateMachine.hash());
    }

    private void checkSameState(MemberView member, String at, String state) {
        String others = stateByPosition.putIfAbsent(at, state);
        if (others != null && !others.equals(state)) {
            reportViolation(
                    "StateMachineSafety", "at " + at + " " + nameOf(member) + " has " + state + ", others " + others);
        }
        addToHash(member.id(), state.hashCode());
    }

    /** All members have the same membership at every index. */
    public void onMembershipChanged(MemberView member, Output.MembershipChanged changed) {
        Membership known = membershipByIndex.putIfAbsent(changed.index(), changed.membership());
        if (known != null && !known.equals(changed.membership())) {
            reportViolation("StateMachineSafety", nameOf(member) + " has " + changed + ", others " + known);
        }
    }

    /** Does nothing if the properties are not checked in this run. */
    public void reportViolation(String property, String detail) {
        if (checked.includesProperties()) {
            throw new InvariantViolation(property, detail);
        }
    }

    private static String nameOf(MemberView member) {
        return "m" + member.id();
    }

    private static String textOf(Entry entry) {
        return "entry " + entry.index() + " of term " + entry.term();
    }

    private void addToHash(long one, long other) {
        hash = (hash ^ one) * 0x100000001B3L;
        hash = (hash ^ other) * 0x100000001B3L;
    }
}

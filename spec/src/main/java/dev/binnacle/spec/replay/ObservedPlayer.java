package dev.binnacle.spec.replay;

import dev.binnacle.raft.RoleName;
import dev.binnacle.spec.observed.Deed;
import dev.binnacle.spec.observed.LogTerms;
import dev.binnacle.spec.observed.MemberStep;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;

/**
 * Plays the run of any Raft in the proof's model. Unlike {@link TracePlayer}, it expects no reaction to
 * an input: it takes the actions that explain a member's change of state and its messages. The model may know more to
 * be committed than a member does, and its leaders send all that they have.
 */
public final class ObservedPlayer {
    private final TracedModel model;
    private final ObservedReads reads;
    private final IntFunction<String> names;
    private final MemberStep first;
    private final Map<Integer, MemberStep> newest = new HashMap<>();
    private final Map<Integer, MemberStep> newestOfLeader = new HashMap<>(); // by term
    private final Set<List<Integer>> notices = new HashSet<>();

    /** The model can go on after this step, which should not hide a worse one. */
    private Optional<RefusedStep> loweredCommit = Optional.empty();

    // These belong to the step that is being played.
    private MemberStep step;
    private ObservedMember member;
    private int server;

    private ObservedPlayer(List<MemberStep> steps, int voterCount, IntFunction<String> names) {
        this.first = steps.get(0);
        var world = new TraceWorld(TracedModel.RAFT, voterCount, steps);
        this.model = new TracedModel(world);
        this.reads = new ObservedReads(model, world.state().size("server"));
        this.names = number -> names.apply(number + 1);
        this.step = first;
        this.member = new ObservedMember(model, first, this.names);
    }

    /**
     * Returns the first step that is not possible.
     *
     * @param voterCount the members from 1 to this number are the voters
     * @param names of the members, by their numbers
     */
    public static Optional<RefusedStep> play(List<MemberStep> steps, int voterCount, IntFunction<String> names) {
        var player = new ObservedPlayer(steps, voterCount, names);
        Map<Integer, Deque<MemberStep>> starts = new HashMap<>();
        steps.stream()
                .filter(MemberStep::isStart)
                .forEach(start -> starts.computeIfAbsent(start.member(), any -> new ArrayDeque<>())
                        .add(start));
        try {
            for (MemberStep step : steps) {
                player.play(step);
                Deque<MemberStep> later = Objects.requireNonNull(starts.get(step.member()));
                if (step.isStart()) {
                    later.remove();
                }
                if (!later.isEmpty()) {
                    player.member.prepare(later.element());
                }
            }
            return player.loweredCommit;
        } catch (RefusedStep refused) {
            return Optional.of(refused);
        }
    }

    private void play(MemberStep next) {
        step = next;
        server = step.member() - 1;
        member = new ObservedMember(model, step, names);
        for (Deed deed : step.deeds()) {
            if (deed instanceof Deed.Use use) {
                throw member.unmodelled("uses " + use.feature(), use.feature());
            } else if (deed instanceof Deed.BeginRead read) {
                reads.begin(read.id());
            }
        }
        MemberStep before = newest.put(step.member(), step);
        if (before == null) {
            found();
            before = step;
        } else if (step.isStart()) {
            member.restart(before);
            before = step;
        }
        if (step.commitIndex() < before.commitIndex() && loweredCommit.isEmpty()) {
            loweredCommit = Optional.of(member.forbidden(
                    "lowers its commit index to " + step.commitIndex(),
                    "A commit index only grows, except in a restart."));
        }
        changeTerm(before);
        changeVote(before);
        if (step.isLeader() && !leads()) {
            becomeLeader();
        }
        changeLog(before.log());
        commit();
        if (leads()) {
            newestOfLeader.put(step.term(), step);
        }
        reads.advance();
        step.deeds().forEach(this::judge);
        if (!step.isLeader() && leads()) {
            member.take("StepDown");
        }
    }

    private void found() {
        int last = step.log().lastIndex();
        if (!step.isStart()) {
            throw member.forbidden("takes a step", "A member begins with its start.");
        } else if (last != first.log().lastIndex() || step.log().firstMissingIn(first.log()) <= last) {
            throw member.unmodelled(
                    "begins with another log than " + names.apply(first.member() - 1), "different first logs");
        }
    }

    private boolean leads() {
        return model.holds("leader", server, model.termOf(server));
    }

    // ---- elections

    private void changeTerm(MemberStep before) {
        if (step.term() == model.termOf(server)) {
            return;
        }
        if (leads()
                && before.log().termAt(step.commitIndex()) == before.term()
                && step.commitIndex() > before.commitIndex()) {
            countsMajority(member.at(step.commitIndex())); // it may have committed first
        }
        boolean campaigns = step.vote() == step.member() || step.role() == RoleName.CANDIDATE;
        member.take(campaigns ? "BecomeCandidate" : "UpdateTerm", "u", step.term());
    }

    /** Some implementations record their leader as their vote. That promises nothing unless they send it. */
    private void changeVote(MemberStep before) {
        int vote = step.vote() - 1;
        if (vote == model.voteOf(server) || (step.term() == before.term() && step.vote() == before.vote())) {
            return;
        }
        if (step.vote() == 0) {
            if (step.term() == before.term()) {
                throw member.forbidden(
                        "forgets its vote of term " + step.term(), "A member keeps its vote until a later term.");
            }
        } else if (leaderOf(step.term()) == step.vote()) {
            member.attempt("GrantVote", "c", vote);
        } else if (vote == server) {
            member.take("BecomeCandidate", "u", step.term());
        } else {
            member.take("GrantVote", "c", vote);
        }
    }

    private int leaderOf(int term) {
        MemberStep leader = newestOfLeader.get(term);
        return leader == null ? 0 : leader.member();
    }

    private void becomeLeader() {
        member.attempt("LearnCommit", "n", member.at(step.commitIndex())); // the deciding vote may carry it

        member.relyOnDisk(0);
        member.take("BecomeLeader", "t", step.term());
        for (int index = 1; index <= model.lastIndexOf(server); index++) {
            member.take("SendAppend", "i", index);
        }
    }

    // ---- logs

    private void changeLog(LogTerms before) {
        LogTerms log = step.log();
        int from = Math.max(log.firstMissingIn(before), log.baseIndex() + 1);
        if (!member.has(log.baseIndex(), log.termAt(log.baseIndex())) && !continuesLog(log.baseIndex())) {
            member.writeTerm();
            member.take("RestoreSnapshot", "n", member.at(log.baseIndex()));
        }
        for (int index = from; index <= log.lastIndex(); index++) {
            if (!member.has(index, log.termAt(index))) {
                append(index, log.termAt(index));
            }
        }
        if (log.lastIndex() < member.lastIndex()) {
            truncate(log.lastIndex() + 1);
        }
        if (!member.has(log.baseIndex(), log.termAt(log.baseIndex()))) {
            throw member.forbidden(
                    "has a snapshot up to " + entry(log.baseIndex(), log.termAt(log.baseIndex())),
                    "A snapshot ends with a committed entry.");
        }
    }

    /** A member may take entries and compact them in one step, so a new base need not come from a snapshot. */
    private boolean continuesLog(int baseIndex) {
        int base = member.at(baseIndex);
        if (leads() || model.sentEntryAt(step.term(), base) == TracedModel.NONE) {
            return false;
        }
        for (int index = model.commitOf(server) + 1; index <= base; index++) {
            member.attempt("HandleAppendEntries", "i", index);
        }
        return true;
    }

    private static String entry(int index, int term) {
        return "entry " + index + " of term " + term;
    }

    private boolean isSent(int inTerm, int index, int term) {
        int sent = model.sentEntryAt(inTerm, member.at(index));
        return member.at(index) == 0
                || (sent != TracedModel.NONE && model.world().termOf(sent) == term);
    }

    private void append(int index, int term) {
        if (leads() && index > member.lastIndex() && term == step.term()) {
            member.take(
                    "ClientRequest", "i", member.at(index), "e", model.world().entryAt(index, term, 0));
            member.take("SendAppend", "i", member.at(index));
        } else if (leads()) {
            throw member.forbidden(
                    "writes " + entry(index, term), "A leader only appends, and only entries of its own term.");
        } else if (isSent(step.term(), index, term)) {
            member.take("HandleAppendEntries", "i", member.at(index));
        } else {
            throw member.forbidden(
                    "now has " + entry(index, term) + ", which no leader of term " + step.term() + " has",
                    "A follower takes only the entries of its term's leader, and deletes all that follow a conflict.");
        }
    }

    private void truncate(int index) {
        if (!leads()
                && leaderOf(step.term()) != 0
                && model.sentEntryAt(step.term(), member.at(index)) == TracedModel.NONE) {
            throw member.unmodelled(
                    "deletes its entries from index " + index + " on",
                    "the deletion of entries beyond the leader's log");
        }
        member.take("DeleteConflict", "i", member.at(index));
    }

    // ---- commitment

    private void commit() {
        int index = member.at(step.commitIndex());
        if (index <= model.commitOf(server)) {
            return;
        }
        if (!leads()) {
            if (!member.attempt("LearnCommit", "n", index)) {
                member.take("LearnCommitFromLeader", "i", index, "n", index);
            }
            return;
        }
        int own = index; // a leader may commit less than it could
        while (own < model.lastIndexOf(server) && model.logTermAt(server, own) != step.term()) {
            own++;
        }
        if (!countsMajority(own)) {
            member.take("AdvanceCommit", "i", index);
        }
    }

    /** The leader's own copy must be on disk only if the others are no majority. */
    private boolean countsMajority(int index) {
        if (!member.attempt("AdvanceCommit", "i", index)) {
            member.relyOnDisk(index);
            if (!member.attempt("AcknowledgeOwnCopy", "i", index) || !member.attempt("AdvanceCommit", "i", index)) {
                return false;
            }
        }
        member.take("SendAppend", "i", index);
        return true;
    }

    // ---- messages and results

    private void judge(Deed deed) {
        switch (deed) {
            case Deed.RequestVote request -> requestVote(request);
            case Deed.GrantVote vote -> sendVote(vote);
            case Deed.SendEntries request -> sendEntries(request);
            case Deed.Acknowledge ack -> acknowledge(ack);
            case Deed.SendSnapshot snapshot -> {
                if (!member.has(snapshot.lastIndex(), snapshot.lastTerm())) {
                    throw member.forbidden(
                            "sends a snapshot up to " + entry(snapshot.lastIndex(), snapshot.lastTerm()),
                            "A snapshot ends with a committed entry.");
                }
                member.take("SendCommit", "n", member.at(snapshot.lastIndex()));
            }
            case Deed.Apply apply
            when member.at(apply.index()) > model.commitOf(server) ->
                member.take("Apply", "i", member.at(apply.index()));
            case Deed.AnswerRead read -> reads.answer(member, read);
            case Deed.SendOther _,
                    Deed.Apply _,
                    Deed.Propose _,
                    Deed.Hold _,
                    Deed.Resume _,
                    Deed.TakeSnapshot _,
                    Deed.Receive _,
                    Deed.BeginRead _,
                    Deed.Use _ -> {}
        }
        boolean mayCarryCommit =
                deed instanceof Deed.SendOther || deed instanceof Deed.RequestVote || deed instanceof Deed.GrantVote;
        if (mayCarryCommit && notices.add(List.of(step.term(), step.commitIndex()))) {
            member.take("SendCommit", "n", member.at(step.commitIndex()));
        }
    }

    private void requireOwnTerm(int term, String message) {
        if (term != step.term()) {
            throw member.forbidden(
                    "sends " + message + " of term " + term + " in term " + step.term(),
                    "A member votes and acknowledges only in its current term.");
        }
    }

    private void requestVote(Deed.RequestVote request) {
        requireOwnTerm(request.term(), "a vote request");
        int last = step.log().lastIndex();
        int lastTerm = step.log().termAt(last);
        if (request.lastTerm() > lastTerm || (request.lastTerm() == lastTerm && request.lastIndex() > last)) {
            throw member.forbidden(
                    "requests votes with " + entry(request.lastIndex(), request.lastTerm()),
                    "A candidate claims no later entry than the last of its log.");
        }
        if (!leads()) {
            member.relyOnDisk(0);
            member.take("SendVoteRequest", "t", step.term());
        }
    }

    private void sendVote(Deed.GrantVote vote) {
        int candidate = vote.candidate() - 1;
        // A vote for a candidate that has already won decides nothing.
        if (model.holds("voteReply", vote.term(), server, candidate)
                || (leaderOf(vote.term()) == vote.candidate() && model.voteOf(server) != candidate)) {
            return;
        }
        requireOwnTerm(vote.term(), "a vote");
        if (model.voteOf(server) != candidate) {
            member.take("GrantVote", "c", candidate);
        }
        member.relyOnDisk(0);
        if (!model.holds("voteReply", vote.term(), server, candidate)) {
            throw member.forbidden("sends a vote that is not on its disk", "A vote is written before it is sent.");
        }
    }

    private void sendEntries(Deed.SendEntries request) {
        MemberStep leader = newestOfLeader.get(request.term());
        if (leader == null || leader.member() != step.member()) {
            throw member.forbidden(
                    "sends a request of term " + request.term(),
                    "Only the leader of a term sends entries and heartbeats.");
        } else if (member.at(request.commitIndex()) > model.commitOf(server)) {
            throw member.forbidden(
                    "sends the commit index " + request.commitIndex(),
                    "A leader reports no more than it has committed.");
        }
        for (int index : request.entries().edges()) {
            if (!isSent(request.term(), index, request.entries().termAt(index))) {
                throw member.forbidden(
                        "names " + entry(index, request.entries().termAt(index)) + " in a request",
                        "A request has only entries of its leader's log.");
            }
        }
    }

    private void acknowledge(Deed.Acknowledge ack) {
        int index = member.at(ack.index());
        if (index > 0 && !model.holds("ack", ack.term(), server, index)) {
            requireOwnTerm(ack.term(), "an acknowledgement");
            member.relyOnDisk(index);
            member.take("Acknowledge", "i", index, "n", index);
        }
    }
}

package dev.binnacle.spec.replay;

import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;

/**
 * Plays the trace of real cores with the actions of the proof's model. Each step must be possible, each message must be
 * one that the model may have sent, and after each line the state must be that of the member.
 */
public final class TracePlayer {

    private static final int FOLLOWER = 1;
    private static final int PRE_CANDIDATE = 2;
    private static final int CANDIDATE = 3;
    private static final int LEADER = 4;

    /**
     * A step that the model cannot take.
     *
     * @param position the number of steps before it
     */
    public record Refusal(int position, String reason) {}

    private final List<TraceStep> steps;
    private final TraceWorld world;
    private final TracedModel model;
    private final TraceDisks disks;
    private final TraceRounds reads;
    private final Set<Integer> joining = new HashSet<>(); // they have no log before their first snapshot
    private final Set<Integer> restoring = new HashSet<>();
    private int position;
    private String remark = ""; // explains why the rest of the current line may be refused

    private TracePlayer(List<TraceStep> steps, int serverCount) {
        this.steps = steps;
        this.world = new TraceWorld(TracedModel.RAFT, steps, serverCount);
        this.model = new TracedModel(world);
        this.disks = new TraceDisks(this.model, steps, serverCount);
        this.reads = new TraceRounds(this.model, steps);
    }

    /**
     * Plays the steps of a trace.
     *
     * @param steps in the format of {@code TraceTranslator}
     * @param names of the servers, which are numbered from 0
     * @return the first step that is not possible
     */
    public static Optional<Refusal> play(List<String> steps, int serverCount, IntFunction<String> names) {
        var player = new TracePlayer(steps.stream().map(TraceStep::parse).toList(), serverCount);
        for (TraceStep step : player.steps) {
            player.model.forgetObstacle();
            if (!player.play(step)) {
                return Optional.of(new Refusal(player.position, player.reasonFor(step, names) + player.remark));
            }
            player.remark = step.action().equals("state") ? "" : player.remark;
            player.position++;
        }
        return Optional.empty();
    }

    /** A commit index that no action explains shows only when the member uses it, which need break no further rule. */
    private String reasonFor(TraceStep step, IntFunction<String> names) {
        var text = new RefusalText(model, names);
        int commit = commitAfterLine(step.server());
        boolean usesCommit =
                Set.of("apply", "change", "sent-commit", "sent-snapshot").contains(step.action())
                        && world.indexOf(step.argument(0)) <= commit;
        return usesCommit
                        && commit > model.commitOf(step.server())
                        && !model.holds("leader", step.server(), model.termOf(step.server()))
                ? text.ofUnexplainedCommit(step.server(), commit)
                : text.of(step);
    }

    private boolean play(TraceStep step) {
        int server = step.server();
        return switch (step.action()) {
            case "begin" -> begin(server, step.arguments());
            case "found" -> found(server);
            case "pre-candidate", "step-down" -> model.take("StepDown", "s", server);
            case "candidate" -> becomeCandidate(server);
            case "update-term" -> updateTerm(server, step.argument(0));
            case "leader" -> becomeLeader(server);
            case "grant-vote" -> grantVote(server, step.argument(0) - 1, step.argument(1));
            case "put" -> appendAll(server, step.argument(0));
            case "put-change" -> append(server, true);
            case "append" -> handleAppendEntries(step);
            case "covered-by-snapshot" -> skipSnapshot(server, step.argument(1), step.argument(2));
            case "learn-commit" -> model.take("LearnCommit", "s", server, "n", world.indexOf(step.argument(0)));
            case "commit" -> advanceCommit(server, world.indexOf(step.argument(0)));
            case "apply" -> apply(server, step.argument(0), step.argument(1));
            case "change", "recover-config" -> changeConfiguration(step);
            case "start-read" -> reads.start(server, position);
            case "receive-round" -> reads.confirm(server, step.argument(0));
            case "finish-read" -> reads.finish(server, world.indexOf(step.argument(0)));
            case "request-read" -> reads.request("RequestRead", server, step.argument(0));
            case "ask-read" -> reads.request("AskForReadIndex", server, step.argument(0));
            case "finish-asked-read" -> reads.finishAsked(server, step.argument(0), world.indexOf(step.argument(1)));
            case "answer-read" -> reads.answer(server, step.argument(0), world.indexOf(step.argument(1)));
            case "restore" -> restoring.add(server);
            case "restore-failed" -> restoring.remove(server);
            case "restored" -> restoreSnapshot(server, world.indexOf(step.argument(0)));
            case "state" -> hasState(step);
            // The model has no pre-votes, and nothing depends on these steps.
            case "grant-pre-vote", "timeout-now", "wait-read", "settle", "received-notice", "served-read" -> true;
            default -> isSent(step) || isOnDisk(step);
        };
    }

    private boolean begin(int server, int[] voters) {
        return voters.length == 0 ? joining.add(server) : world.hasFirstVoters(voters);
    }

    /** A founding member starts with the first entries, in term 1. */
    private boolean found(int server) {
        joining.remove(server);
        return updateTerm(server, 1) && model.take("PersistTerm", "s", server);
    }

    // ---- elections

    private boolean updateTerm(int server, int term) {
        disks.beforeHardStateChanges(server);
        return model.take("UpdateTerm", "s", server, "u", term);
    }

    private boolean becomeCandidate(int server) {
        disks.beforeHardStateChanges(server);
        return model.take("BecomeCandidate", "s", server, "u", model.termOf(server) + 1);
    }

    /** The model lets a new leader append any number of entries, so the state after the line says how many. */
    private boolean becomeLeader(int server) {
        return model.take("BecomeLeader", "s", server)
                && appendAll(server, indexAfterLine(server, 4) - model.lastIndexOf(server));
    }

    private boolean grantVote(int server, int candidate, int lastIndex) {
        disks.beforeHardStateChanges(server);
        return model.take("GrantVote", "s", server, "c", candidate, "n", world.indexOf(lastIndex));
    }

    // ---- replication

    private boolean appendAll(int server, int count) {
        for (int i = 0; i < count; i++) {
            if (!append(server, false)) {
                return false;
            }
        }
        return true;
    }

    private boolean append(int server, boolean isChange) {
        int last = model.lastIndexOf(server);
        int config = world.configOf(model.entryAt(server, last)) + (isChange ? 1 : 0);
        int entry = world.entryAt(world.tracedIndexOf(last + 1), model.termOf(server), config);
        return model.take("ClientRequest", "s", server, "i", last + 1, "e", entry);
    }

    private boolean handleAppendEntries(TraceStep step) {
        int server = step.server();
        int previous = world.indexOf(step.argument(1));
        int last = world.indexOf(step.argument(1) + step.argument(3));
        int leaderCommit = world.indexOf(step.argument(5));
        boolean isMatch = model.logTermAt(server, previous) == step.argument(2) || step.argument(1) == 0;
        if (joining.contains(server) || restoring.contains(server) || !isMatch) {
            remark = isMatch
                    ? " A member takes no entries while it waits for a snapshot or restores one."
                    : " A member takes no entries unless its log has the previous entry of the request, with the same term.";
            return true; // the member takes no entries; its state shows that
        }
        for (int index = previous + 1; index <= last; index++) {
            int sent = model.sentEntryAt(model.termOf(server), index);
            if (sent == TracedModel.NONE) {
                return false;
            }
            if (model.logTermAt(server, index) != world.termOf(sent)) {
                disks.beforeTruncation(server, index);
                if (!model.take("HandleAppendEntries", "s", server, "i", index, "m", leaderCommit)) {
                    return false;
                }
            }
        }
        return learnCommitFromLeader(server, last, leaderCommit);
    }

    /** The member may know from an earlier request that its log matches beyond the last entry of this one. */
    private boolean learnCommitFromLeader(int server, int last, int leaderCommit) {
        int commit = commitAfterLine(server);
        if (commit <= model.commitOf(server)) {
            return true;
        }
        for (int match : new int[] {last, commit}) {
            if (match >= commit
                    && model.take(
                            "LearnCommitFromLeader",
                            "s",
                            server,
                            "i",
                            match,
                            "i2",
                            last,
                            "m",
                            leaderCommit,
                            "n",
                            commit)) {
                return true;
            }
        }
        return model.take("LearnCommitFromLeader", "s", server, "n", commit);
    }

    /** The commit index of the member at the end of the current line. */
    private int commitAfterLine(int server) {
        return indexAfterLine(server, 3);
    }

    private int indexAfterLine(int server, int field) {
        int end = position;
        while (!steps.get(end).action().equals("state")) {
            end++;
        }
        return steps.get(end).server() == server ? world.indexOf(steps.get(end).argument(field)) : 0;
    }

    private boolean advanceCommit(int server, int index) {
        model.take("AcknowledgeOwnCopy", "s", server, "i", index); // if it is on disk
        return model.take("AdvanceCommit", "s", server, "i", index);
    }

    private boolean apply(int server, int tracedIndex, int term) {
        int index = world.indexOf(tracedIndex);
        return model.logTermAt(server, index) == term
                && model.hasOnDisk(server, index)
                && model.take("Apply", "s", server, "i", index);
    }

    /** The voters after an entry, which the member has applied now or before it restarted. */
    private boolean changeConfiguration(TraceStep step) {
        int server = step.server();
        int index = world.indexOf(step.argument(0));
        boolean isApplied = model.appliedIndexOf(server) >= index || model.take("Apply", "s", server, "i", index);
        int[] voters = Arrays.copyOfRange(step.arguments(), 1, step.arguments().length);
        boolean isWithoutState = index == 0 && voters.length == 0;
        return isWithoutState || (isApplied && world.hasVoters(step.argument(0), model.entryAt(server, index), voters));
    }

    // ---- snapshots

    /** The log has the last entry of the snapshot already. */
    private boolean skipSnapshot(int server, int tracedIndex, int term) {
        int index = world.indexOf(tracedIndex);
        boolean hasEntry = model.logTermAt(server, index) == term && !restoring.contains(server);
        return !hasEntry || index <= model.commitOf(server) || model.take("LearnCommit", "s", server, "n", index);
    }

    private boolean restoreSnapshot(int server, int index) {
        restoring.remove(server);
        joining.remove(server);
        if (model.commitOf(server) != index && !model.take("RestoreSnapshot", "s", server, "n", index)) {
            return false;
        }
        // The reply to the snapshot acknowledges its entries, unless the member has moved on to a later term.
        model.take("AcknowledgeCommitted", "s", server, "n", index);
        return true;
    }

    // ---- checks

    private boolean hasState(TraceStep step) {
        int server = step.server();
        int term = model.termOf(server);
        int role = model.holds("leader", server, term)
                ? LEADER
                : model.holds("candidate", server, term) ? CANDIDATE : FOLLOWER;
        int tracedRole = step.argument(0) == PRE_CANDIDATE ? FOLLOWER : step.argument(0);
        return role == tracedRole
                && term == step.argument(1)
                && model.voteOf(server) == step.argument(2) - 1
                && model.commitOf(server) == world.indexOf(step.argument(3))
                && model.lastIndexOf(server) == world.indexOf(step.argument(4))
                && model.firstWronglyWritten(step) == TracedModel.NONE;
    }

    /** A sent message must be possible in the model. */
    private boolean isSent(TraceStep step) {
        int server = step.server();
        int term = model.termOf(server);
        return switch (step.action()) {
            case "sent-vote-request" -> {
                int last = model.lastIndexOf(server);
                boolean isPreVote = step.argument(0) == 1;
                yield world.indexOf(step.argument(2)) == last
                        && model.logTermAt(server, last) == step.argument(3)
                        && (isPreVote || model.take("SendVoteRequest", "s", server));
            }
            case "sent-vote" -> model.holds("voteReply", term, server, step.argument(0) - 1);
            case "sent-append" -> sendAppend(step);
            case "sent-ack" -> acknowledge(server, world.indexOf(step.argument(0)));
            case "sent-notice" -> model.holds("ack", term, step.argument(0) - 1, world.indexOf(step.argument(1)));
            case "sent-snapshot", "sent-commit" -> {
                int index = world.indexOf(step.argument(0));
                yield model.logTermAt(server, index) == step.argument(1)
                        && model.take("SendCommit", "s", server, "n", index);
            }
            default -> false;
        };
    }

    private boolean sendAppend(TraceStep step) {
        int server = step.server();
        int previous = world.indexOf(step.argument(0));
        int last = world.indexOf(step.argument(0) + step.argument(2));
        boolean isRight = model.commitOf(server) == world.indexOf(step.argument(4))
                && (step.argument(0) == 0 || model.logTermAt(server, previous) == step.argument(1))
                && (step.argument(2) == 0 || model.logTermAt(server, last) == step.argument(3));
        for (int index = Math.max(previous, 1); index <= last && isRight; index++) {
            isRight = model.take("SendAppend", "s", server, "i", index);
        }
        return isRight;
    }

    private boolean acknowledge(int server, int index) {
        return model.holds("ack", model.termOf(server), server, index)
                || index == 0
                || model.take("Acknowledge", "s", server, "i", index, "n", index)
                || model.take("AcknowledgeCommitted", "s", server, "n", index)
                || model.take("Acknowledge", "s", server, "n", index);
    }

    private boolean isOnDisk(TraceStep step) {
        int server = step.server();
        return switch (step.action()) {
            case "request-write" -> disks.request(step);
            case "persisted" -> disks.confirm(server, step.argument(0));
            case "survive" -> {
                if (step.argument(2) > 0) {
                    joining.remove(server); // its first snapshot may have become durable just before the crash
                }
                yield disks.survive(step);
            }
            case "crash" -> {
                restoring.remove(server);
                yield disks.restart(server, world.indexOf(step.argument(0)));
            }
            case "recover-commit" -> model.commitOf(server) == world.indexOf(step.argument(0));
            default -> false; // no action of this name, so the line is rejected
        };
    }
}

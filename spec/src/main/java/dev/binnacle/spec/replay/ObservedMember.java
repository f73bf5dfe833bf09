package dev.binnacle.spec.replay;

import dev.binnacle.spec.observed.LogTerms;
import dev.binnacle.spec.observed.MemberStep;
import java.util.Arrays;
import java.util.function.IntFunction;

/**
 * The model's side of the member that takes an observed step. Nobody sees a disk but at a start. So the model writes
 * only what a message promises, and what the next start finds; that start must then find the model's disk.
 */
final class ObservedMember {
    private final TracedModel model;
    private final MemberStep step;
    private final IntFunction<String> names;
    private final int server;

    /** @param names of the servers, which are numbered from 0 */
    ObservedMember(TracedModel model, MemberStep step, IntFunction<String> names) {
        this.model = model;
        this.step = step;
        this.names = names;
        this.server = step.member() - 1;
    }

    /** Takes an action of this member, if it is possible. The parameters are a name and a value in turn. */
    boolean attempt(String action, Object... parameters) {
        Object[] all = Arrays.copyOf(parameters, parameters.length + 2);
        all[parameters.length] = "s";
        all[parameters.length + 1] = server;
        return model.take(action, all);
    }

    /** @throws RefusedStep with the false guard, if the action is impossible */
    void take(String action, Object... parameters) {
        if (!attempt(action, parameters)) {
            throw new RefusedStep(
                    step,
                    new RefusalText(model, names).ofAction(model.obstacle().orElseThrow()),
                    false);
        }
    }

    RefusedStep forbidden(String deed, String rule) {
        return new RefusedStep(step, names.apply(server) + " " + deed + ". " + rule, false);
    }

    RefusedStep unmodelled(String deed, String feature) {
        return new RefusedStep(step, names.apply(server) + " " + deed + ". This check lacks " + feature + ".", true);
    }

    /** The index in the model. */
    int at(int index) {
        return model.world().indexOf(index);
    }

    int lastIndex() {
        return model.world().tracedIndexOf(model.lastIndexOf(server));
    }

    /** Every log has the entries with which the cluster started. */
    boolean has(int index, int term) {
        return at(index) == 0 || model.logTermAt(server, at(index)) == term;
    }

    /** A message or a commit relies on the term, the vote and the log up to this index of the model. */
    void relyOnDisk(int index) {
        if (step.isVoteWritten()) {
            writeTerm();
        }
        if (index <= at(step.writtenIndex()) && !model.hasOnDisk(server, index)) {
            attempt("PersistLog", "n", index);
        }
    }

    void writeTerm() {
        if (model.diskTermOf(server) != model.termOf(server) || model.diskVoteOf(server) != model.voteOf(server)) {
            take("PersistTerm");
        }
    }

    /** Writes what the next start finds, as far as memory has it now. */
    void prepare(MemberStep start) {
        if (step.term() < start.term() || (step.term() == start.term() && step.vote() == start.vote())) {
            writeTerm();
        }
        int last = start.log().lastIndex();
        if (has(last, start.log().termAt(last)) && !isLogOnDisk(start.log())) {
            attempt("PersistLog", "n", at(last));
        }
        int commit = Math.min(at(start.commitIndex()), model.commitOf(server));
        if (commit > model.diskCommitOf(server)) {
            attempt("SaveCommit", "n", commit);
        }
    }

    private boolean isLogOnDisk(LogTerms log) {
        return model.diskLastIndexOf(server) == at(log.lastIndex())
                && log.edges().stream()
                        .allMatch(
                                index -> at(index) == 0 || model.diskLogTermAt(server, at(index)) == log.termAt(index));
    }

    void restart(MemberStep before) {
        int vote = model.diskVoteOf(server);
        boolean isUnchanged = step.term() == before.term() && step.vote() == before.vote();
        boolean losesVote = step.term() == model.diskTermOf(server)
                && vote != TracedModel.NONE
                && step.vote() != vote + 1
                && !isUnchanged;
        int term = Math.max(
                model.diskTermOf(server),
                at(step.log().lastIndex()) == 0
                        ? 0
                        : step.log().termAt(step.log().lastIndex()));
        if (step.term() < term || losesVote) {
            throw forbidden(
                    "restarts in term " + step.term()
                            + (losesVote
                                    ? " without its vote for " + names.apply(vote)
                                    : ", although it has taken part in term " + term),
                    "The term and the vote must be on disk before a message relies on them.");
        }
        if (!isLogOnDisk(step.log()) && step.restores(before.log())) {
            attempt("RestoreSnapshot", "n", at(step.log().baseIndex())); // it crashed before it knew of the end
        }
        if (!isLogOnDisk(step.log())) {
            int last = model.diskLastIndexOf(server);
            throw forbidden(
                    "restarts with another log than it has relied on, which ends with entry "
                            + model.world().tracedIndexOf(last) + " of term " + model.diskLogTermAt(server, last),
                    "Entries must be on disk before they are acknowledged or counted, and after their term.");
        }
        take("Crash", "n", Math.min(at(step.commitIndex()), model.diskCommitOf(server)));
    }
}

package dev.binnacle.spec.replay;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * The disks of the members of a trace. In the model a write copies what memory has now, but a member may have changed
 * its memory before the disk confirms a write. So a write happens as late as possible: when the disk confirms it, or
 * just before memory loses what the next restart finds on the disk.
 */
final class TraceDisks {
    /** What a restart found on the disk. */
    private record Survivor(int term, int vote, int lastIndex, int lastTerm) {
        static Survivor of(TraceStep step) {
            return new Survivor(step.argument(0), step.argument(1) - 1, step.argument(2), step.argument(3));
        }
    }

    /** A requested write of the hard state, and of the log up to an index; -1 if it has no entries. */
    private record Write(int id, int term, int vote, int lastIndex) {
        static final int NO_TERM = -1;
    }

    private final TracedModel model;
    private final int[] confirmedTerms;
    private final List<Deque<Survivor>> survivors = new ArrayList<>();
    private final List<List<Write>> writes = new ArrayList<>();

    TraceDisks(TracedModel model, List<TraceStep> steps, int serverCount) {
        this.model = model;
        this.confirmedTerms = new int[serverCount];
        for (int server = 0; server < serverCount; server++) {
            survivors.add(new ArrayDeque<>());
            writes.add(new ArrayList<>());
        }
        steps.stream()
                .filter(step -> step.action().equals("survive"))
                .forEach(step -> survivors.get(step.server()).add(Survivor.of(step)));
    }

    /** A write must have what memory has. */
    boolean request(TraceStep step) {
        int server = step.server();
        int term = step.argument(1);
        int vote = step.argument(2) - 1;
        boolean hasEntries = step.argument(3) > 0;
        int last = hasEntries ? model.world().indexOf(step.argument(3)) : -1;
        writes.get(server).add(new Write(step.argument(0), term, vote, last));
        return (term == Write.NO_TERM || (model.termOf(server) == term && model.voteOf(server) == vote))
                && (!hasEntries
                        || (model.lastIndexOf(server) == last && model.logTermAt(server, last) == step.argument(4)));
    }

    /** The disk confirms this write and all before it. */
    boolean confirm(int server, int id) {
        int lastIndex = -1;
        boolean hasHardState = false;
        for (Write write : writes.get(server)) {
            if (write.id() <= id) {
                lastIndex = Math.max(lastIndex, write.lastIndex());
                confirmedTerms[server] = Math.max(confirmedTerms[server], write.term());
                hasHardState |= write.term() == model.termOf(server) && write.vote() == model.voteOf(server);
            }
        }
        writes.get(server).removeIf(write -> write.id() <= id);
        return (!hasHardState || writeHardState(server)) && (lastIndex < 0 || confirmLog(server, lastIndex));
    }

    /** The model cannot write a term that memory has left, so the entries of that term wait for the next term. */
    private boolean confirmLog(int server, int lastIndex) {
        int writable = lastIndex;
        while (writable > 0
                && model.logTermAt(server, writable) > model.diskTermOf(server)
                && model.logTermAt(server, writable) <= confirmedTerms[server]) {
            writable--;
        }
        if (writable < lastIndex) {
            writes.get(server).add(new Write(0, Write.NO_TERM, TracedModel.NONE, lastIndex));
        }
        return writeLog(server, writable);
    }

    private boolean writeHardState(int server) {
        return hasHardState(server, model.termOf(server), model.voteOf(server))
                || model.take("PersistTerm", "s", server);
    }

    private boolean hasHardState(int server, int term, int vote) {
        return model.diskTermOf(server) == term && model.diskVoteOf(server) == vote;
    }

    private boolean writeLog(int server, int lastIndex) {
        return model.hasOnDisk(server, lastIndex) || model.take("PersistLog", "s", server, "n", lastIndex);
    }

    /** The term or the vote in memory is about to change. */
    void beforeHardStateChanges(int server) {
        boolean isDurable = writes.get(server).stream().anyMatch(write -> write.term() != Write.NO_TERM);
        Survivor next = survivors.get(server).peek();
        if (next != null && next.term() == model.termOf(server) && next.vote() == model.voteOf(server)) {
            if (isDurable) {
                writeHardState(server);
            }
            // The model saves a commit index only in the term that the disk has, and only after its entries.
            writeSurvivingLog(server, next, model.diskLastIndexOf(server) + 1);
        }
        saveCommit(server, model.commitOf(server));
    }

    /** The log in memory is about to lose the entries from this index on. */
    void beforeTruncation(int server, int fromIndex) {
        Survivor next = survivors.get(server).peek();
        if (next != null) {
            writeSurvivingLog(server, next, fromIndex);
        }
        writes.get(server)
                .replaceAll(write ->
                        new Write(write.id(), write.term(), write.vote(), Math.min(write.lastIndex(), fromIndex - 1)));
    }

    /** Writes the log that the next restart finds, if memory has it and it reaches this index. */
    private void writeSurvivingLog(int server, Survivor next, int indexMin) {
        int last = model.world().indexOf(next.lastIndex());
        if (last >= indexMin && model.logTermAt(server, last) == next.lastTerm()) {
            writeLog(server, last);
        }
    }

    /** The member crashed, and finds this on its disk. */
    boolean survive(TraceStep step) {
        int server = step.server();
        Survivor found = Survivor.of(step);
        survivors.get(server).remove();
        writes.get(server).clear();
        int last = model.world().indexOf(found.lastIndex());
        if (!hasHardState(server, found.term(), found.vote())) {
            boolean isInMemory = model.termOf(server) == found.term() && model.voteOf(server) == found.vote();
            if (!isInMemory || !writeHardState(server)) {
                return false;
            }
        }
        // A joining member has no entry before its first snapshot, not even the one that stands for the founding ones.
        boolean isOnDisk = model.diskLastIndexOf(server) == last
                && (found.lastIndex() == 0 || model.diskLogTermAt(server, last) == found.lastTerm());
        return isOnDisk
                || (model.logTermAt(server, last) == found.lastTerm()
                        && model.take("PersistLog", "s", server, "n", last))
                || model.take("RestoreSnapshot", "s", server, "n", last); // it crashed before it knew of the end
    }

    /** The member restarts with this commit index: the one on its disk, or one that its log proves. */
    boolean restart(int server, int commitIndex) {
        saveCommit(server, commitIndex);
        return model.take("Crash", "s", server, "n", commitIndex)
                || model.take("CrashAndRecoverCommit", "s", server, "n", commitIndex);
    }

    private void saveCommit(int server, int commitIndex) {
        int index = Math.min(commitIndex, model.diskLastIndexOf(server));
        if (index > model.diskCommitOf(server)) {
            model.take("SaveCommit", "s", server, "n", index);
        }
    }
}

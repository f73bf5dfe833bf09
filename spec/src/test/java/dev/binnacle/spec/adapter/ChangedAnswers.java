package dev.binnacle.spec.adapter;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.UnaryOperator;

/** The Raft of the paper behind an adapter that changes the lines of each answer. */
final class ChangedAnswers implements AdapterLines {
    private final PaperRaft raft;
    private final UnaryOperator<List<String>> change;
    private final Deque<String> unread = new ArrayDeque<>();

    /** @param change may also throw an AdapterException, as the connection to a failed adapter does */
    ChangedAnswers(PaperRaft.Bug bug, UnaryOperator<List<String>> change) {
        this.raft = new PaperRaft(bug);
        this.change = change;
    }

    @Override
    public void write(String line) {
        raft.write(line);
    }

    @Override
    public String read(Duration waitMax) {
        if (unread.isEmpty()) {
            List<String> answer = new ArrayList<>();
            do {
                answer.add(raft.read(waitMax));
            } while (!answer.getLast().matches("(ready|state|failed).*"));
            unread.addAll(change.apply(answer));
        }
        return unread.remove();
    }

    @Override
    public String remarks() {
        return "";
    }

    @Override
    public void close() {}
}

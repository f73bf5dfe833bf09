package dev.binnacle.spec.replay;

import dev.binnacle.spec.observed.Deed;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The reads of an observed run. Libraries confirm a leader in many ways, so the model completes each read as early
 * as it can. An answer must come no earlier, and must have no lower index.
 */
final class ObservedReads {
    /** @param index {@link TracedModel#NONE} if it is the commit index at the end of the round */
    private record Round(int number, int index) {}

    private record Start(int term, String action) {}

    private final TracedModel model;
    private final int serverCount;
    private final Map<String, Map<Start, Round>> waiting = new LinkedHashMap<>();
    private final Map<String, Integer> completedAt = new HashMap<>();
    private int roundCount;

    ObservedReads(TracedModel model, int serverCount) {
        this.model = model;
        this.serverCount = serverCount;
    }

    void begin(String id) {
        completedAt.remove(id);
        waiting.put(id, new HashMap<>());
        advance();
    }

    void advance() {
        for (int server = 0; server < serverCount && !waiting.isEmpty(); server++) {
            int leader = server;
            if (model.holds("leader", leader, model.termOf(leader))) {
                waiting.entrySet()
                        .removeIf(read ->
                                completes(leader, "StartRead", read) || completes(leader, "AskForReadIndex", read));
            }
        }
    }

    private boolean completes(int leader, String action, Map.Entry<String, Map<Start, Round>> read) {
        var start = new Start(model.termOf(leader), action);
        boolean isAsked = action.equals("AskForReadIndex");
        model.world().state().setSize("read", roundCount + 1);
        if (!read.getValue().containsKey(start) && model.take(action, "s", leader, "d", roundCount)) {
            read.getValue().put(start, new Round(roundCount++, isAsked ? TracedModel.NONE : model.commitOf(leader)));
        }
        Round round = read.getValue().get(start);
        if (round == null) {
            return false;
        }
        for (int server = 0; server < serverCount; server++) {
            if (model.termOf(server) == start.term() && !model.holds("ackRound", round.number(), server)) {
                model.take("ReceiveRound", "s", server, "d", round.number());
            }
        }
        boolean isComplete = model.take(isAsked ? "FinishAskedRead" : "FinishRead", "s", leader, "d", round.number());
        if (isComplete) {
            completedAt.put(read.getKey(), isAsked ? model.commitOf(leader) : round.index());
        }
        return isComplete;
    }

    void answer(ObservedMember member, Deed.AnswerRead read) {
        advance();
        Integer index = completedAt.get(read.id());
        if (index == null || member.at(read.index()) < index) {
            throw member.forbidden(
                    "answers a read at index " + read.index(),
                    "A read needs the commit index of a leader that has committed an entry of its own term,"
                            + " and whose term a majority confirms after the read began.");
        }
    }
}

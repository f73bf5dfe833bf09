package dev.binnacle.spec.replay;

import dev.binnacle.spec.observed.Deed;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The reads of an observed run. Libraries confirm a leader in many ways, so the model completes each read as early
 * as it can, and at the lowest index. An answer must come no earlier, and must have no lower index.
 */
final class ObservedReads {
    private record Start(int term, String action) {}

    private final TracedModel model;
    private final int serverCount;
    private final Map<String, Map<Start, Integer>> waiting = new LinkedHashMap<>();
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

    private boolean completes(int leader, String action, Map.Entry<String, Map<Start, Integer>> read) {
        var start = new Start(model.termOf(leader), action);
        boolean isAsked = action.equals("AskForReadIndex");
        model.world().state().setSize("read", roundCount + 1);
        if (!read.getValue().containsKey(start)
                && (isAsked
                        ? model.take(action, "s", leader, "d", roundCount)
                        : model.takeAtLowestIndex(action, leader, roundCount) != TracedModel.NONE)) {
            read.getValue().put(start, roundCount++);
        }
        Integer round = read.getValue().get(start);
        if (round == null) {
            return false;
        }
        for (int server = 0; server < serverCount; server++) {
            if (model.termOf(server) == start.term() && !model.holds("ackRound", round, server)) {
                model.take("ReceiveRound", "s", server, "d", round);
            }
        }
        int index = model.takeAtLowestIndex(isAsked ? "FinishAskedRead" : "FinishRead", leader, round);
        if (index != TracedModel.NONE) {
            completedAt.put(read.getKey(), index);
        }
        return index != TracedModel.NONE;
    }

    void answer(ObservedMember member, Deed.AnswerRead read) {
        advance();
        Integer index = completedAt.get(read.id());
        if (index == null || member.at(read.index()) < index) {
            throw member.forbidden(
                    "answers a read at index " + read.index(),
                    GuardSentences.of("RequestRead", "_").orElse(""));
        }
    }
}

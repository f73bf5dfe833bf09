package dev.binnacle.spec.replay;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Plays the reads of a trace. A trace shows the index of a round only in its answers, and does not say which round they
 * belong to. So a round starts one read of the model for each index that may be its own, and the model decides which of
 * these are allowed.
 */
final class TraceRounds {
    private record Read(int number, int index) {}

    /** @param refusals why the model has started no read at an index */
    private record Round(
            List<Read> reads, Map<Integer, Optional<ModelInterpreter.Obstacle>> refusals, Set<Integer> confirmers) {}

    private final TracedModel model;
    private final List<TraceStep> steps;
    private final Map<Integer, List<Round>> roundsByTerm = new HashMap<>();
    private final Map<Integer, Integer> finishCountByTerm = new HashMap<>();
    private final Map<Integer, Integer> readOfRequest = new HashMap<>();
    private final Map<Integer, Integer> newestReadAtIndex = new HashMap<>(); // of the completed reads
    private int readCount;

    TraceRounds(TracedModel model, List<TraceStep> steps) {
        this.model = model;
        this.steps = steps;
    }

    private List<Round> roundsOf(int server) {
        return roundsByTerm.computeIfAbsent(model.termOf(server), term -> new ArrayList<>());
    }

    private int nextRead() {
        model.world().state().setSize("read", readCount + 1);
        return readCount++;
    }

    /** @param position of the step that starts the round */
    boolean start(int server, int position) {
        var round = new Round(new ArrayList<>(), new HashMap<>(), new HashSet<>());
        roundsOf(server).add(round);
        for (int index : comingIndexes(server, position)) {
            int number = nextRead();
            if (model.take("StartRead", "s", server, "d", number, TracedModel.indexParameterOf("StartRead"), index)) {
                round.reads().add(new Read(number, index));
            } else {
                round.refusals().put(index, model.obstacle());
            }
        }
        if (round.reads().isEmpty()) { // it may never be answered
            int number = nextRead();
            int index = model.takeAtLowestIndex("StartRead", server, number);
            return index != TracedModel.NONE && round.reads().add(new Read(number, index));
        }
        return true;
    }

    /** The indexes of this leader's next answers, one for each of its open rounds. */
    private Set<Integer> comingIndexes(int server, int position) {
        Set<Integer> indexes = new LinkedHashSet<>();
        int openCount = Math.max(1, roundsOf(server).size() - finishCountByTerm.getOrDefault(model.termOf(server), 0));
        for (int i = position; i < steps.size() && openCount > 0; i++) {
            TraceStep step = steps.get(i);
            if (step.server() == server && step.action().equals("leader")) {
                break;
            } else if (step.server() == server && step.action().equals("finish-read")) {
                indexes.add(model.world().indexOf(step.argument(0)));
                openCount--;
            }
        }
        return indexes;
    }

    /** The server got a request of this round, or of a later one. */
    boolean confirm(int server, int round) {
        List<Round> rounds = roundsOf(server);
        if (round > rounds.size()) {
            return false;
        }
        for (int i = round - 1; i >= 0 && rounds.get(i).confirmers().add(server); i--) {
            for (Read read : rounds.get(i).reads()) {
                if (!model.take("ReceiveRound", "s", server, "d", read.number())) {
                    return false;
                }
            }
        }
        return true;
    }

    /** Ends all confirmed reads with this index. */
    boolean finish(int server, int index) {
        finishCountByTerm.merge(model.termOf(server), 1, Integer::sum);
        boolean hasFinished = false;
        for (Round round : roundsOf(server)) {
            if (round.refusals().containsKey(index)) {
                model.recallObstacle(round.refusals().getOrDefault(index, Optional.empty()));
            }
            for (Read read : round.reads()) {
                if (read.index() == index && model.holds("reading", server, read.number(), index)) {
                    model.take("ReceiveRound", "s", server, "d", read.number());
                    if (model.take("FinishRead", "s", server, "d", read.number())) {
                        newestReadAtIndex.merge(index, read.number(), Math::max);
                        hasFinished = true;
                    }
                }
            }
        }
        return hasFinished;
    }

    boolean request(String action, int server, int request) {
        int number = nextRead();
        readOfRequest.put(request, number);
        return model.take(action, "s", server, "d", number);
    }

    boolean finishAsked(int server, int request, int index) {
        Integer read = readOfRequest.get(request);
        if (read == null) {
            return false;
        }
        newestReadAtIndex.merge(index, read, Math::max);
        return model.take("ReceiveRound", "s", server, "d", read)
                && model.take(
                        "FinishAskedRead",
                        "s",
                        server,
                        "d",
                        read,
                        TracedModel.indexParameterOf("FinishAskedRead"),
                        index);
    }

    boolean answer(int server, int request, int index) {
        Integer read = readOfRequest.get(request);
        Integer later = newestReadAtIndex.get(index);
        return read != null
                && later != null
                && model.take("AnswerRead", "s", server, "d", read, "d2", later, "n", index);
    }
}

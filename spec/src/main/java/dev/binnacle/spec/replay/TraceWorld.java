package dev.binnacle.spec.replay;

import dev.binnacle.spec.logic.ProofModel;
import dev.binnacle.spec.observed.MemberStep;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * The values of a trace: terms, indexes, configurations and entries. Founding members may start with common entries. In
 * the model these are the first entry, which every log has, so indexes are counted from there.
 */
final class TraceWorld {
    private record EntryId(int index, int term) {}

    private final Interpretation state;
    private final Map<EntryId, Integer> entries = new HashMap<>();

    /** The voters after the entry with this index, for each entry that changes the configuration. */
    private final TreeMap<Integer, List<Integer>> votersFrom = new TreeMap<>();

    private int firstIndex;
    private int firstTerm;
    private int entryCount;

    TraceWorld(ProofModel model, List<TraceStep> steps, int serverCount) {
        this.state = new Interpretation(model.vocabulary());
        int termMax = 0;
        int indexMax = 0;
        for (TraceStep step : steps) {
            switch (step.action()) {
                case "found" -> {
                    firstIndex = step.argument(0);
                    firstTerm = 1;
                }
                case "begin" -> addVoters(0, step.arguments(), 0);
                case "change" -> addVoters(step.argument(0), step.arguments(), 1);
                case "state" -> {
                    termMax = Math.max(termMax, step.argument(1));
                    indexMax = Math.max(indexMax, step.argument(4));
                }
                default -> {}
            }
        }
        Configurations configurations = new Configurations(state);
        List<Integer> firstVoters = votersFrom.floorEntry(firstIndex) == null
                ? List.of()
                : votersFrom.floorEntry(firstIndex).getValue();
        configurations.add(numbers(firstVoters));
        votersFrom.tailMap(firstIndex, false).values().forEach(voters -> configurations.add(numbers(voters)));
        configurations.add(); // a change that no member has applied
        state.setSize("server", serverCount);
        state.setSize("term", termMax + 2);
        state.setSize("index", indexMax + 2);
        entryAt(firstIndex, firstTerm, 0);
    }

    /** The world of an observed run, whose first servers are its voters throughout. */
    TraceWorld(ProofModel model, int voterCount, List<MemberStep> steps) {
        this.state = new Interpretation(model.vocabulary());
        this.firstIndex = steps.get(0).log().lastIndex();
        this.firstTerm = steps.get(0).log().termAt(firstIndex);
        new Configurations(state).add(IntStream.range(0, voterCount).toArray());
        state.setSize("server", steps.stream().mapToInt(MemberStep::member).reduce(voterCount, Math::max));
        state.setSize("term", steps.stream().mapToInt(MemberStep::term).reduce(0, Math::max) + 2);
        state.setSize(
                "index", steps.stream().mapToInt(step -> step.log().lastIndex()).reduce(0, Math::max) + 2);
        entryAt(firstIndex, firstTerm, 0);
    }

    private void addVoters(int index, int[] arguments, int from) {
        List<Integer> voters = IntStream.of(arguments)
                .skip(from)
                .map(server -> server - 1)
                .boxed()
                .toList();
        if (!voters.isEmpty() || index > 0) {
            votersFrom.putIfAbsent(index, voters);
        }
    }

    private static int[] numbers(List<Integer> values) {
        return values.stream().mapToInt(Integer::intValue).toArray();
    }

    Interpretation state() {
        return state;
    }

    /** The index in the model. */
    int indexOf(int tracedIndex) {
        return Math.max(0, tracedIndex - firstIndex);
    }

    int tracedIndexOf(int index) {
        return index + firstIndex;
    }

    /** The entry with this index and term. Its configuration counts only if it is new. */
    int entryAt(int tracedIndex, int term, int config) {
        return entries.computeIfAbsent(new EntryId(tracedIndex, term), id -> {
            state.function("termOf").add(entryCount == 0 ? 0 : term);
            state.function("configOf").add(config);
            state.setSize("entry", entryCount + 1);
            return entryCount++;
        });
    }

    /** The term of an entry in the trace. */
    int termOf(int entry) {
        return entry == 0 ? firstTerm : state.function("termOf").get(entry);
    }

    int configOf(int entry) {
        return state.function("configOf").get(entry);
    }

    /**
     * Whether the configuration after this entry has these voters, according to the first member that applied it, and
     * differs from the one before by at most one voter.
     */
    boolean hasVoters(int tracedIndex, int entry, int... servers) {
        var known = votersFrom.floorEntry(tracedIndex);
        if (known == null) {
            return servers.length == 0;
        }
        List<Integer> voters =
                Arrays.stream(servers).map(server -> server - 1).boxed().toList();
        int changeCount = votersFrom
                .subMap(firstIndex, false, Math.max(tracedIndex, firstIndex), true)
                .size();
        var earlier = votersFrom.lowerEntry(known.getKey());
        return known.getValue().equals(voters)
                && changeCount == configOf(entry)
                && (earlier == null || differenceOf(earlier.getValue(), voters) <= 1);
    }

    /** Whether the first member to start with voters had these. */
    boolean hasFirstVoters(int... servers) {
        return differenceOf(
                        votersFrom.getOrDefault(0, List.of()),
                        Arrays.stream(servers).map(server -> server - 1).boxed().toList())
                == 0;
    }

    private static int differenceOf(List<Integer> one, List<Integer> other) {
        List<Integer> left = new ArrayList<>(one);
        left.removeAll(other);
        List<Integer> added = new ArrayList<>(other);
        added.removeAll(one);
        return left.size() + added.size();
    }
}

package dev.binnacle.system.e2e.clients;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The verdict on one sequence. Whatever a program still gets on one of the judges, which are other stores, it must get
 * on the tested store. The exception is an event that the program may not read: the tested store must withhold that.
 */
final class Comparison {
    private final List<Holding> tested;
    private final Map<String, List<String>> judgesByHolding = new LinkedHashMap<>();

    /** Notes what the programs of the judges have got until now. The tested ones may still catch up afterwards. */
    Comparison(List<Holding> tested, Map<String, List<Holding>> byJudge) {
        this.tested = tested;
        byJudge.forEach((judge, holdings) -> holdings.stream()
                .filter(Holding::isRequiredOfOthers)
                .forEach(holding -> judgesByHolding
                        .computeIfAbsent(holding.name(), name -> new ArrayList<>())
                        .add(judge)));
    }

    boolean lacksNothing() {
        return tested.stream().noneMatch(this::isMissing);
    }

    private boolean isMissing(Holding holding) {
        return judgesByHolding.containsKey(holding.name())
                && !holding.goesOn()
                && holding.kind() != Holding.Kind.WATCH_WITH_OLD_TOKEN;
    }

    /** Empty if the sequence has passed. */
    List<String> faults() {
        List<String> faults = new ArrayList<>();
        if (tested.stream().noneMatch(holding -> judgesByHolding.containsKey(holding.name()))) {
            faults.add("nothing was judged, because no program has got anything on a judge");
        }
        for (Holding holding : tested) {
            Outcome outcome = holding.outcome().get();
            if (holding.isForbidden() && (outcome == Outcome.GOES_ON || outcome == Outcome.GAP)) {
                faults.add(holding.name() + ": has got an event that it may not read");
            } else if (isMissing(holding)) {
                faults.add("%s: %s, but goes on with %s. %.220s"
                        .formatted(
                                holding.name(),
                                outcome.label(),
                                judgesByHolding.get(holding.name()),
                                holding.lastError().get()));
            }
        }
        return faults;
    }

    String summary() {
        return judgesByHolding.size() + " of " + tested.size() + " outcomes are required, and "
                + tested.stream().filter(Holding::isForbidden).count() + " forbidden";
    }

    /** One line for each holding, for the log. */
    String table() {
        return tested.stream()
                .map(holding -> String.join(
                        "\t",
                        holding.name(),
                        holding.isForbidden()
                                ? "forbidden"
                                : judgesByHolding
                                        .getOrDefault(holding.name(), List.of())
                                        .toString(),
                        holding.outcome().get().label(),
                        holding.lastError().get()))
                .collect(Collectors.joining("\n", "", "\n"));
    }
}

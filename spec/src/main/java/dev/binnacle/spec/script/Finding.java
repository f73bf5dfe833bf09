package dev.binnacle.spec.script;

import dev.binnacle.spec.invariant.InvariantViolation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The runs of a search that break the same rule first, or that end in the same way without breaking one. */
public final class Finding {
    /** Shrinking finds only a local minimum, so a few more violations are tried unless the result is this short. */
    private static final int SHORT_STEP_COUNT = 24;

    private static final int VIOLATION_COUNT_MAX = 6;
    private static final int GROWN_VOTER_COUNT_MAX = 5;
    private static final int LEADS_PER_SIZE = 6;
    private static final int STALL_COUNT_MAX = 3;
    private static final int OUTCOME_COUNT_MAX = 20;

    /** From the worst to the mildest. */
    public enum Verdict {
        HARM,
        STUCK,
        RULE_BROKEN,
        NOT_MODELLED,
        UNDECIDED
    }

    private final String rule;
    private final Verdict verdictWithoutHarm;

    /** Runs that end with the forbidden step, by their number of voters. A step may be harmless in some sizes. */
    private final Map<Integer, List<Trial>> leads = new TreeMap<>();

    private final List<Trial> stalled = new ArrayList<>();

    /** A sentence on each exception that the shrunk runs end with, by their outcomes. */
    private final Map<String, String> exceptions = new LinkedHashMap<>();

    private final Set<String> triedOutcomes = new HashSet<>();
    private @Nullable Trial violating;
    private int violationCount;
    private int runCount;

    Finding(String rule, Verdict verdictWithoutHarm) {
        this.rule = rule;
        this.verdictWithoutHarm = verdictWithoutHarm;
    }

    public String rule() {
        return rule;
    }

    /** Of the independent random runs; those that continue another run do not count. */
    public int runCount() {
        return runCount;
    }

    public Verdict verdict() {
        return violating != null ? Verdict.HARM : verdictWithoutHarm;
    }

    /** The shortest run that violates a property, or else the shortest that is stuck or has the forbidden step. */
    public ScriptRun shortestRun() {
        Comparator<Trial> byLength =
                Comparator.comparingInt(trial -> trial.moves().size());
        Trial shortest = Optional.ofNullable(violating)
                .or(this::shortestStall)
                .orElseGet(() -> ScriptShrinker.shrink(Collections.min(leads(), byLength)));
        shortest.repeated().repeated();
        return ScriptRun.of(shortest.cluster().raft(), shortest.script());
    }

    private Optional<Trial> shortestStall() {
        Trial shortest = null;
        for (Trial trial : stalled) {
            if (shortest == null || shortest.moves().size() > SHORT_STEP_COUNT / 2) {
                Trial small = ScriptShrinker.shrink(trial);
                shortest = shortest == null
                                || small.moves().size() < shortest.moves().size()
                        ? small
                        : shortest;
            }
        }
        return Optional.ofNullable(shortest);
    }

    /** What follows the same forbidden step in other runs than the shortest. */
    public List<String> otherExceptions() {
        String shown = violating == null ? "" : violating.outcome();
        return exceptions.entrySet().stream()
                .filter(exception -> !exception.getKey().equals(shown))
                .map(Map.Entry::getValue)
                .toList();
    }

    void countRun() {
        runCount++;
    }

    List<Trial> leads() {
        return leads.values().stream().flatMap(List::stream).toList();
    }

    /** Every second lead is shrunk. The others keep a history that the harm may need. */
    void addLead(Trial trial) {
        List<Trial> ofSize = leads.computeIfAbsent(trial.settings().voterCount(), any -> new ArrayList<>());
        if (ofSize.size() < LEADS_PER_SIZE && wantsViolation()) {
            Trial lead = trial.repeated().upToForbiddenStep();
            ofSize.add(ofSize.size() % 2 == 0 ? ScriptShrinker.shrinkQuickly(lead) : lead);
            addLarger(ofSize.get(ofSize.size() - 1));
        }
    }

    /** Random runs of larger clusters reach a rare step less often. */
    private void addLarger(Trial lead) {
        int voterCount = lead.settings().voterCount() + 1;
        if (voterCount <= GROWN_VOTER_COUNT_MAX
                && lead.cluster().raft().allows(voterCount)
                && leads.getOrDefault(voterCount, List.of()).size() < LEADS_PER_SIZE / 2) {
            Trial larger = lead.withFurtherVoter();
            if (larger.rule().equals(rule)) {
                addLead(larger);
            }
        }
    }

    boolean isShown() {
        return violating != null || !stalled.isEmpty() || !leads().isEmpty();
    }

    boolean wantsViolation() {
        return violationCount < VIOLATION_COUNT_MAX
                && (violating == null || violating.moves().size() > SHORT_STEP_COUNT);
    }

    /** Returns whether the run ends with an exception that no earlier one of this finding had. */
    boolean addsException(Trial trial) {
        return trial.violation().filter(Outcomes::isException).isPresent()
                && triedOutcomes.size() < OUTCOME_COUNT_MAX
                && triedOutcomes.add(trial.outcome());
    }

    boolean wantsStall() {
        return stalled.size() < STALL_COUNT_MAX;
    }

    /** Those with the fewest voters are shrunk first. */
    void addStall(Trial trial) {
        if (wantsStall()) {
            stalled.add(trial);
            stalled.sort(Comparator.comparingInt(each -> each.settings().voterCount()));
        }
    }

    void countViolation() {
        violationCount++;
    }

    /** Returns whether it is the shortest so far. */
    boolean addViolation(Trial small) {
        boolean isShortest =
                violating == null || small.moves().size() < violating.moves().size();
        violating = isShortest ? small : violating;
        small.violation()
                .filter(Outcomes::isException)
                .ifPresent(thrown -> exceptions.putIfAbsent(small.outcome(), InvariantViolation.describe(thrown)));
        return isShortest;
    }
}

package dev.binnacle.spec.script;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The runs of a search that break the same rule first, or that violate the same property without breaking one. */
public final class Finding {
    /** Shrinking finds only a local minimum, so a few more violations are tried unless the result is this short. */
    private static final int SHORT_STEP_COUNT = 24;

    private static final int VIOLATION_COUNT_MAX = 6;
    private static final int GROWN_VOTER_COUNT_MAX = 5;
    private static final int LEADS_PER_SIZE = 6;

    /** From the worst to the mildest. */
    public enum Verdict {
        HARM,
        RULE_BROKEN,
        NOT_MODELLED
    }

    private final String rule;
    private final boolean isUnmodelled;

    /** Runs that end with the forbidden step, by their number of voters. A step may be harmless in some sizes. */
    private final Map<Integer, List<Trial>> leads = new TreeMap<>();

    private @Nullable Trial violating;
    private int violationCount;
    private int runCount;

    Finding(String rule, boolean isUnmodelled) {
        this.rule = rule;
        this.isUnmodelled = isUnmodelled;
    }

    public String rule() {
        return rule;
    }

    /** Of the independent random runs; those that continue another run do not count. */
    public int runCount() {
        return runCount;
    }

    public Verdict verdict() {
        return violating != null ? Verdict.HARM : isUnmodelled ? Verdict.NOT_MODELLED : Verdict.RULE_BROKEN;
    }

    /** The shortest run that violates a property, or else the shortest with the forbidden step. */
    public ScriptRun shortestRun() {
        Trial shortest = violating != null
                ? violating
                : ScriptShrinker.shrink(leads().stream()
                        .min(Comparator.comparingInt(lead -> lead.moves().size()))
                        .orElseThrow());
        shortest.repeated().repeated();
        return ScriptRun.of(shortest.cluster().raft(), shortest.script());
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
        return violating != null || !leads().isEmpty();
    }

    boolean wantsViolation() {
        return violationCount < VIOLATION_COUNT_MAX
                && (violating == null || violating.moves().size() > SHORT_STEP_COUNT);
    }

    void countViolation() {
        violationCount++;
    }

    /** Returns whether it is the shortest so far. */
    boolean addViolation(Trial small) {
        boolean isShortest =
                violating == null || small.moves().size() < violating.moves().size();
        violating = isShortest ? small : violating;
        return isShortest;
    }
}

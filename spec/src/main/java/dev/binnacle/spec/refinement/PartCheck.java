package dev.binnacle.spec.refinement;

import static dev.binnacle.spec.smt.Exprs.and;
import static dev.binnacle.spec.smt.Exprs.not;

import dev.binnacle.spec.bytecode.Conditions;
import dev.binnacle.spec.replay.GuardSentences;
import dev.binnacle.spec.smt.Question;
import dev.binnacle.spec.smt.Solver;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Asks the solver about the conditions of one part, in their order, up to the first that fails. */
final class PartCheck {
    private static final String CREATION = "new ";
    private static final String VIOLATED = "VIOLATED";

    private final String name;
    private final Part part;
    private final Solver solver;
    private final Set<String> reached;
    private final Set<String> created = new HashSet<>();

    /** {@code reached} collects the actions that are possible in any part. */
    PartCheck(String name, Part part, Solver solver, Set<String> reached) {
        this.name = name;
        this.part = part;
        this.solver = solver;
        this.reached = reached;
    }

    /** Asks only about the goals whose name or place has this text. Returns the first that fails. */
    Optional<String> failureOf(String text) {
        for (Conditions.Condition condition : part.conditions()) {
            boolean isAsked = isGoal(condition) && (condition.name() + condition.trace()).contains(text);
            Optional<String> failure = isAsked ? checkGoal(condition, false) : Optional.empty();
            if (failure.isPresent()) {
                return failure;
            }
            keep(condition);
        }
        return Optional.empty();
    }

    /** No lemma rests on another one of its part, so each can be tested alone. */
    private void keep(Conditions.Condition condition) {
        if (condition.kind() != Conditions.Kind.LEMMA) {
            solver.assume(condition.onPath());
        }
    }

    /** @param writesAllGoals whether the solver's transcript also gets the goals after a failure */
    CodeProof.Report run(boolean isStart, boolean writesAllGoals) {
        List<Conditions.Condition> all = part.conditions();
        List<String> failures = new ArrayList<>();
        for (Conditions.Condition condition : all) {
            if (failures.isEmpty()) {
                check(condition, isStart).ifPresent(failures::add);
            } else if (!writesAllGoals) {
                break;
            } else if (isGoal(condition)) {
                solver.writeGoal(titleOf(condition), failing(condition));
            }
            keep(condition);
        }
        List<String> assumed =
                failures.stream().anyMatch(each -> each.startsWith(VIOLATED)) ? part.assumed() : List.of();
        return new CodeProof.Report(1, (int) all.stream().filter(this::isGoal).count(), failures, reached, assumed);
    }

    private Optional<String> check(Conditions.Condition condition, boolean isStart) {
        if (condition.kind() == Conditions.Kind.REACHED && part.pass() == Part.Pass.INVARIANT) {
            return checkReached(condition, isStart);
        } else if (condition.kind() == Conditions.Kind.PREMISE
                && solver.excludes(and(condition.state().path()))) {
            return Optional.of("VACUOUS in " + name + ": " + condition.name()
                    + ": no execution with its premises reaches the end");
        }
        return isGoal(condition) ? checkGoal(condition, true) : Optional.empty();
    }

    private String titleOf(Conditions.Condition goal) {
        return name + ": " + goal.name()
                + (goal.trace().isEmpty() ? "" : ", at " + goal.trace().getFirst());
    }

    private boolean isGoal(Conditions.Condition condition) {
        return condition.kind() == (part.pass() == Part.Pass.LEMMAS ? Conditions.Kind.LEMMA : Conditions.Kind.GOAL);
    }

    private Optional<String> checkReached(Conditions.Condition condition, boolean isStart) {
        String what = condition.name();
        if (what.startsWith(CREATION)) {
            return isStart && created.add(what)
                    ? Optional.empty()
                    : Optional.of("UNKNOWN CODE in " + name + ": " + what + ", of which the proof knows only one");
        } else if (reached.contains(what)) {
            return Optional.empty();
        }
        boolean isPossible = solver.isPossible(part.question(condition.formula(), condition));
        if (what.equals(CodeProof.END)) {
            return isPossible ? Optional.empty() : Optional.of("VACUOUS: no path of " + name + " reaches its end");
        } else if (isPossible) {
            reached.add(what);
        }
        return Optional.empty();
    }

    private Question failing(Conditions.Condition goal) {
        return part.question(not(goal.formula()), goal);
    }

    private Optional<String> checkGoal(Conditions.Condition goal, boolean isExplained) {
        Solver.Verdict verdict = solver.askGoal(titleOf(goal), failing(goal));
        if (verdict == Solver.Verdict.IMPOSSIBLE) {
            return Optional.empty();
        }
        StringBuilder text = new StringBuilder(verdict == Solver.Verdict.POSSIBLE ? VIOLATED : "UNKNOWN");
        text.append(" in ").append(name).append(": ").append(goal.name());
        goal.trace().forEach(line -> text.append("\n    at ").append(line));
        if (isExplained && verdict == Solver.Verdict.POSSIBLE) {
            Optional<TakenAction> action = part.actionOf(goal);
            action.ifPresent(taken -> text.append(failingGuards(taken)));
            text.append(part.counterexampleOf(goal).describe(solver, failing(goal), action));
        }
        return Optional.of(text.toString());
    }

    /** No guard is assumed for a later one here, so the first that fails hides no other. */
    private String failingGuards(TakenAction taken) {
        StringBuilder text = new StringBuilder("\nThe guards that can fail:");
        for (TakenAction.Guard guard : taken.guards()) {
            if (solver.ask(failing(guard.goal())) != Solver.Verdict.IMPOSSIBLE) {
                text.append("\n  ").append(guard.formula());
                GuardSentences.of(taken.action().name(), guard.formula().toString())
                        .ifPresent(sentence -> text.append("  ").append(sentence));
            }
        }
        return text.toString();
    }
}

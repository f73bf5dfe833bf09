package dev.binnacle.spec.smt;

import com.microsoft.z3.Context;
import com.microsoft.z3.Native;
import dev.binnacle.spec.smt.Instances.Depths;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Z3, with premises that grow. It gets the same text that a second solver can check. */
public final class Solver implements AutoCloseable {
    /** For one answer, in units of the solver's work, so that results do not depend on the machine. */
    private static final int WORK_MAX = 1_000_000_000;

    /** Most questions need few instances, and each needless one slows the solver down. So it gets more step by step. */
    private static final List<Depths> DEPTHS =
            List.of(new Depths(1, 0, 0), new Depths(2, 1, 0), new Depths(2, 2, 1), new Depths(3, 3, 2));

    /** A wish for an example is given up after this much work. */
    private static final int WISH_WORK_MAX = 20_000_000;

    private static final String END_OF_QUESTION = "(pop 1)\n";

    /** Whether a formula can be true together with the premises. */
    public enum Verdict {
        POSSIBLE,
        IMPOSSIBLE,
        UNKNOWN
    }

    private final Context context = new Context();
    private final Script script = new Script();
    private final Map<List<Expr>, Expr> bodies = new HashMap<>();
    private final Consumer<String> transcript;

    /** {@code transcript} gets the premises, and the question of each goal with its name, whatever the answer. */
    public Solver(Consumer<String> transcript) {
        this.transcript = transcript;
        // It decides only what matters on the present path, and uses its older and here faster solver for arithmetic.
        evaluate("(set-option :auto_config false)(set-option :smt.case_split 3)(set-option :smt.arith.solver 2)");
        transcript.accept(Script.LOGIC);
    }

    public void assume(Expr formula) {
        record(script.define(List.of(formula)));
        record(script.assume(formula));
    }

    /** A formula is possible if it is so with the most instances. This is no part of the transcript. */
    public Verdict ask(Question question) {
        return answer(question).verdict();
    }

    /** As {@link #ask}, for the negation of a goal. */
    public Verdict askGoal(String name, Question question) {
        Answer answer = answer(question);
        transcript.accept(Export.titleOf(name) + answer.question() + END_OF_QUESTION);
        return answer.verdict();
    }

    /** Adds a goal to the transcript, with the most instances, and asks nothing. */
    public void writeGoal(String name, Question question) {
        String text = script.ask(formulasOf(question, DEPTHS.getLast()));
        transcript.accept(Export.titleOf(name) + text + END_OF_QUESTION);
    }

    private record Answer(String question, Verdict verdict) {}

    private Answer answer(Question question) {
        Answer answer = new Answer("", Verdict.UNKNOWN);
        List<Expr> formulas = List.of();
        for (Depths depths : DEPTHS) {
            List<Expr> more = formulasOf(question, depths);
            if (more.size() == formulas.size() && answer.verdict() == Verdict.POSSIBLE) {
                continue;
            }
            formulas = more;
            String text = script.ask(formulas);
            answer = new Answer(text, check(text));
            evaluate(END_OF_QUESTION);
            if (answer.verdict() != Verdict.POSSIBLE) {
                break;
            }
        }
        return answer;
    }

    /** This is no part of the transcript. */
    public boolean isPossible(Question question) {
        Verdict verdict = check(script.ask(formulasOf(question, DEPTHS.getLast())));
        evaluate(END_OF_QUESTION);
        return verdict == Verdict.POSSIBLE;
    }

    /** A quick test that uses no instances of quantifiers. It counts "unknown" as excluded. */
    public boolean excludes(Expr formula) {
        record(script.define(List.of(formula)));
        Verdict verdict = check(script.ask(List.of(formula)));
        evaluate(END_OF_QUESTION);
        return verdict != Verdict.POSSIBLE;
    }

    private List<Expr> formulasOf(Question question, Depths depths) {
        List<Expr> formulas = new ArrayList<>(List.of(question.formula(), question.path()));
        formulas.addAll(Instances.lemmasFor(question, depths, bodies));
        record(script.define(formulas));
        return formulas;
    }

    private Verdict check(String question) {
        return check(question, WORK_MAX);
    }

    private Verdict check(String question, int workMax) {
        return switch (evaluate("(set-option :rlimit " + workMax + ")" + question + "(set-option :rlimit 0)")) {
            case "sat" -> Verdict.POSSIBLE;
            case "unsat" -> Verdict.IMPOSSIBLE;
            default -> Verdict.UNKNOWN;
        };
    }

    /** Adds as many wishes as are possible together with the formulas, the earlier ones first. */
    private void grant(List<Expr> wishes, List<Expr> formulas) {
        Verdict verdict = check(
                script.ask(Stream.concat(formulas.stream(), wishes.stream()).toList()), WISH_WORK_MAX);
        evaluate(END_OF_QUESTION);
        if (verdict == Verdict.POSSIBLE) {
            formulas.addAll(wishes);
        } else if (wishes.size() > 1) {
            grant(wishes.subList(0, wishes.size() / 2), formulas);
            grant(wishes.subList(wishes.size() / 2, wishes.size()), formulas);
        }
    }

    /** The values of {@code shown} in an example for a possible question, which satisfies the wishes where it can. */
    public List<String> exampleOf(Question question, List<Expr> wishes, List<Expr> shown) {
        List<Expr> formulas = formulasOf(question, DEPTHS.getLast());
        record(script.define(wishes));
        record(script.define(shown));
        grant(wishes, formulas);
        List<String> values = new ArrayList<>();
        if (evaluate(script.ask(formulas)).equals("sat")) {
            for (Expr expr : shown) {
                // The answer is ((name value)), and a negative number is (- 1).
                String[] words = evaluate(script.valueOf(expr))
                        .replace("(- ", "-")
                        .replaceAll("[()]", "")
                        .split("\\s+", -1);
                values.add(words[words.length - 1]);
            }
        }
        evaluate(END_OF_QUESTION);
        return values;
    }

    private void record(String commands) {
        transcript.accept(commands);
        evaluate(commands);
    }

    private String evaluate(String commands) {
        String output = Native.evalSmtlib2String(context.nCtx(), commands).strip();
        if (output.contains("(error")) {
            throw new IllegalStateException("the solver rejects a command: " + output);
        }
        return output;
    }

    @Override
    public void close() {
        context.close();
    }
}

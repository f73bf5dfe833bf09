package dev.binnacle.spec.smt;

import com.microsoft.z3.Context;
import com.microsoft.z3.Native;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Z3, with premises that grow. It gets the same text that a second solver can check. */
public final class Solver implements AutoCloseable {
    /** In units of the solver's work, so that results do not depend on the machine. */
    private static final int WORK_MAX = 400_000_000;

    /** Whether a formula can be true together with the premises. */
    public enum Verdict {
        POSSIBLE,
        IMPOSSIBLE,
        UNKNOWN
    }

    /**
     * The answer to a question.
     *
     * @param values if the formula is possible: an example of the values that were asked for
     */
    public record Answer(Verdict verdict, List<String> values) {}

    private final Context context = new Context();
    private final Script script = new Script();
    private final Consumer<String> transcript;

    /** {@code transcript} gets the premises, and the questions whose answer is "impossible". */
    public Solver(Consumer<String> transcript) {
        this.transcript = transcript;
        // The older solver for arithmetic takes half the time for these questions.
        evaluate("(set-option :rlimit " + WORK_MAX + ")" + "(set-option :smt.arith.solver 2)" + Script.LOGIC);
        transcript.accept(Script.LOGIC);
    }

    public void assume(Expr formula) {
        String text = script.assume(formula);
        transcript.accept(text);
        evaluate(text);
    }

    public Answer ask(Expr formula, Supplier<List<Expr>> shown) {
        String question = script.ask(formula);
        Verdict verdict = switch (evaluate(question)) {
            case "sat" -> Verdict.POSSIBLE;
            case "unsat" -> Verdict.IMPOSSIBLE;
            default -> Verdict.UNKNOWN;
        };
        List<String> values = verdict == Verdict.POSSIBLE ? valuesOf(shown.get()) : List.of();
        evaluate(Script.END_OF_QUESTION);
        if (verdict == Verdict.IMPOSSIBLE) {
            transcript.accept(question + Script.END_OF_QUESTION);
        }
        return new Answer(verdict, values);
    }

    /** This is no part of the transcript. */
    public boolean isPossible(Expr formula) {
        String answer = evaluate(script.ask(formula));
        evaluate(Script.END_OF_QUESTION);
        return answer.equals("sat");
    }

    private List<String> valuesOf(List<Expr> shown) {
        List<String> values = new ArrayList<>();
        if (!shown.isEmpty() && evaluate(script.askAgainFor(shown)).equals("sat")) {
            for (Expr expr : shown) {
                // The answer is ((name value)), and a negative number is (- 1).
                String[] words = evaluate(script.valueOf(expr))
                        .replace("(- ", "-")
                        .replaceAll("[()]", "")
                        .split("\\s+", -1);
                values.add(words[words.length - 1]);
            }
        }
        return values;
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

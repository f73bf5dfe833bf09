package dev.binnacle.spec.adapter;

import dev.binnacle.spec.observed.Deed;
import dev.binnacle.spec.observed.LogTerms;
import dev.binnacle.spec.observed.MemberStep;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Writes the step of an adapted member as lines of a trace, from which the page is drawn. */
final class StepLines {
    private StepLines() {}

    /** The base index, the base term and the entries. */
    static String wordsOf(LogTerms log) {
        return baseOf(log) + " " + log.runsFrom(log.baseIndex() + 1);
    }

    private static String baseOf(LogTerms log) {
        return log.baseIndex() + " " + log.termAt(log.baseIndex());
    }

    static String startOf(MemberStep step, int voterCount) {
        String voters =
                IntStream.rangeClosed(1, voterCount).mapToObj(Integer::toString).collect(Collectors.joining(","));
        return "start " + step.term() + " " + step.vote() + " " + wordsOf(step.log()) + " " + voters + " - applied 0 "
                + voters;
    }

    /** @param isComplete false if the member crashes within the step, so that its writes may not be on disk */
    static List<String> of(
            String input, MemberStep before, MemberStep step, List<SentMessage> sent, boolean isComplete) {
        LogTerms log = step.log();
        List<String> parts = new ArrayList<>(List.of(input));
        if (!step.isStart() && log.baseIndex() > before.log().baseIndex()) {
            parts.add(
                    step.restores(before.log())
                            ? "restored " + baseOf(log)
                            : "snapshot-taken " + log.baseIndex() + " " + log.baseIndex());
        }
        var outputs = new StringBuilder(parts.removeLast());
        int first = Math.max(log.firstMissingIn(before.log()), log.baseIndex() + 1);
        if (!step.isStart() && first <= log.lastIndex()) {
            outputs.append(" ; persist 1 - - " + first + " " + log.runsFrom(first));
        }
        sent.forEach(message -> outputs.append(" ; send ").append(message.traced()));
        addResults(step, outputs);
        parts.replaceAll(part -> lineOf(part, before));
        parts.add(lineOf(outputs.toString(), step));
        if (isComplete && (!step.isStart() || !sent.isEmpty())) {
            parts.add(lineOf("persisted 1", step));
        }
        return parts;
    }

    private static void addResults(MemberStep step, StringBuilder outputs) {
        int nextIndex = -1;
        for (Deed deed : step.deeds()) {
            if (deed instanceof Deed.Apply apply && step.log().termAt(apply.index()) != LogTerms.ABSENT) {
                outputs.append(apply.index() == nextIndex ? "," : " ; apply " + apply.index() + " ");
                outputs.append("1x").append(step.log().termAt(apply.index()));
                nextIndex = apply.index() + 1;
            } else if (deed instanceof Deed.AnswerRead read) {
                outputs.append(" ; serve-read " + read.id() + " " + read.index());
                nextIndex = -1;
            }
        }
    }

    static String lineOf(String parts, MemberStep state) {
        return state.member() + " " + parts + " = " + state.role() + " " + state.term() + " " + state.vote() + " "
                + state.commitIndex() + " " + state.log().lastIndex() + " 0";
    }
}

package dev.binnacle.spec.trace;

import dev.binnacle.spec.observed.LogTerms;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * One line of a trace. {@link TraceGrammar} defines its words.
 *
 * @param source file and line, for messages
 * @param input name and fields of the input
 * @param outputs name and fields of each output
 * @param state the fields after {@code =}: role, term, vote, commit index, last index, leader
 */
public record TraceLine(
        String source, long member, List<String> input, List<List<String>> outputs, List<String> state) {
    private static final int NUMBER_MAX = 1_000_000_000;

    /** @throws IllegalArgumentException if the text is not a valid line, with its source and the reason */
    public static TraceLine parse(String source, String text) {
        int equals = text.lastIndexOf(" = ");
        if (equals < 0) {
            throw new IllegalArgumentException(source + ": not a line of a trace: it has no ' = ' part: " + text);
        }
        List<List<String>> parts = new ArrayList<>();
        for (String part : text.substring(0, equals).split(" ; ", -1)) {
            parts.add(Arrays.asList(part.strip().split(" ", -1)));
        }
        List<String> state = Arrays.asList(text.substring(equals + 3).split(" ", -1));
        List<String> first = parts.get(0);
        try {
            TraceGrammar.check(first, parts.subList(1, parts.size()), state);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(source + ": " + e.getMessage() + ". The line is: " + text, e);
        }
        return new TraceLine(
                source,
                Long.parseLong(first.get(0)),
                first.subList(1, first.size()),
                parts.subList(1, parts.size()),
                state);
    }

    /** @throws IllegalArgumentException if the term or index is too large for the models */
    int number(String word) {
        return checked(Long.parseLong(word));
    }

    private int checked(long number) {
        if (Math.abs(number) > NUMBER_MAX) {
            throw new IllegalArgumentException(
                    source + ": the models count only up to " + NUMBER_MAX + ", not to " + number);
        }
        return (int) number;
    }

    LogTerms entries(String baseIndex, String baseTerm, String runs) {
        return extended(LogTerms.after(number(baseIndex), number(baseTerm)), runs);
    }

    LogTerms extended(LogTerms log, String runs) {
        LogTerms longer = log;
        for (TermRuns run : TermRuns.split(runs)) {
            longer = longer.plus(checked(run.count()), checked(run.lastTerm()));
            checked(longer.lastIndex());
        }
        return longer;
    }

    public String kind() {
        return input.get(0);
    }

    public boolean isStart() {
        return kind().equals("start");
    }

    public boolean isReceipt() {
        return kind().equals("receive");
    }

    /** Name and fields of the received message. */
    public List<String> message() {
        return input.subList(1, input.size());
    }

    /** Name and fields of each sent message. */
    List<List<String>> sent() {
        return outputs.stream()
                .filter(output -> output.get(0).equals("send"))
                .map(output -> output.subList(1, output.size()))
                .toList();
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder().append(member).append(' ').append(String.join(" ", input));
        outputs.forEach(output -> text.append(" ; ").append(String.join(" ", output)));
        return text.append(" = ").append(String.join(" ", state)).toString();
    }
}

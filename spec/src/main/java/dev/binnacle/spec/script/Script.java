package dev.binnacle.spec.script;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A run of the core as a list of steps.
 *
 * @param lineNumbers of the steps in {@code text}
 */
public record Script(ClusterSettings settings, List<Step> steps, List<Integer> lineNumbers, String text) {
    /** The names of the scripts that are part of this module. */
    public static final List<String> SHIPPED =
            List.of("figure-8", "stale-read", "single-server-change", "pre-vote", "figure-7");

    public static Script of(ClusterSettings settings, List<Step> steps) {
        return new Script(
                settings,
                List.copyOf(steps),
                IntStream.range(2, steps.size() + 2).boxed().toList(),
                steps.stream().map(Step::toString).collect(Collectors.joining("\n", settings + "\n", "\n")));
    }

    public static Script shipped(String name) {
        try (InputStream in = Script.class.getResourceAsStream(name + ".script")) {
            return parse(new String(Objects.requireNonNull(in, name).readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** @throws IllegalArgumentException if the text is not a script, with the line and the reason */
    public static Script parse(String text) {
        ClusterSettings settings = ClusterSettings.DEFAULT;
        List<Step> steps = new ArrayList<>();
        List<Integer> lineNumbers = new ArrayList<>();
        List<String> lines = text.lines().toList();
        for (int number = 1; number <= lines.size(); number++) {
            String line = lines.get(number - 1).replaceFirst("#.*", "").strip();
            List<String> words = List.of(line.split("\\s+", -1));
            try {
                if (words.get(0).equals("cluster") && !steps.isEmpty()) {
                    throw new IllegalArgumentException("the line 'cluster' must come before the first step");
                } else if (words.get(0).equals("cluster")) {
                    for (String setting : words.subList(1, words.size())) {
                        settings = settings.with(setting);
                    }
                } else if (!line.isEmpty()) {
                    steps.add(Step.parse(line));
                    lineNumbers.add(number);
                }
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException("line " + number + ": " + e.getMessage(), e);
            }
        }
        if (steps.isEmpty()) {
            throw new IllegalArgumentException("the script has no step; begin with 'timeout m1'");
        }
        return new Script(settings, List.copyOf(steps), List.copyOf(lineNumbers), text);
    }
}

package dev.binnacle.spec.bytecode;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Draws small methods of Java from a grammar, in which {@code <name>} stands for any line of that rule. Ints may
 * overflow, and a method may throw. Longs stay small, because the executor takes them not to overflow.
 */
final class ProgramGenerator {
    /** The first lines of each rule name no rule, so that drawing ends. */
    private static final int FINAL_LINE_COUNT = 3;

    private static final int DEPTH_MAX = 4;
    private static final int STATEMENT_COUNT = 5;
    private static final Pattern RULE_NAME = Pattern.compile("<([a-z]+)>");

    private final Map<String, List<String>> rules = new HashMap<>();
    private int loopCount;

    ProgramGenerator() throws IOException {
        List<String> lines = new ArrayList<>();
        for (String line : Files.readAllLines(Path.of("src/test/resources/programs.txt"))) {
            if (line.startsWith(" ")) {
                lines.add(line.strip());
            } else if (!line.isEmpty() && !line.startsWith("#")) {
                lines = rules.computeIfAbsent(line, any -> new ArrayList<>());
            }
        }
    }

    List<String> linesOf(String rule) {
        return Objects.requireNonNull(rules.get(rule), rule);
    }

    String statements(long seed) {
        return expand("<statement>\n".repeat(STATEMENT_COUNT), 0, new SplittableRandom(seed));
    }

    /** The class {@code generated.Programs}, with a method {@code run0}, {@code run1} and so on for each body. */
    String classWith(List<String> bodies) {
        String method = String.join("\n", linesOf("method"));
        String methods = IntStream.range(0, bodies.size())
                .mapToObj(i -> method.replace("NAME", "run" + i).replace("BODY", bodies.get(i)))
                .collect(Collectors.joining("\n"));
        return String.join("\n", linesOf("class")).replace("METHODS", methods);
    }

    private String expand(String line, int depth, SplittableRandom random) {
        return RULE_NAME.matcher(line.replace("COUNTER", "k" + loopCount++)).replaceAll(name -> {
            List<String> lines = linesOf(name.group(1));
            int bound = random.nextInt(DEPTH_MAX) < depth ? FINAL_LINE_COUNT : lines.size();
            return expand(lines.get(random.nextInt(bound)), depth + 1, random);
        });
    }
}

package dev.binnacle.ci;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** The command line. Its first word is {@code gate} or {@code night}, which the scripts in {@code .ci} add. */
record Options(Form form, Task task, List<String> names, boolean isOnlyFailed, Optional<String> since) {
    static final String HELP = """
            Without arguments, all checks run. Each argument narrows the choice; what a chosen check needs runs too.
              NAME...         these checks or parts
              --failed        the checks that have failed or not ended since they were last chosen, with the same seeds
              --since COMMIT  the checks that the changes since this commit can affect
              --short         for .ci/extended: the smallest sizes, which show that the checks still work
              --parts         print the names of the parts in JSON, for a workflow
              --write-page    write the table into impl/system-tests/README.md
            BINNACLE_SEED names the first of the new seeds.
            """;

    enum Task {
        RUN,
        PRINT_HELP,
        PRINT_PARTS,
        WRITE_PAGE
    }

    Options {
        names = List.copyOf(names);
    }

    static Options parse(List<String> arguments) {
        Deque<String> words = new ArrayDeque<>(arguments);
        Form form = "night".equals(words.poll()) ? Form.NIGHT : Form.GATE;
        Task task = Task.RUN;
        List<String> names = new ArrayList<>();
        boolean isOnlyFailed = false;
        Optional<String> since = Optional.empty();
        while (!words.isEmpty()) {
            String word = words.remove();
            switch (word) {
                case "-h", "--help" -> task = Task.PRINT_HELP;
                case "--parts" -> task = Task.PRINT_PARTS;
                case "--write-page" -> task = Task.WRITE_PAGE;
                case "--failed" -> isOnlyFailed = true;
                case "--since" -> since = Optional.of(commitIn(words));
                case "--short" -> form = shortened(form);
                default -> names.add(word);
            }
        }
        return new Options(form, task, names, isOnlyFailed, since);
    }

    private static String commitIn(Deque<String> words) {
        if (words.isEmpty() || words.element().startsWith("-")) {
            throw new IllegalArgumentException("--since needs a commit, such as main");
        }
        return words.remove();
    }

    private static Form shortened(Form form) {
        if (form == Form.GATE) {
            throw new IllegalArgumentException("the gate has one size; --short is for .ci/extended");
        }
        return Form.SHORT;
    }
}

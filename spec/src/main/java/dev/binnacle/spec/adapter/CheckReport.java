package dev.binnacle.spec.adapter;

import dev.binnacle.cli.ExitCodes;
import dev.binnacle.cli.JUnitXml;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The results of checking a Raft, for the console, the exit code and JUnit's XML. */
public final class CheckReport {
    private record Result(String name, int exitCode, List<String> lines) {}

    private final Consumer<String> console;
    private final List<Result> results = new ArrayList<>();

    public CheckReport(Consumer<String> console) {
        this.console = console;
    }

    /** Prints the lines, of which the first is the verdict. */
    public void add(String name, int exitCode, List<String> lines) {
        lines.forEach(console);
        results.add(new Result(name, exitCode, lines));
    }

    /** An error comes before a failure, and that before an undecided result. */
    public int exitCode() {
        return Stream.of(ExitCodes.ERROR, ExitCodes.FAILURE, ExitCodes.UNDECIDED)
                .filter(code -> countOf(code) > 0)
                .findFirst()
                .orElse(ExitCodes.SUCCESS);
    }

    private long countOf(int exitCode) {
        return results.stream().filter(result -> result.exitCode() == exitCode).count();
    }

    /** Each result is a test case. One without a verdict is an error. */
    public String junitXml() {
        return new JUnitXml(
                        "binnacle simulate",
                        null,
                        null,
                        results.stream().map(CheckReport::caseOf).toList())
                .text();
    }

    private static JUnitXml.TestCase caseOf(Result result) {
        JUnitXml.Outcome outcome = switch (result.exitCode()) {
            case ExitCodes.SUCCESS -> JUnitXml.Outcome.PASSED;
            case ExitCodes.FAILURE -> JUnitXml.Outcome.FAILED;
            default -> JUnitXml.Outcome.ERROR;
        };
        return new JUnitXml.TestCase("raft", result.name(), null, outcome, result.lines());
    }
}

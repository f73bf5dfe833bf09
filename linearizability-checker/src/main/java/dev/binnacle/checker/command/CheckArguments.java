package dev.binnacle.checker.command;

import dev.binnacle.checker.CheckOptions;
import dev.binnacle.history.History;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The parsed command line. Not picocli, as in the other commands: it takes 140 ms to load and parse, and a small check
 * takes 50 (measured with the cache of classes that {@code ./binnacle} creates).
 */
final class CheckArguments {
    static final String USAGE = """
            usage: binnacle check FILE... [options]

            Checks whether histories are linearizable: whether an order of the operations that respects real time
            explains every result. FILE is a run of Jepsen (its directory, or the history as EDN, JSON, text, log,
            console output or test.jepsen), porcupine key-value lines, Plume's text, JSON lines, or a directory of
            etcd's robustness tests, compressed or not; - is the standard input. docs/checking/checker.md leads
            to the formats, models and anomalies.

              --model NAME         what the history must satisfy (--models lists the names; default: inferred), or the
                                   name of a class that implements Specification
              --class-path PATH    where that class is, such as target/classes:lib/model.jar
              --initial VALUE      initial value of registers and counters, total of a bank, in EDN or JSON,
                                   such as 0, false, '"0"' or '[1 2]' (default: absent)
              --consistency MODEL  for transactions: such as snapshot-isolation or serializable (default:
                                   strict-serializable); all anomalies are reported
                                   for registers: sequential or causal (default: linearizable)
                                   for queues and logs: at-least-once, at-most-once or exactly-once, and an order
                                   if one is promised, as in at-least-once,per-sender or exactly-once,total
                                   for a class: sequential (default: linearizable)
              --rename OLD=NEW     give a function the name that the model has for it, such as fetch=read,store=write
              --count-nil-reads    in Jepsen's formats: a read of nil differs from the --initial value (default
                                   without --consistency: it stands for that value until the first write)
              --time-limit TIME    for each file, such as 500ms, 60s or 5m (default: 60s)
              --memory-limit SIZE  for the search, such as 512m (default: a third of the heap)
              --threads N          number of threads (default: the number of processors)
              --report FILE.html   write the report for every verdict, with a number in the name if there are several
                                   files (default: only unless linearizable, in the temporary folder)
              --json FILE          write all verdicts as JSON
              --junit FILE         write all verdicts as JUnit XML
              --summary FILE       append a short summary in Markdown, such as to "$GITHUB_STEP_SUMMARY"
              --github             print annotations for GitHub Actions
              --quiet              print only the verdicts, and write no report by default
              --models             list the models with their calls and results, and the consistency models, and exit
              --benchmark DIR PORCUPINE [OPERATIONS_MAX [SECONDS [CELLS]]]
                                   (as the only option) compare the speed with porcupine; writes table.csv and
                                   table.svg

            examples:
              binnacle check history.edn                              Jepsen's history, model inferred
              binnacle check store/latest --report page.html          Jepsen's latest run, with the report as a page
              binnacle check --consistency snapshot-isolation append.edn
              binnacle check --model total-queue store/latest         did every confirmed message come out?
              binnacle check --model mutex lock.jsonl --time-limit 5m
              binnacle check results/* --junit verdicts.xml --github  in continuous integration
              binnacle check /tmp/TestRobustness/1734/                directory of etcd's robustness tests

            exit code: 0 linearizable or valid, 1 violation, 2 undecided or not fully judged, 3 bad input
            """;

    private final List<Path> files = new ArrayList<>();
    private final Map<String, String> renames = new HashMap<>();
    private String model = "";
    private String consistency = "";
    private String classPath = "";
    private String initial = "nil";
    private long timeLimitNs = 60_000_000_000L;
    private long memoryLimitBytes = Runtime.getRuntime().maxMemory() / 3;
    private int threads = Runtime.getRuntime().availableProcessors();
    private Optional<Path> report = Optional.empty();
    private Optional<Path> json = Optional.empty();
    private Optional<Path> junit = Optional.empty();
    private Optional<Path> summary = Optional.empty();
    private boolean isGithub;
    private boolean isQuiet;
    private boolean countsReadsOfNil;
    private boolean wantsHelp;
    private boolean wantsModels;

    private CheckArguments() {}

    /**
     * Parses the arguments.
     *
     * @throws IllegalArgumentException with a message for the user if they are invalid
     */
    static CheckArguments parse(String[] args) {
        CheckArguments arguments = new CheckArguments();
        int first = args.length > 0 && args[0].equals("check") ? 1 : 0;
        for (int index = first; index < args.length; index++) {
            String arg = args[index];
            if (arguments.parseFlag(arg)) {
                continue;
            }
            if (!arg.startsWith("--")) { // the name - is the standard input
                arguments.files.add(Path.of(arg));
                continue;
            }
            int equals = arg.indexOf('=');
            if (equals < 0 && index + 1 == args.length) {
                throw new IllegalArgumentException(arg + " needs a value");
            }
            String name = equals < 0 ? arg : arg.substring(0, equals);
            arguments.parseOption(name, equals < 0 ? args[++index] : arg.substring(equals + 1));
        }
        if (arguments.files.isEmpty() && !arguments.wantsHelp && !arguments.wantsModels) {
            throw new IllegalArgumentException("no file given");
        }
        if (!arguments.classPath.isEmpty() && !ModelClasses.isClassName(arguments.model)) {
            throw new IllegalArgumentException("--class-path applies only if --model names a class with its package");
        }
        return arguments;
    }

    private boolean parseFlag(String arg) {
        switch (arg) {
            case "--help", "-h" -> wantsHelp = true;
            case "--models" -> wantsModels = true;
            case "--github" -> isGithub = true;
            case "--quiet" -> isQuiet = true;
            case "--count-nil-reads" -> countsReadsOfNil = true;
            default -> {
                return false;
            }
        }
        return true;
    }

    private void parseOption(String name, String value) {
        switch (name) {
            case "--model" -> model = value;
            case "--consistency" -> consistency = value;
            case "--rename" -> addRenames(value);
            case "--class-path" -> classPath = value;
            case "--initial" -> initial = value;
            case "--time-limit" -> timeLimitNs = timeNs(value);
            case "--memory-limit" -> memoryLimitBytes = sizeBytes(value);
            case "--threads" -> threads = count(value);
            case "--report" -> report = Optional.of(Path.of(value));
            case "--json" -> json = Optional.of(Path.of(value));
            case "--summary" -> summary = Optional.of(Path.of(value));
            case "--junit" -> junit = Optional.of(Path.of(value));
            default -> throw new IllegalArgumentException("unknown option " + name + "; see --help");
        }
    }

    private void addRenames(String list) {
        for (String pair : list.split(",", -1)) {
            String[] names = pair.split("=", -1);
            if (names.length != 2
                    || functionName(names[0]).isEmpty()
                    || functionName(names[1]).isEmpty()) {
                throw new IllegalArgumentException("--rename takes OLD=NEW, such as fetch=read, not '" + pair + "'");
            }
            if (renames.put(functionName(names[0]), functionName(names[1])) != null) {
                throw new IllegalArgumentException("--rename names the function " + names[0] + " twice");
            }
        }
    }

    private static String functionName(String text) {
        return text.strip().startsWith(":") ? text.strip().substring(1) : text.strip();
    }

    private static int count(String text) {
        long count = number(text, "a number of threads, such as 2");
        if (count < 1 || count > 1024) {
            throw new IllegalArgumentException("--threads takes 1 to 1024, not " + text);
        }
        return (int) count;
    }

    static long timeNs(String text) {
        String expected = "a time such as 500ms, 60s or 5m";
        if (text.endsWith("ms")) {
            return number(text.substring(0, text.length() - 2), expected) * 1_000_000L;
        }
        if (text.endsWith("m")) {
            return number(text.substring(0, text.length() - 1), expected) * 60_000_000_000L;
        }
        String seconds = text.endsWith("s") ? text.substring(0, text.length() - 1) : text;
        return number(seconds, expected) * 1_000_000_000L;
    }

    static long sizeBytes(String text) {
        String expected = "a size such as 512m or 2g";
        char unit = text.isEmpty() ? ' ' : Character.toLowerCase(text.charAt(text.length() - 1));
        String digits = Character.isDigit(unit) ? text : text.substring(0, Math.max(0, text.length() - 1));
        long number = number(digits, expected);
        return switch (unit) {
            case 'k' -> number << 10;
            case 'm' -> number << 20;
            case 'g' -> number << 30;
            default -> {
                if (!Character.isDigit(unit) && unit != 'b') {
                    throw new IllegalArgumentException("expected " + expected + ", not '" + text + "'");
                }
                yield number;
            }
        };
    }

    private static long number(String digits, String expected) {
        try {
            long number = Long.parseLong(digits);
            if (number >= 0 && number < 1L << 32) {
                return number;
            }
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("expected " + expected + ", not '" + digits + "'", e);
        }
        throw new IllegalArgumentException("expected " + expected + ", not '" + digits + "'");
    }

    List<Path> files() {
        return files;
    }

    String model() {
        return model;
    }

    Map<String, String> renames() {
        return renames;
    }

    String classPath() {
        return classPath;
    }

    CheckOptions options(History history) {
        CheckOptions options = CheckOptions.defaults()
                .withTimeLimit(Duration.ofNanos(timeLimitNs))
                .withMemoryLimitBytes(memoryLimitBytes)
                .withThreads(threads)
                .withModel(ModelClasses.isClassName(model) ? "" : model)
                .withInitial(InitialValue.of(initial, history))
                .withConsistency(consistency);
        return countsReadsOfNil ? options.withReadsOfNilCounted() : options;
    }

    Optional<Path> report() {
        return report;
    }

    Optional<Path> json() {
        return json;
    }

    Optional<Path> junit() {
        return junit;
    }

    Optional<Path> summary() {
        return summary;
    }

    boolean isGithub() {
        return isGithub;
    }

    boolean isQuiet() {
        return isQuiet;
    }

    boolean wantsHelp() {
        return wantsHelp;
    }

    boolean wantsModels() {
        return wantsModels;
    }
}

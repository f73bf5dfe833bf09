package dev.binnacle.ci;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The command behind {@code .ci/run} and {@code .ci/extended}. */
public final class Main {
    /** A check that downloads, or that has one thread left, would leave a processor idle. */
    private static final int RUNNING_MAX = Runtime.getRuntime().availableProcessors() + 1;

    private final Path root;
    private final Options options;
    private final CheckTable table;
    private final PrintStream out;

    private Main(Path root, Options options, PrintStream out) throws IOException {
        this.root = root;
        this.options = options;
        this.table = CheckTable.read(root);
        this.out = out;
    }

    public static void main(String[] arguments) throws IOException, InterruptedException {
        String newSeed = Long.toString(Instant.now().getEpochSecond() * 1_000_000);
        String seed = System.getenv().getOrDefault("BINNACLE_SEED", newSeed);
        System.exit(run(Path.of("").toAbsolutePath(), List.of(arguments), seed, System.out));
    }

    /** Returns 0 if all chosen checks have passed, 1 if one has not, and 2 for a wrong command line or table. */
    static int run(Path root, List<String> arguments, String seed, PrintStream out)
            throws IOException, InterruptedException {
        try {
            return new Main(root, Options.parse(arguments), out).doTask(seed) ? 0 : 1;
        } catch (IllegalArgumentException e) {
            out.println(e.getMessage());
            return 2;
        }
    }

    private boolean doTask(String seed) throws IOException, InterruptedException {
        switch (options.task()) {
            case PRINT_HELP -> printHelp();
            case PRINT_PARTS -> out.println("[\"" + String.join("\", \"", table.partsOf(options.form())) + "\"]");
            case WRITE_PAGE -> Files.writeString(root.resolve(TablePage.FILE), TablePage.updated(root, table));
            case RUN -> {
                return runChecks(seed);
            }
        }
        return true;
    }

    private void printHelp() {
        out.println("Usage: " + options.form().command() + " [ARGUMENT...]");
        out.println(Options.HELP);
        out.println("The parts, with their checks:");
        for (String part : table.partsOf(options.form())) {
            String checks =
                    table.named(part, options.form()).stream().map(Check::name).collect(Collectors.joining(" "));
            out.println("  " + part + ": " + checks);
        }
    }

    private boolean runChecks(String seed) throws IOException, InterruptedException {
        Form form = options.form();
        Path logs = Files.createDirectories(root.resolve("target/ci").resolve(form.label()));
        Ledger ledger = new Ledger(logs);
        Modules modules = Modules.read(root);
        Change change = options.since().isPresent()
                ? Change.since(options.since().get(), root, modules)
                : Change.ofEverything(modules);
        List<Check> checks = table.withNeeds(choose(ledger, change));
        ledger.enter(
                checks.stream()
                        .filter(check -> !(options.isOnlyFailed() && ledger.has(check)))
                        .toList(),
                seed);

        long checkCount = checks.stream().filter(check -> check.runsIn(form)).count();
        out.println(form.command() + " runs " + checkCount + " of its "
                + table.checksOf(form).size() + " checks, and " + (checks.size() - checkCount) + " preparations.");
        Shell shell = new Shell(root, form, logs, change.affectedModules(), form.timeLimit());
        return new Runner(shell, ledger, new Report(out, shell)).run(new Schedule(checks, RUNNING_MAX));
    }

    private List<Check> choose(Ledger ledger, Change change) {
        List<Check> chosen = new ArrayList<>();
        options.names().forEach(name -> chosen.addAll(table.named(name, options.form())));
        if (chosen.isEmpty()) {
            chosen.addAll(table.checksOf(options.form()));
        }
        if (options.isOnlyFailed()) {
            if (!ledger.exists()) {
                throw new IllegalArgumentException("no check has run in this checkout yet; leave out --failed");
            }
            chosen.removeIf(check -> !ledger.has(check));
        }
        chosen.removeIf(check -> !change.affects(check));
        return chosen;
    }
}

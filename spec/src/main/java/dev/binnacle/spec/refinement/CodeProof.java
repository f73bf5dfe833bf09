package dev.binnacle.spec.refinement;

import dev.binnacle.spec.bytecode.Program;
import dev.binnacle.spec.bytecode.UnknownCodeException;
import dev.binnacle.spec.logic.ProofModel;
import dev.binnacle.spec.logic.SExpression;
import dev.binnacle.spec.smt.Solver;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/** Proves that every step of the Raft core's bytecode is a sequence of actions of {@code raft.proof}. */
public final class CodeProof {
    static final String END = "the end";

    /** A member that lost its disk returns as another server, so no code takes this action. */
    private static final String ACTION_WITHOUT_CODE = "LoseDisk";

    /** The largest membership for which the proof holds. Nothing else has a bound. */
    public record Bounds(int voterCountMax, int learnerCountMax) {
        public static final Bounds DEFAULT = new Bounds(5, 1);
    }

    /**
     * The result of a proof.
     *
     * @param failures each with the guard or formula, the lines of Java, and values
     * @param reached the actions that some step can take
     */
    public record Report(int partCount, int goalCount, List<String> failures, Set<String> reached) {
        public boolean isProved() {
            return failures.isEmpty() && goalCount > 0;
        }

        public String summary() {
            return (isProved() ? "PROVED: " : "FAILED: ") + goalCount + " goals in " + partCount + " parts, "
                    + failures.size() + " failed, " + reached.size() + " actions reached";
        }
    }

    private final Specification specification;
    private final Bounds bounds;
    private final Map<String, Consumer<Part>> plans = new LinkedHashMap<>();
    private final Map<String, Part> parts = new HashMap<>();

    /** {@code classFiles} has the class file for a name with slashes. */
    public CodeProof(Function<String, byte[]> classFiles, Bounds bounds) {
        this(ProofModel.read("core.proof"), classFiles, bounds);
    }

    CodeProof(String text, Function<String, byte[]> classFiles, Bounds bounds) {
        Program program = new Program("dev/binnacle/raft/", classFiles);
        this.specification = new Specification(text, ProofModel.load("raft"), program);
        this.bounds = bounds;
        for (String input : program.classesOf(specification.classNamed("Input"))) {
            if (program.field(input, "message").isEmpty()) {
                plans.put(Program.simpleName(input), part -> part.step(input, Optional.empty()));
            } else {
                program.classesOf(specification.classNamed("Message"))
                        .forEach(message ->
                                plans.put(Program.simpleName(message), part -> part.step(input, Optional.of(message))));
            }
        }
        for (String kind : List.of("contract", "start", "claim")) {
            for (SExpression each : specification.all(kind)) {
                plans.put(
                        each.rest().get(0).word(),
                        kind.equals("claim") ? part -> part.claim(each) : part -> part.method(each));
            }
        }
    }

    /** The proof of the classes that this JVM would run. */
    public static CodeProof ofClassPath(Bounds bounds) {
        return new CodeProof(Program::fromClassPath, bounds);
    }

    /** The kinds of input and of message, the methods with a contract, the start, and further claims. */
    public List<String> partNames() {
        return List.copyOf(plans.keySet());
    }

    private synchronized Part part(String name) {
        Part part = parts.get(name);
        if (part == null) {
            part = new Part(specification, bounds, method -> part(method).changes());
            Objects.requireNonNull(plans.get(name), name).accept(part);
            parts.put(name, part);
        }
        return part;
    }

    /** Executes all parts without a solver. Throws {@link UnknownCodeException} if some code has no proof. */
    public void checkCoverage() {
        plans.keySet().forEach(this::part);
    }

    /** Proves all parts, and that each action is reached. {@code scripts} gets the SMT-LIB of each part by its name. */
    public Report proveAll(BiConsumer<String, String> scripts) {
        Report report = prove(partNames(), scripts);
        List<String> failures = new ArrayList<>(report.failures());
        for (String action : specification.model().actions().keySet()) {
            if (report.isProved() && !report.reached().contains(action) && !action.equals(ACTION_WITHOUT_CODE)) {
                failures.add("VACUOUS: no step takes the action " + action);
            }
        }
        return new Report(report.partCount(), report.goalCount(), failures, report.reached());
    }

    /** Proves some parts. Each may assume the contracts that other parts prove. */
    public Report prove(List<String> names, BiConsumer<String, String> scripts) {
        Set<String> reached = ConcurrentHashMap.newKeySet();
        ExecutorService threads =
                Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors());
        try {
            List<CompletableFuture<Report>> results = names.stream()
                    .map(name -> CompletableFuture.supplyAsync(() -> provePart(name, reached, scripts), threads))
                    .toList();
            List<Report> reports = results.stream().map(CompletableFuture::join).toList();
            return new Report(
                    names.size(),
                    reports.stream().mapToInt(Report::goalCount).sum(),
                    reports.stream().flatMap(each -> each.failures().stream()).toList(),
                    new TreeSet<>(reached));
        } finally {
            threads.shutdownNow();
        }
    }

    private Report provePart(String name, Set<String> reached, BiConsumer<String, String> scripts) {
        StringBuilder script = new StringBuilder();
        try (Solver solver = new Solver(script::append)) {
            var check = new PartCheck(name, part(name), solver, reached);
            Report report = check.run(specification.has("start", name));
            scripts.accept(name, script.toString());
            return report;
        } catch (UnknownCodeException e) {
            return new Report(1, 0, List.of("UNKNOWN CODE in " + name + ": " + e.getMessage()), reached);
        }
    }
}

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
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Proves that every step of the Raft core's bytecode is a sequence of actions of {@code raft.proof}, and does what the
 * lemmas of {@code progress.proof} demand.
 */
public final class CodeProof {
    static final String END = "the end";
    private static final String UNKNOWN_CODE = "UNKNOWN CODE";

    /**
     * A member that lost its disk returns as another server. Only other Rafts delete a conflicting entry before they
     * have its replacement.
     */
    private static final Set<String> ACTIONS_WITHOUT_CODE = Set.of("LoseDisk", "DeleteConflict");

    /** The largest membership for which the proof holds. Nothing else has a bound. */
    public record Bounds(int voterCountMax, int learnerCountMax) {
        public static final Bounds DEFAULT = new Bounds(5, 1);
    }

    /**
     * The result of a proof.
     *
     * @param failures each with the guard or formula, the lines of Java, and values
     * @param reached the actions that some step can take
     * @param assumed the contracts and invariants of the parts with a violated goal; none if there is no such part
     */
    public record Report(
            int partCount, int goalCount, List<String> failures, Set<String> reached, List<String> assumed) {
        public boolean isProved() {
            return failures.isEmpty() && goalCount > 0;
        }

        public String summary() {
            return (isProved() ? "PROVED: " : "FAILED: ") + goalCount + " goals in " + partCount + " parts, "
                    + failures.size() + " failed, " + reached.size() + " actions reached";
        }
    }

    private final Specification specification;
    private final Hooks hooks;
    private final Bounds bounds;
    private final Map<String, Consumer<Part>> plans = new LinkedHashMap<>();
    private final Map<String, Part> parts = new HashMap<>();
    private Consumer<String> progress = line -> {};

    /** {@code classFiles} has the class file for a name with slashes. */
    public CodeProof(Function<String, byte[]> classFiles, Bounds bounds) {
        this(ProofModel::read, classFiles, bounds);
    }

    CodeProof(UnaryOperator<String> texts, Function<String, byte[]> classFiles, Bounds bounds) {
        Program program = new Program("dev/binnacle/raft/", classFiles);
        this.specification = new Specification(texts, ProofModel.load("raft"), program);
        this.hooks = new Hooks(specification);
        this.bounds = bounds;
        plan("contract", Part::method); // first, because the longest part is among them
        for (String input : program.classesOf(specification.classNamed("Input"))) {
            if (program.field(input, "message").isEmpty()) {
                plans.put(Program.simpleName(input), part -> part.step(input, Optional.empty()));
            } else {
                program.classesOf(specification.classNamed("Message"))
                        .forEach(message ->
                                plans.put(Program.simpleName(message), part -> part.step(input, Optional.of(message))));
            }
        }

        plan("start", Part::method);
        plan("claim", Part::claim);
        plan("relay", Part::relay);
        plan("boundary", Part::boundary);
        for (SExpression lemma : specification.all("lemma")) {
            for (SExpression name : Specification.clause(lemma, "in")) {
                if (!plans.containsKey(name.word())) {
                    throw name.error("a lemma is about " + name + ", which is no part of the proof");
                }
            }
        }
    }

    private void plan(String kind, BiConsumer<Part, SExpression> execution) {
        specification
                .all(kind)
                .forEach(each -> plans.put(each.rest().get(0).word(), part -> execution.accept(part, each)));
    }

    /** The proof of the classes that this JVM would run. */
    public static CodeProof ofClassPath(Bounds bounds) {
        return new CodeProof(Program::fromClassPath, bounds);
    }

    /** From now on, {@code lines} gets one line for each part that ends. Several threads may call it. */
    public void reportProgressTo(Consumer<String> lines) {
        progress = lines;
    }

    /** The methods with a contract, the kinds of input and of message, the start, and further claims. */
    public List<String> partNames() {
        return List.copyOf(plans.keySet());
    }

    private synchronized Part part(String name, Part.Pass pass) {
        Part part = parts.get(name + " " + pass);
        if (part == null) {
            part = new Part(specification, hooks, bounds, pass, method -> part(method, pass));
            Objects.requireNonNull(plans.get(name), name).accept(part);
            parts.put(name + " " + pass, part);
        }
        return part;
    }

    /** Executes all parts without a solver. Throws {@link UnknownCodeException} if some code has no proof. */
    public void checkCoverage() {
        plans.keySet().forEach(name -> part(name, Part.Pass.INVARIANT));
    }

    /** Proves all parts, and that each action is reached. {@code scripts} gets the SMT-LIB of each part by its name. */
    public Report proveAll(BiConsumer<String, String> scripts) {
        Report report = prove(partNames(), scripts);
        if (report.failures().stream().noneMatch(each -> each.startsWith(UNKNOWN_CODE))
                && !hooks.unused().isEmpty()) {
            return outdated(report.partCount(), hooks.unused());
        }
        List<String> failures = new ArrayList<>(report.failures());
        for (String action : specification.model().actions().keySet()) {
            if (report.isProved() && !report.reached().contains(action) && !ACTIONS_WITHOUT_CODE.contains(action)) {
                failures.add("VACUOUS: no step takes the action " + action);
            }
        }
        return new Report(report.partCount(), report.goalCount(), failures, report.reached(), report.assumed());
    }

    private static Report outdated(int partCount, List<String> reasons) {
        return new Report(
                partCount,
                0,
                reasons.stream().map(each -> UNKNOWN_CODE + ": " + each).toList(),
                Set.of(),
                List.of());
    }

    /** Proves some parts. Each may assume the contracts that other parts prove. */
    public Report prove(List<String> names, BiConsumer<String, String> scripts) {
        List<String> misplaced = hooks.misplaced();
        if (!misplaced.isEmpty()) {
            return outdated(names.size(), misplaced);
        }
        Set<String> reached = ConcurrentHashMap.newKeySet();
        AtomicInteger endedCount = new AtomicInteger();
        ExecutorService threads =
                Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors());
        try {
            List<CompletableFuture<Report>> results = names.stream()
                    .map(name -> CompletableFuture.supplyAsync(
                            () -> {
                                Report report = provePart(name, reached, scripts);
                                progress.accept("[" + endedCount.incrementAndGet() + "/" + names.size() + "] " + name
                                        + ": "
                                        + (report.failures().isEmpty() ? report.goalCount() + " goals hold" : "fails"));
                                return report;
                            },
                            threads))
                    .toList();
            List<Report> reports = results.stream().map(CompletableFuture::join).toList();
            return new Report(
                    names.size(),
                    reports.stream().mapToInt(Report::goalCount).sum(),
                    reports.stream().flatMap(each -> each.failures().stream()).toList(),
                    new TreeSet<>(reached),
                    reports.stream()
                            .flatMap(each -> each.assumed().stream())
                            .distinct()
                            .toList());
        } finally {
            threads.shutdownNow();
        }
    }

    /** The names of the lemmas in {@code progress.proof}. */
    public List<String> lemmaNames() {
        return specification.all("lemma").stream()
                .map(lemma -> lemma.rest().get(0).word())
                .toList();
    }

    /**
     * Tests whether one lemma, or the goals with a text in their name, refuse the code. This is much quicker than the
     * whole part, but a result without a failure proves nothing.
     */
    public Optional<String> failureOf(String name, String goal) {
        try (Solver solver = new Solver(script -> {})) {
            Part part = part(name, specification.has("lemma", goal) ? Part.Pass.LEMMAS : Part.Pass.INVARIANT);
            return new PartCheck(name, part, solver, Set.of()).failureOf(goal);
        } catch (UnknownCodeException e) {
            return Optional.of(UNKNOWN_CODE + " in " + name + ": " + e.getMessage());
        }
    }

    private Report provePart(String name, Set<String> reached, BiConsumer<String, String> scripts) {
        try {
            Report first = provePass(name, Part.Pass.INVARIANT, reached, script -> scripts.accept(name, script));
            if (!first.failures().isEmpty()) {
                return first;
            }
            Report second =
                    provePass(name, Part.Pass.LEMMAS, reached, script -> scripts.accept(name + "-lemmas", script));
            return new Report(1, first.goalCount() + second.goalCount(), second.failures(), reached, second.assumed());
        } catch (UnknownCodeException e) {
            return new Report(1, 0, List.of(UNKNOWN_CODE + " in " + name + ": " + e.getMessage()), reached, List.of());
        } catch (IllegalArgumentException e) {
            String failure = UNKNOWN_CODE + " in " + name + ": a declaration in core.proof or progress.proof does not"
                    + " fit the model: " + e.getMessage();
            return new Report(1, 0, List.of(failure), reached, List.of());
        }
    }

    private Report provePass(String name, Part.Pass pass, Set<String> reached, Consumer<String> scripts) {
        StringBuilder script = new StringBuilder();
        try (Solver solver = new Solver(script::append)) {
            Report report =
                    new PartCheck(name, part(name, pass), solver, reached).run(specification.has("start", name));
            if (report.goalCount() > 0) {
                scripts.accept(script.toString());
            }
            return report;
        }
    }
}

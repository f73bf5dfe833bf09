package dev.binnacle.spec.refinement;

import dev.binnacle.spec.bytecode.Program;
import dev.binnacle.spec.bytecode.UnknownCodeException;
import dev.binnacle.spec.logic.ProofModel;
import dev.binnacle.spec.logic.SExpression;
import dev.binnacle.spec.smt.Export;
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
import java.util.stream.Stream;

/**
 * Proves that every step of the Raft core's bytecode is a sequence of actions of {@code raft.proof}, and does what the
 * lemmas of {@code progress.proof} demand. It also proves the rest of {@link ProvedCode} against the other models.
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

        /** The failures that no question to the solver shows, such as code that could not be executed. */
        public List<String> failuresWithoutGoal() {
            return failures.stream()
                    .filter(each -> each.startsWith(UNKNOWN_CODE) || each.startsWith("VACUOUS"))
                    .toList();
        }

        public String summary() {
            return (isProved() ? "PROVED: " : "FAILED: ") + goalCount + " goals in " + partCount + " parts, "
                    + failures.size() + " failed, " + reached.size() + " actions reached";
        }
    }

    /** How one part is executed. */
    private record Plan(Specification specification, Hooks hooks, Consumer<Part> execution) {}

    private final Map<Specification, Hooks> hooks = new LinkedHashMap<>();
    private final Bounds bounds;
    private final Map<String, Plan> plans = new LinkedHashMap<>();
    private final Map<String, Part> parts = new HashMap<>();
    private Consumer<String> progress = line -> {};

    /** {@code classFiles} has the class file for a name with slashes. */
    public CodeProof(Function<String, byte[]> classFiles, Bounds bounds) {
        this(ProofModel::read, classFiles, bounds);
    }

    CodeProof(UnaryOperator<String> texts, Function<String, byte[]> classFiles, Bounds bounds) {
        this(List.of(ProvedCode.values()), texts, classFiles, bounds);
    }

    CodeProof(
            List<ProvedCode> proved, UnaryOperator<String> texts, Function<String, byte[]> classFiles, Bounds bounds) {
        this.bounds = bounds;
        for (ProvedCode code : proved) {
            var specification = new Specification(code, texts, classFiles);
            hooks.put(specification, new Hooks(specification));
            plan(specification);
        }
    }

    private void plan(Specification specification) {
        plan(specification, "contract", Part::method); // first, because the longest part is among them
        if (!specification.all("every-step").isEmpty()) {
            planSteps(specification);
        }
        plan(specification, "start", Part::method);
        plan(specification, "call", Part::method);
        plan(specification, "claim", Part::claim);
        plan(specification, "relay", Part::relay);
        plan(specification, "boundary", Part::boundary);
        for (SExpression lemma : specification.all("lemma")) {
            for (SExpression name : Specification.clause(lemma, "in")) {
                if (!plans.containsKey(name.word())) {
                    throw name.error("a lemma is about " + name + ", which is no part of the proof");
                }
            }
        }
    }

    private void planSteps(Specification specification) {
        Program program = specification.program();
        for (String input : program.classesOf(specification.classNamed("Input"))) {
            if (program.field(input, "message").isEmpty()) {
                add(specification, Program.simpleName(input), part -> part.step(input, Optional.empty()));
            } else {
                program.classesOf(specification.classNamed("Message"))
                        .forEach(message -> add(
                                specification,
                                Program.simpleName(message),
                                part -> part.step(input, Optional.of(message))));
            }
        }
    }

    private void plan(Specification specification, String kind, BiConsumer<Part, SExpression> execution) {
        for (SExpression each : specification.all(kind)) {
            add(specification, each.rest().get(0).word(), part -> execution.accept(part, each));
        }
    }

    private void add(Specification specification, String name, Consumer<Part> execution) {
        Plan plan = new Plan(specification, Objects.requireNonNull(hooks.get(specification)), execution);
        if (plans.put(name, plan) != null) {
            throw new IllegalArgumentException("the proof has two parts with the name " + name);
        }
    }

    private Plan planOf(String name) {
        return Objects.requireNonNull(plans.get(name), name);
    }

    /** The proof of the classes that this JVM would run. */
    public static CodeProof ofClassPath(Bounds bounds) {
        return new CodeProof(Program::fromClassPath, bounds);
    }

    /** The same for only some of the code. */
    public static CodeProof ofClassPath(List<ProvedCode> proved, Bounds bounds) {
        return new CodeProof(proved, ProofModel::read, Program::fromClassPath, bounds);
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
            Plan plan = planOf(name);
            part = new Part(plan.specification(), plan.hooks(), bounds, pass, method -> part(method, pass));
            plan.execution().accept(part);
            parts.put(name + " " + pass, part);
        }
        return part;
    }

    /** Executes all parts without a solver. Throws {@link UnknownCodeException} if some code has no proof. */
    public void checkCoverage() {
        plans.keySet().forEach(name -> part(name, Part.Pass.INVARIANT));
    }

    /** Proves all parts, and that each action is reached. */
    public Report proveAll(Export export) {
        Report report = prove(partNames(), export);
        List<String> unused =
                hooks.values().stream().flatMap(each -> each.unused().stream()).toList();
        if (report.failures().stream().noneMatch(each -> each.startsWith(UNKNOWN_CODE)) && !unused.isEmpty()) {
            return outdated(report.partCount(), unused);
        }
        List<String> failures = new ArrayList<>(report.failures());
        if (report.isProved()) {
            hooks.keySet().stream()
                    .flatMap(CodeProof::actionsToReach)
                    .filter(action -> !report.reached().contains(action))
                    .forEach(action -> failures.add("VACUOUS: no step takes the action " + action));
        }
        return new Report(report.partCount(), report.goalCount(), failures, report.reached(), report.assumed());
    }

    /** The core takes all actions of its model. Other code names those that it takes. */
    private static Stream<String> actionsToReach(Specification specification) {
        ProofModel model = specification.model();
        Stream<String> actions = specification.all("actions").isEmpty()
                ? model.actions().keySet().stream().filter(action -> !ACTIONS_WITHOUT_CODE.contains(action))
                : specification.partsOf("actions").stream().map(SExpression::word);
        return actions.map(specification::actionNamed);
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
    public Report prove(List<String> names, Export export) {
        List<String> misplaced = names.stream()
                .map(name -> planOf(name).hooks())
                .distinct()
                .flatMap(each -> each.misplaced().stream())
                .toList();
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
                                Report report = provePart(name, reached, export);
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
        return hooks.keySet().stream()
                .flatMap(specification -> specification.all("lemma").stream())
                .map(lemma -> lemma.rest().get(0).word())
                .toList();
    }

    /**
     * Tests whether one lemma, or the goals with a text in their name, refuse the code. This is much quicker than the
     * whole part, but a result without a failure proves nothing.
     */
    public Optional<String> failureOf(String name, String goal) {
        try (Solver solver = new Solver(script -> {})) {
            Part part = part(
                    name, planOf(name).specification().has("lemma", goal) ? Part.Pass.LEMMAS : Part.Pass.INVARIANT);
            return new PartCheck(name, part, solver, Set.of()).failureOf(goal);
        } catch (UnknownCodeException e) {
            return Optional.of(UNKNOWN_CODE + " in " + name + ": " + e.getMessage());
        }
    }

    private Report provePart(String name, Set<String> reached, Export export) {
        try {
            Report first = provePass(name, Part.Pass.INVARIANT, reached, export);
            if (planOf(name).specification().all("lemma").isEmpty()
                    || (!first.failures().isEmpty() && !export.isWanted())) {
                return first;
            }
            Report second = provePass(name, Part.Pass.LEMMAS, reached, export);
            return first.failures().isEmpty()
                    ? new Report(
                            1, first.goalCount() + second.goalCount(), second.failures(), reached, second.assumed())
                    : first;
        } catch (UnknownCodeException e) {
            return new Report(1, 0, List.of(UNKNOWN_CODE + " in " + name + ": " + e.getMessage()), reached, List.of());
        } catch (IllegalArgumentException e) {
            String failure = UNKNOWN_CODE + " in " + name + ": a declaration does not fit the model: " + e.getMessage();
            return new Report(1, 0, List.of(failure), reached, List.of());
        }
    }

    private Report provePass(String name, Part.Pass pass, Set<String> reached, Export export) {
        StringBuilder script = new StringBuilder();
        try (Solver solver = new Solver(script::append)) {
            boolean isStart = planOf(name).specification().has("start", name);
            Report report = new PartCheck(name, part(name, pass), solver, reached).run(isStart, export.isWanted());
            if (report.goalCount() > 0) {
                export.write(pass == Part.Pass.LEMMAS ? name + "-lemmas" : name, script.toString());
            }
            return report;
        }
    }
}

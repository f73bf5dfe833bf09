package dev.binnacle.spec.refinement;

import static dev.binnacle.spec.smt.Exprs.TRUE;
import static dev.binnacle.spec.smt.Exprs.ZERO;
import static dev.binnacle.spec.smt.Exprs.and;
import static dev.binnacle.spec.smt.Exprs.equal;
import static dev.binnacle.spec.smt.Exprs.not;

import dev.binnacle.spec.bytecode.Annotations;
import dev.binnacle.spec.bytecode.Conditions;
import dev.binnacle.spec.bytecode.Executor;
import dev.binnacle.spec.bytecode.Frame;
import dev.binnacle.spec.bytecode.Heap;
import dev.binnacle.spec.bytecode.Location;
import dev.binnacle.spec.bytecode.Method;
import dev.binnacle.spec.bytecode.Program;
import dev.binnacle.spec.bytecode.Purity;
import dev.binnacle.spec.bytecode.State;
import dev.binnacle.spec.bytecode.UnknownCodeException;
import dev.binnacle.spec.bytecode.Value;
import dev.binnacle.spec.logic.SExpression;
import dev.binnacle.spec.smt.Expr;
import dev.binnacle.spec.smt.Question;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Type;

/** One part of the proof: it executes a step, a method with a contract, or the start, and collects the conditions. */
final class Part implements Annotations {
    /** Each part is executed twice. */
    enum Pass {
        /** Proves {@code core.proof}. */
        INVARIANT,
        /** Assumes that, and proves {@code progress.proof} for the executions that its lemmas speak about. */
        LEMMAS
    }

    private final Specification specification;
    private final Hooks hooks;
    private final Pass pass;
    private final Function<String, Part> partOfMethod;
    private final SExpression everyStep;
    private final SExpression ofLemmas;
    private final Lemmas lemmas;
    private final Executor executor;
    private final Evaluator evaluator;
    private final Statements statements;
    private final State state;
    private final Map<String, Value> inputs = new LinkedHashMap<>();
    private final Set<String> assumed = new LinkedHashSet<>();
    private Set<Location> changes = Set.of();
    private @Nullable Expr input;
    private @Nullable Expr consumer; // of the outputs; the start has none
    private boolean hasOutputs;
    private boolean mayThrow;

    /** {@code partOfMethod} has the part of a method with a contract, in the same pass. */
    Part(
            Specification specification,
            Hooks hooks,
            CodeProof.Bounds bounds,
            Pass pass,
            Function<String, Part> partOfMethod) {
        this.specification = specification;
        this.hooks = hooks;
        this.pass = pass;
        this.partOfMethod = partOfMethod;
        this.everyStep = specification.only("every-step");
        this.ofLemmas = specification.only("lemmas");
        Set<String> singletons = specification.partsOf("single").stream()
                .map(name -> specification.classNamed(name.word()))
                .collect(Collectors.toSet());
        int sizeMax = bounds.voterCountMax() + bounds.learnerCountMax();
        this.executor = new Executor(specification.program(), singletons, this, sizeMax);
        this.evaluator = new Evaluator(specification, executor, bounds);
        this.statements = new Statements(specification, evaluator, executor.conditions(), pass);
        this.lemmas = new Lemmas(specification, evaluator, executor.conditions());
        this.state = new State(executor.heap());
        if (pass == Pass.LEMMAS) {
            executor.conditions().skipGoals();
        }
    }

    List<Conditions.Condition> conditions() {
        return executor.conditions().all();
    }

    /** Whether a formula can be true at the place of a condition. */
    Question question(Expr formula, Conditions.Condition place) {
        return new Question(
                formula,
                and(place.state().path()),
                executor.conditions().premisesOf(place).stream()
                        .map(Conditions.Condition::formula)
                        .toList());
    }

    Pass pass() {
        return pass;
    }

    // ---- the kinds of parts

    /** A step with one kind of input; for a received message, with one kind of message. */
    void step(String inputClass, Optional<String> messageClass) {
        Heap heap = executor.heap();
        Value object = heap.allocate(state, inputClass);
        input = object.expr();
        inputs.put("input", object);
        Scope scope = Scope.of(inputs, state, null);
        statements.assumeClauses(everyStep, "requires", scope);
        assumed.add(specification.placeOf(everyStep));
        statements.run(Specification.clause(everyStep, "first"), scope);
        statements.assume(forLemmas(ofLemmas, "given"), scope);
        if (messageClass.isPresent()) {
            Value message = heap.allocate(state, messageClass.get());
            inputs.put("message", message);
            heap.write(
                    state, specification.program().field(inputClass, "message").orElseThrow(), object.expr(), message);
            statements.assume(meaningOf(message), scope);
            statements.assume(forLemmas(ofLemmas, "received"), scope);
        }
        statements.run(Specification.from(declarationOf("input", inputClass), 2), scope);
        Method method = specification.methodNamed(everyStep.rest().get(0).word());
        List<Value> arguments = unknownArguments(method);
        arguments.set(1, object);
        consumer = arguments.get(2).expr();
        Frame frame = new Frame(method, arguments, state, null);
        executor.execute(frame, state);
        finish(Program.simpleName(messageClass.orElse(inputClass)), everyStep, Scope.of(inputs, state, frame));
    }

    /**
     * A method with a contract, a call from outside, or the start, which need not find the invariant but must establish
     * it.
     */
    void method(SExpression contract) {
        Method method = specification.methodNamed(contract.rest().get(0).word());
        List<Value> arguments = unknownArguments(method);
        Frame frame = new Frame(method, arguments, state, null);
        inputs.putAll(frame.arguments());
        assumed.add(specification.placeOf(contract));
        Scope scope = scopeOf(inputs, state, frame);
        if (contract.head().equals("start")) {
            statements.assumeFactsOfModel(state);
        } else {
            statements.assumeClauses(contract, "requires", scope);
        }
        if (contract.head().equals("contract")) {
            consumer = storedConsumer(state).expr();
        } else {
            statements.run(specification.partsOf("every-call"), scope);
            statements.run(Specification.clause(contract, "first"), scope);
        }
        frame = new Frame(method, arguments, state, null);
        Value result = executor.execute(frame, state);
        changes = frame.entry().changedIn(state);
        Scope after = scopeOf(inputs, state, frame).with("result", result);
        statements.run(Specification.clause(contract, "last"), after);
        finish(method.name(), contract, after);
    }

    /** A method that makes a further message of any message, or null. The result must mean something true. */
    void relay(SExpression relay) {
        Method method = specification.methodNamed(relay.rest().get(0).word());
        Purity.check(specification.program(), method);
        for (String name : specification.program().classesOf(specification.classNamed("Message"))) {
            Value original = executor.heap().allocate(state, name);
            statements.assume(meaningOf(original), Scope.of(Map.of("message", original), state, null));
            Frame frame = new Frame(method, List.of(original), state, null);
            Value result = executor.execute(frame, state);
            forEachClass(result, state.where(not(equal(result.expr(), ZERO))), (message, branch) -> {
                Scope scope = Scope.of(Map.of("message", message, "original", original), branch, frame);
                statements.prove(Specification.clause(relay, "ensures"), scope);
                statements.prove(meaningOf(message), scope);
            });
        }
        executor.conditions().reach(state, CodeProof.END);
    }

    void boundary(SExpression declaration) {
        mayThrow = true; // a record may refuse its arguments
        new Boundary(specification, executor).check(declaration);
        executor.conditions().reach(state, CodeProof.END);
    }

    /** Statements without code. */
    void claim(SExpression claim) {
        Scope scope = Scope.of(Map.of(), state, null);
        statements.assumeClauses(claim, "requires", scope);
        statements.run(Specification.clause(claim, "first"), scope);
        executor.conditions().reach(state, CodeProof.END);
    }

    private void finish(String name, SExpression declaration, Scope scope) {
        statements.proveClauses(declaration, "ensures", scope);
        executor.conditions().reach(state, CodeProof.END);
        if (pass == Pass.LEMMAS) {
            lemmas.prove(name, scope);
        }
    }

    private List<SExpression> forLemmas(SExpression declaration, String clause) {
        return pass == Pass.LEMMAS ? Specification.clause(declaration, clause) : List.of();
    }

    private List<SExpression> meaningOf(Value message) {
        return Specification.clause(declarationOf("message", classOf(message)), "means");
    }

    private Scope scopeOf(Map<String, Value> variables, State at, Frame frame) {
        return Scope.of(specification.visible(variables), at, frame);
    }

    private List<Value> unknownArguments(Method method) {
        List<Value> arguments = new ArrayList<>();
        for (Type type : method.parameterTypes()) {
            arguments.add(executor.heap().unknown("argument", type));
        }
        return arguments;
    }

    private SExpression declarationOf(String kind, String className) {
        String name = Program.simpleName(className);
        return specification
                .find(kind, name)
                .orElseThrow(
                        () -> new UnknownCodeException("the " + kind + " " + name + " has no proof in core.proof"));
    }

    // ---- what the proof adds to the code

    @Override
    public Value call(Executor same, Method method, List<Value> arguments, State at, @Nullable Frame caller) {
        Frame frame = new Frame(method, arguments, at, caller);
        if (method.node().name.equals("deliver")
                && !arguments.isEmpty()
                && Objects.equals(arguments.get(0).expr(), input)) {
            Scope scope = Scope.of(inputs, at, frame);
            statements.run(Specification.clause(everyStep, "delivered"), scope);
            specification
                    .all("delivered", Program.simpleName(method.owner()))
                    .forEach(each -> statements.run(Specification.from(each, 2), scope));
        }
        runHooks("before", frame, at, new Value.Nothing());
        frame.entry().takeMemoryOf(at);
        Optional<SExpression> contract = specification.find("contract", method.name());
        Value result;
        if (contract.isPresent()) {
            result = applyContract(contract.get(), frame, at);
        } else if (specification.has("pure", method.name()) || specification.has("function", method.name())) {
            result = resultOfOmitted(frame, at);
        } else {
            result = executor.execute(frame, at);
        }
        runHooks("after", frame, at, result);
        return result;
    }

    private void runHooks(String kind, Frame frame, State at, Value result) {
        hooks.forEach(
                kind,
                frame,
                (body, names) -> statements.run(body, scopeOf(names, at, frame).with("result", result)));
    }

    private Value applyContract(SExpression contract, Frame frame, State at) {
        String name = frame.method().name();
        Scope scope = scopeOf(frame.arguments(), at, frame);
        statements.proveClauses(contract, "requires", scope);
        assumed.add(specification.placeOf(contract));
        Value result = pass == Pass.LEMMAS && Specification.lists(ofLemmas, "inline", name)
                ? executor.execute(frame, at)
                : changeAs(partOfMethod.apply(name), frame, at);
        statements.assumeClauses(contract, "ensures", scope.with("result", result));
        if (pass == Pass.LEMMAS) {
            lemmas.assume(name, scope.with("result", result));
        }
        return result;
    }

    private Value changeAs(Part called, Frame frame, State at) {
        if (called.hasOutputs && !takesOutputs(storedConsumer(at))) {
            throw new UnknownCodeException(
                    frame.method().name() + " may call another Consumer than that of the outputs");
        }
        hasOutputs |= called.hasOutputs;
        called.changes.forEach(location -> at.set(location, executor.heap().unknown(location)));
        return resultOfOmitted(frame, at);
    }

    /** The result of a call that is not executed. */
    private Value resultOfOmitted(Frame frame, State at) {
        Method method = frame.method();
        executor.restrictions().checkOmitted(frame);
        boolean isFunction = specification.has("function", method.name());
        if (isFunction || specification.has("pure", method.name())) {
            Purity.check(specification.program(), method);
        }
        return isFunction
                ? evaluator.call(method.name(), List.copyOf(frame.arguments().values()), Scope.of(Map.of(), at, frame))
                : executor.heap().unknown("result", method.resultType());
    }

    @Override
    public Optional<LoopInvariant> loop(Frame frame, int number) {
        SExpression loop = hooks.ofLoop("loop", frame.method(), number);
        List<SExpression> further = forLemmas(hooks.ofLoop("during", frame.method(), number), "holds");
        boolean isUnrolled = loop.rest().stream().anyMatch(part -> part.startsWith("unroll"));
        if (!isUnrolled && !loop.rest().isEmpty()) {
            assumed.add(specification.placeOf(loop));
        }
        return isUnrolled
                ? Optional.empty()
                : Optional.of(
                        new Loop(loop, further, frame, statements, at -> scopeOf(frame.variables(at), at, frame)));
    }

    @Override
    public boolean assumesCheck(String message, Frame frame) {
        Frame caller = frame.caller(); // of Invariant.check
        return mayThrow
                || (caller != null
                        && specification.all("assumed-check", caller.method().name()).stream()
                                .anyMatch(each -> each.rest().get(1).word().equals(message)));
    }

    @Override
    public boolean excludesOverflow(Method method) {
        return specification.has("no-overflow", Program.simpleName(method.owner()));
    }

    @Override
    public boolean takesOutputs(Value receiver) {
        return receiver instanceof Value.Scalar && Objects.equals(receiver.expr(), consumer);
    }

    private Value storedConsumer(State at) {
        return evaluator.value(Specification.clause(everyStep, "consumer").get(0), Scope.of(Map.of(), at, null));
    }

    @Override
    public void output(Value output, State at, Frame frame) {
        hasOutputs = true;
        if (pass == Pass.LEMMAS && Specification.lists(ofLemmas, "exclude", Program.simpleName(classOf(output)))) {
            executor.conditions().exclude(at);
            return;
        }
        forEachClass(output, at, (known, branch) -> {
            SExpression declaration = declarationOf("output", classOf(known));
            Scope scope = Scope.of(Map.of("output", known), branch, frame);
            statements.run(Specification.from(declaration, 2), scope);
            observe(known, scope);
            specification
                    .program()
                    .field(classOf(known), "message")
                    .ifPresent(field -> send(executor.heap().read(branch, field, known.expr()), branch, frame));
        });
    }

    /** What a message means is proved when it is sent, and assumed when it is received. */
    private void send(Value message, State at, Frame frame) {
        forEachClass(message, at, (known, branch) -> {
            SExpression declaration = declarationOf("message", classOf(known));
            Scope scope = Scope.of(Map.of("message", known), branch, frame);
            statements.prove(Specification.clause(everyStep, "sends"), scope);
            statements.run(Specification.clause(declaration, "first"), scope);
            statements.prove(meaningOf(known), scope);
            observe(known, scope);
        });
    }

    private void observe(Value object, Scope scope) {
        if (pass == Pass.LEMMAS) {
            specification
                    .all("observe", Program.simpleName(classOf(object)))
                    .forEach(each -> statements.assume(Specification.from(each, 2), scope));
        }
    }

    private void forEachClass(Value object, State at, BiConsumer<Value, State> action) {
        List<String> classes = executor.heap().classesOf(object.expr());
        classes = classes.isEmpty() ? specification.program().classesOf(classOf(object)) : classes;
        if (classes.isEmpty()) {
            throw new UnknownCodeException("an output of an unknown class");
        }
        for (String name : classes) {
            Expr hasClass = classes.size() == 1 ? TRUE : executor.heap().hasClass(object.expr(), List.of(name));
            State branch = at.where(hasClass);
            action.accept(new Value.Scalar(object.expr(), Type.getObjectType(name)), branch);
            at.takeMemoryOf(hasClass.isTrue() ? branch : branch.merge(at.where(not(hasClass))));
        }
    }

    private static String classOf(Value object) {
        return ((Value.Scalar) object).type().getInternalName();
    }

    // ---- counterexamples

    /** The values that describe a goal. A lemma is about the state at the start. */
    Counterexample counterexampleOf(Conditions.Condition goal) {
        boolean isLemma = pass == Pass.LEMMAS;
        var example = new Counterexample(specification, executor, isLemma ? new State(executor.heap()) : goal.state());
        goal.variables().forEach((name, value) -> {
            if (value instanceof Value.Scalar scalar
                    && scalar.type().getSort() < Type.ARRAY
                    && !value.equals(inputs.get(name))) {
                example.show("The variables at these lines:", name, value);
            }
        });
        inputs.forEach((name, value) -> example.show("The input:", name, value));
        example.showMember(isLemma ? "The member before the step:" : "The member at that moment:", evaluator);
        return example;
    }

    Optional<TakenAction> actionOf(Conditions.Condition goal) {
        return statements.actionOf(goal);
    }

    /** The declarations that stand in for code of the core which this part does not execute, each with its line. */
    List<String> assumed() {
        return specification.all("every-step").isEmpty() ? List.of() : List.copyOf(assumed);
    }
}

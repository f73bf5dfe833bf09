package dev.binnacle.spec.refinement;

import static dev.binnacle.spec.smt.Exprs.TRUE;
import static dev.binnacle.spec.smt.Exprs.and;
import static dev.binnacle.spec.smt.Exprs.not;

import dev.binnacle.spec.bytecode.Annotations;
import dev.binnacle.spec.bytecode.Conditions;
import dev.binnacle.spec.bytecode.Executor;
import dev.binnacle.spec.bytecode.Field;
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
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Type;

/** One part of the proof: it executes a step, a method with a contract, or the start, and collects the conditions. */
final class Part implements Annotations {
    private final Specification specification;
    private final Function<String, Set<Location>> changesOfMethod;
    private final Executor executor;
    private final Evaluator evaluator;
    private final Statements statements;
    private final State state;
    private final Map<String, Value> inputs = new LinkedHashMap<>();
    private Set<Location> changes = Set.of();

    /** {@code changesOfMethod} tells what a method with a contract may change. */
    Part(Specification specification, CodeProof.Bounds bounds, Function<String, Set<Location>> changesOfMethod) {
        this.specification = specification;
        this.changesOfMethod = changesOfMethod;
        Set<String> singletons = specification.partsOf("single").stream()
                .map(name -> specification.classNamed(name.word()))
                .collect(Collectors.toSet());
        int sizeMax = bounds.voterCountMax() + bounds.learnerCountMax();
        this.executor = new Executor(specification.program(), singletons, this, sizeMax);
        this.evaluator = new Evaluator(specification, executor, bounds);
        this.statements = new Statements(specification, evaluator, executor.conditions());
        this.state = new State(executor.heap());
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

    Set<Location> changes() {
        return changes;
    }

    // ---- the kinds of parts

    /** A step with one kind of input; for a received message, with one kind of message. */
    void step(String inputClass, Optional<String> messageClass) {
        SExpression step = specification.all("every-step").get(0);
        Heap heap = executor.heap();
        Value input = heap.allocate(state, inputClass);
        inputs.put("input", input);
        Scope scope = Scope.of(inputs, state, null);
        statements.assumeClauses(step, "requires", scope);
        statements.run(Specification.clause(step, "first"), scope);
        if (messageClass.isPresent()) {
            Value message = heap.allocate(state, messageClass.get());
            inputs.put("message", message);
            heap.write(
                    state, specification.program().field(inputClass, "message").orElseThrow(), input.expr(), message);
            statements.assume(Specification.clause(declarationOf("message", messageClass.get()), "means"), scope);
        }
        statements.run(Specification.from(declarationOf("input", inputClass), 2), scope);
        Method method = specification.methodNamed(step.rest().get(0).word());
        List<Value> arguments = unknownArguments(method);
        arguments.set(1, input);
        Frame frame = new Frame(method, arguments, state, null);
        executor.execute(frame, state);
        finish(step, Scope.of(Map.of(), state, frame));
    }

    /** A method with a contract, or the start, which need not find the invariant but must establish it. */
    void method(SExpression contract) {
        Method method = specification.methodNamed(contract.rest().get(0).word());
        Frame frame = new Frame(method, unknownArguments(method), state, null);
        inputs.putAll(frame.arguments());
        Scope scope = Scope.of(inputs, state, frame);
        if (contract.head().equals("start")) {
            statements.assumeFactsOfModel(state);
            statements.run(Specification.clause(contract, "first"), scope);
        } else {
            statements.assumeClauses(contract, "requires", scope);
        }
        frame = new Frame(method, List.copyOf(inputs.values()), state, null);
        Value result = executor.execute(frame, state);
        changes = frame.entry().changedIn(state);
        finish(contract, Scope.of(inputs, state, frame).with("result", result));
    }

    /** Statements without code. */
    void claim(SExpression claim) {
        Scope scope = Scope.of(Map.of(), state, null);
        statements.assumeClauses(claim, "requires", scope);
        statements.run(Specification.clause(claim, "first"), scope);
        executor.conditions().reach(state, CodeProof.END);
    }

    private void finish(SExpression declaration, Scope scope) {
        statements.proveClauses(declaration, "ensures", scope);
        executor.conditions().reach(state, CodeProof.END);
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
        if (runHooks("before", frame, at, new Value.Nothing())) {
            frame = new Frame(method, arguments, at, caller);
        }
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

    /** {@code (before METHOD statement...)}, or {@code (before METHOD in CALLER statement...)} with its variables. */
    private boolean runHooks(String kind, Frame frame, State at, Value result) {
        Frame caller = frame.caller();
        List<SExpression> hooks = specification.all(kind, frame.method().name());
        for (SExpression hook : hooks) {
            boolean hasCaller = hook.rest().get(1) instanceof SExpression.Word;
            if (caller != null
                    && (!hasCaller
                            || hook.rest().get(2).word().equals(caller.method().name()))) {
                Map<String, Value> names = new HashMap<>(hasCaller ? caller.variables(at) : Map.of());
                names.putAll(frame.arguments());
                names.put("result", result);
                statements.run(Specification.from(hook, hasCaller ? 4 : 2), Scope.of(names, at, frame));
            }
        }
        return !hooks.isEmpty();
    }

    private Value applyContract(SExpression contract, Frame frame, State at) {
        Scope scope = Scope.of(frame.arguments(), at, frame);
        statements.proveClauses(contract, "requires", scope);
        for (Location location : changesOfMethod.apply(frame.method().name())) {
            at.set(location, executor.heap().unknown(location));
        }
        Value result = resultOfOmitted(frame, at);
        statements.assumeClauses(contract, "ensures", scope.with("result", result));
        return result;
    }

    /** The result of a call that is not executed. */
    private Value resultOfOmitted(Frame frame, State at) {
        Method method = frame.method();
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
        SExpression loop = specification.all("loop", frame.method().name()).stream()
                .filter(each -> each.rest().get(1).word().equals(Integer.toString(number)))
                .findFirst()
                .orElseGet(() -> SExpression.readAll("(loop)").get(0));
        boolean isUnrolled = loop.rest().stream().anyMatch(part -> part.startsWith("unroll"));
        return isUnrolled ? Optional.empty() : Optional.of(new Loop(loop, frame));
    }

    /** A loop without a declaration has the invariant "true". */
    private final class Loop implements LoopInvariant {
        private final SExpression declaration;
        private final Frame frame;

        Loop(SExpression declaration, Frame frame) {
            this.declaration = declaration;
            this.frame = frame;
        }

        private Scope scopeOf(State at) {
            return Scope.of(frame.variables(at), at, frame);
        }

        @Override
        public void enter(State at) {
            statements.run(Specification.clause(declaration, "first"), scopeOf(at));
        }

        @Override
        public void prove(State at) {
            statements.proveClauses(declaration, "holds", scopeOf(at));
        }

        @Override
        public void assume(State at) {
            statements.assumeClauses(declaration, "holds", scopeOf(at));
        }

        @Override
        public void beginRound(State at) {
            statements.run(Specification.clause(declaration, "round"), scopeOf(at));
        }
    }

    @Override
    public void output(Value output, State at, Frame frame) {
        forEachClass(output, at, (known, branch) -> {
            SExpression declaration = declarationOf("output", classOf(known));
            statements.run(Specification.from(declaration, 2), Scope.of(Map.of("output", known), branch, frame));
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
            statements.prove(
                    Specification.clause(specification.all("every-step").get(0), "sends"), scope);
            statements.run(Specification.clause(declaration, "first"), scope);
            statements.prove(Specification.clause(declaration, "means"), scope);
        });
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

    /** The values that describe the input and a state. */
    Map<String, Expr> describe(State at) {
        Map<String, Expr> shown = new LinkedHashMap<>();
        inputs.forEach((name, value) -> describe(name, value, at, shown));
        for (SExpression expression : specification.partsOf("show")) {
            shown.put(expression.toString(), evaluator.integer(expression, Scope.of(Map.of(), at, null)));
        }
        return shown;
    }

    private void describe(String name, Value value, State at, Map<String, Expr> shown) {
        if (value instanceof Value.Scalar scalar && scalar.type().getSort() < Type.ARRAY) {
            shown.put(name, value.expr());
        } else if (classOf(value).equals("java/util/List")) {
            shown.put(name + ".size", executor.library().sizeOf(value.expr()));
        } else if (specification.program().has(classOf(value))
                && specification.program().load(classOf(value)).superName.equals("java/lang/Record")) {
            for (Field field : specification.program().fieldsOf(classOf(value))) {
                describe(name + "." + field.name(), executor.heap().read(at, field, value.expr()), at, shown);
            }
        }
    }
}

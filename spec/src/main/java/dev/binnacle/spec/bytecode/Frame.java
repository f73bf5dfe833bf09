package dev.binnacle.spec.bytecode;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.LocalVariableNode;

/** A call that is being executed. */
public final class Frame {
    private final Method method;
    private final @Nullable Frame caller;
    private final State entry;
    private final Map<Integer, Value> variablesOfCaller;
    int position;

    /** The state at the start has the memory and the path of {@code state}, and the arguments as its variables. */
    public Frame(Method method, List<Value> arguments, State state, @Nullable Frame caller) {
        this.method = method;
        this.caller = caller;
        this.entry = state.copy();
        this.variablesOfCaller = Map.copyOf(state.variables);
        entry.variables.clear();
        entry.stack.clear();
        int slot = 0;
        for (int i = 0; i < arguments.size(); i++) {
            Type type = method.parameterTypes().get(i);
            entry.variables.put(slot, arguments.get(i));
            slot += type.getSize();
        }
    }

    public Method method() {
        return method;
    }

    public @Nullable Frame caller() {
        return caller;
    }

    public State entry() {
        return entry;
    }

    /** The arguments by their names in the source, in order. */
    public Map<String, Value> arguments() {
        return named(entry.variables, 0);
    }

    /** The variables at the start of a loop by their names. The position of a for-each loop is named "iterator". */
    public Map<String, Value> variables(State state) {
        Map<String, Value> all = named(state.variables, position);
        method.iteratorAt(position).map(state.variables::get).ifPresent(iterator -> all.put("iterator", iterator));
        return all;
    }

    public boolean isAtForEach() {
        return method.iteratorAt(position).isPresent();
    }

    /**
     * The arguments, and the variables of the callers up to the nearest with this name; nothing if no caller has it.
     * Arguments hide the variables of that caller, and these hide those of the calls in between.
     */
    public Optional<Map<String, Value>> variablesUpTo(String callerName) {
        Map<String, Value> all = new LinkedHashMap<>();
        for (Frame called = this; called.caller != null; called = called.caller) {
            all.putAll(called.caller.named(called.variablesOfCaller, called.caller.position));
            if (called.caller.method.name().equals(callerName)) {
                all.putAll(arguments());
                return Optional.of(all);
            }
        }
        return Optional.empty();
    }

    /** These variables, the arguments, and the variables of all callers. The nearest call decides what a name means. */
    Map<String, Value> withCallers(Map<String, Value> own) {
        Map<String, Value> all = new LinkedHashMap<>(own);
        arguments().forEach(all::putIfAbsent);
        for (Frame called = this; called.caller != null; called = called.caller) {
            called.caller
                    .named(called.variablesOfCaller, called.caller.position)
                    .forEach(all::putIfAbsent);
        }
        return all;
    }

    UnknownCodeException unknown(String what) {
        return new UnknownCodeException(what).at(method, position);
    }

    private Map<String, Value> named(Map<Integer, Value> variables, int at) {
        Map<String, Value> all = new LinkedHashMap<>();
        for (LocalVariableNode variable : method.variablesAt(at)) {
            Value value = variables.getOrDefault(variable.index, new Value.Nothing());
            all.put(
                    variable.name,
                    value instanceof Value.Scalar
                            ? new Value.Scalar(value.expr(), Type.getType(variable.desc))
                            : value);
        }
        return all;
    }

    /** The current lines of this call and its callers. */
    public List<String> trace() {
        List<String> lines = new ArrayList<>();
        for (Frame frame = this; frame != null; frame = frame.caller) {
            lines.add(frame.method.describe(frame.position));
        }
        return lines;
    }

    /** How many of the callers execute the same method. */
    int recursionDepth() {
        int depth = 0;
        for (Frame frame = caller; frame != null; frame = frame.caller) {
            depth += frame.method.equals(method) ? 1 : 0;
        }
        return depth;
    }
}

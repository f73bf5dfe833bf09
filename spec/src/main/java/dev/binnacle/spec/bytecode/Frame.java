package dev.binnacle.spec.bytecode;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.LocalVariableNode;

/** A call that is being executed. */
public final class Frame {
    private final Method method;
    private final @Nullable Frame caller;
    private final State entry;
    int position;

    /** The state at the start has the memory and the path of {@code state}, and the arguments as its variables. */
    public Frame(Method method, List<Value> arguments, State state, @Nullable Frame caller) {
        this.method = method;
        this.caller = caller;
        this.entry = state.copy();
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
        return named(entry, 0);
    }

    /** The variables at the current instruction by their names. The only iterator has the name "iterator". */
    public Map<String, Value> variables(State state) {
        Map<String, Value> all = named(state, position);
        state.variables.values().stream()
                .filter(Value.Cursor.class::isInstance)
                .forEach(cursor -> all.put("iterator", cursor));
        return all;
    }

    private Map<String, Value> named(State state, int at) {
        Map<String, Value> all = new LinkedHashMap<>();
        for (LocalVariableNode variable : method.variablesAt(at)) {
            Value value = state.variables.getOrDefault(variable.index, new Value.Nothing());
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

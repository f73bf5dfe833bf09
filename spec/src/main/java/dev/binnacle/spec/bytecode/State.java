package dev.binnacle.spec.bytecode;

import static dev.binnacle.spec.smt.Exprs.FALSE;
import static dev.binnacle.spec.smt.Exprs.and;
import static dev.binnacle.spec.smt.Exprs.choose;
import static dev.binnacle.spec.smt.Exprs.not;
import static dev.binnacle.spec.smt.Exprs.or;

import dev.binnacle.spec.smt.Expr;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.objectweb.asm.Type;

/** The memory and the variables at one instruction, for all paths that lead there. */
public final class State {
    final Map<Location, Table> memory = new LinkedHashMap<>();
    final Map<Integer, Value> variables = new TreeMap<>();
    final List<Value> stack = new ArrayList<>();
    final List<Expr> path = new ArrayList<>();
    private final Heap heap;

    /** The positions of the conditions that a path to here has passed, without outdated ones. The set never changes. */
    BitSet premises = new BitSet();

    public State(Heap heap) {
        this.heap = heap;
    }

    public State copy() {
        State copy = new State(heap);
        copy.memory.putAll(memory);
        copy.variables.putAll(variables);
        copy.stack.addAll(stack);
        copy.path.addAll(path);
        copy.premises = premises;
        return copy;
    }

    /** A copy for the paths on which the condition holds. */
    public State where(Expr condition) {
        State copy = copy();
        if (!condition.isTrue()) {
            copy.path.add(path.contains(not(condition)) ? FALSE : condition);
        }
        return copy;
    }

    public boolean isImpossible() {
        return path.contains(FALSE);
    }

    /** The conditions under which the code gets here. */
    public List<Expr> path() {
        return List.copyOf(path);
    }

    public Table table(Location location) {
        Table table = memory.get(location);
        return table == null ? heap.initial(location) : table;
    }

    public void set(Location location, Table table) {
        memory.put(location, table);
    }

    /** Continues with the memory of a state that started as a copy of this one. */
    public void takeMemoryOf(State later) {
        memory.putAll(later.memory);
        premises = later.premises;
    }

    /** The locations that a later state may have changed, without those that were created since. */
    public Set<Location> changedIn(State later) {
        Set<Location> changed = new LinkedHashSet<>();
        later.memory.forEach((location, table) -> {
            if ((!location.isLocal() || memory.containsKey(location)) && !table.equals(table(location))) {
                changed.add(location);
            }
        });
        return changed;
    }

    /** One state for the paths of both. Their paths exclude each other. */
    public State merge(State other) {
        int common = 0;
        while (common < Math.min(path.size(), other.path.size())
                && path.get(common).equals(other.path.get(common))) {
            common++;
        }
        Expr isThis = and(path.subList(common, path.size()));
        Expr isEither = or(isThis, and(other.path.subList(common, other.path.size())));
        State merged = new State(heap);
        merged.path.addAll(path.subList(0, common));
        if (!isEither.isTrue()) {
            merged.path.add(isEither);
        }
        merged.premises.or(premises);
        merged.premises.or(other.premises);
        merged.memory.putAll(other.memory);
        merged.memory.putAll(memory);
        merged.memory.replaceAll((location, any) -> mergeTables(isThis, location, other));
        variables.forEach((slot, value) -> merged.variables.put(
                slot, mergeValues(isThis, value, other.variables.getOrDefault(slot, new Value.Nothing()))));
        for (int i = 0; i < stack.size(); i++) {
            merged.stack.add(mergeValues(isThis, stack.get(i), other.stack.get(i)));
        }
        return merged;
    }

    private Table mergeTables(Expr isThis, Location location, State other) {
        Table mine = table(location);
        Table theirs = other.table(location);
        return mine.equals(theirs) ? mine : new Table(key -> choose(isThis, mine.at(key), theirs.at(key)));
    }

    private Value mergeValues(Expr isFirst, Value first, Value second) {
        if (first instanceof Value.Scalar one && second instanceof Value.Scalar other) {
            return new Value.Scalar(choose(isFirst, one.expr(), other.expr()), heap.commonType(one, other));
        }
        return first.equals(second) ? first : new Value.Nothing();
    }

    void push(Value value) {
        stack.add(value);
    }

    void push(Expr expr, Type type) {
        stack.add(new Value.Scalar(expr, type));
    }

    Value pop() {
        return stack.removeLast();
    }

    /** The uppermost values, the lowest first. */
    List<Value> pop(int count) {
        List<Value> top = stack.subList(stack.size() - count, stack.size());
        List<Value> values = List.copyOf(top);
        top.clear();
        return values;
    }
}

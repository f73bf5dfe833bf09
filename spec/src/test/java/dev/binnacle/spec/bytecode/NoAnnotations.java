package dev.binnacle.spec.bytecode;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Executes every call and every round of a loop. There are no outputs. */
final class NoAnnotations implements Annotations {
    @Override
    public Value call(Executor executor, Method method, List<Value> arguments, State state, @Nullable Frame caller) {
        return executor.execute(new Frame(method, arguments, state, caller), state);
    }

    @Override
    public Optional<LoopInvariant> loop(Frame frame, int number) {
        return Optional.empty();
    }

    @Override
    public boolean takesOutputs(Value consumer) {
        return false;
    }

    @Override
    public void output(Value output, State state, Frame frame) {}
}

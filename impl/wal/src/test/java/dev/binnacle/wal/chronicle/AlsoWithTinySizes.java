package dev.binnacle.wal.chronicle;

import dev.binnacle.wal.format.BufferSizes;
import java.util.List;
import net.jqwik.api.lifecycle.AroundTryHook;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.TryExecutionResult;
import net.jqwik.api.lifecycle.TryExecutor;
import net.jqwik.api.lifecycle.TryLifecycleContext;

/** Runs each case of a property twice: with the usual {@link BufferSizes}, and with tiny ones. */
public final class AlsoWithTinySizes implements AroundTryHook {
    @Override
    public PropagationMode propagateTo() {
        return PropagationMode.ALL_DESCENDANTS;
    }

    @Override
    public TryExecutionResult aroundTry(TryLifecycleContext context, TryExecutor oneTry, List<Object> parameters) {
        TryExecutionResult usual = oneTry.execute(parameters);
        if (!usual.isSatisfied()) {
            return usual;
        }
        TryExecutionResult tiny = BufferSizes.whileTiny(() -> oneTry.execute(parameters));
        return tiny.isFalsified()
                ? TryExecutionResult.falsified(
                        new AssertionError("with tiny sizes", tiny.throwable().orElse(null)))
                : tiny;
    }
}

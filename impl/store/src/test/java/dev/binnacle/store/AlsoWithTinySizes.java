package dev.binnacle.store;

import java.util.List;
import net.jqwik.api.lifecycle.AroundTryHook;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.TryExecutionResult;
import net.jqwik.api.lifecycle.TryExecutor;
import net.jqwik.api.lifecycle.TryLifecycleContext;

/** Runs each case of a property twice: with the usual {@link FixedSizes}, and with tiny ones. */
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
        TryExecutionResult tiny = FixedSizes.whileTiny(() -> oneTry.execute(parameters));
        return tiny.isFalsified()
                ? TryExecutionResult.falsified(
                        new AssertionError("with tiny sizes", tiny.throwable().orElse(null)))
                : tiny;
    }
}

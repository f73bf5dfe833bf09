package dev.binnacle.seeds;

import net.jqwik.api.AfterFailureMode;
import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;

/** Gives every jqwik property its seed from {@link Seeds}. jqwik finds this class as a service. */
public final class PropertySeeds implements AroundPropertyHook {
    @Override
    public PropagationMode propagateTo() {
        return PropagationMode.ALL_DESCENDANTS;
    }

    @Override
    public PropertyExecutionResult aroundProperty(PropertyLifecycleContext context, PropertyExecutor property) {
        long seed = Seeds.of(context.attributes().seed().map(Long::parseLong).orElse(1L));
        context.attributes().setSeed(Long.toString(seed));
        context.attributes().setAfterFailure(AfterFailureMode.RANDOM_SEED); // ignores what earlier runs have stored
        PropertyExecutionResult result = property.execute();
        if (result.status() != PropertyExecutionResult.Status.FAILED) {
            return result;
        }
        return result.mapToFailed(Seeds.withSetting(result.throwable().orElse(null)));
    }
}

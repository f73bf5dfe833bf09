package dev.binnacle.seeds;

import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;

/**
 * How many cases a generator tries: a tenth in a plain {@code ./mvnw verify}, and all of them everywhere else. jqwik
 * finds this class as a service, so it applies to every property.
 */
public final class TestSize implements AroundPropertyHook {
    private static final int DIVISOR = "small".equals(System.getProperty("binnacle.size")) ? 10 : 1;
    private static final int JQWIK_DEFAULT_TRIES = 1000;

    /** Returns the number of cases for this run, which is at least 1. */
    public static int of(int fullCount) {
        return Math.max(1, fullCount / DIVISOR);
    }

    @Override
    public PropagationMode propagateTo() {
        return PropagationMode.ALL_DESCENDANTS;
    }

    @Override
    public PropertyExecutionResult aroundProperty(PropertyLifecycleContext context, PropertyExecutor property) {
        if (DIVISOR > 1) {
            context.attributes().setTries(of(context.attributes().tries().orElse(JQWIK_DEFAULT_TRIES)));
        }
        return property.execute();
    }
}

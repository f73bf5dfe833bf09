package dev.binnacle.seeds;

import java.util.concurrent.ThreadLocalRandom;
import net.jqwik.api.AfterFailureMode;
import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;

/**
 * Gives every jqwik property its seed. The seed is fixed, so that a change cannot fail for a bug that it did not cause.
 * {@code -Dbinnacle.seed=random} draws new seeds, and {@code -Dbinnacle.seed=N} repeats a run. The root {@code pom.xml}
 * compiles this class with the tests of every module, and jqwik finds it as a service.
 */
public final class PropertySeeds implements AroundPropertyHook {
    private static final String SETTING = "binnacle.seed";
    private static final String FIXED_SEED = "1";

    @Override
    public PropagationMode propagateTo() {
        return PropagationMode.ALL_DESCENDANTS;
    }

    @Override
    public PropertyExecutionResult aroundProperty(PropertyLifecycleContext context, PropertyExecutor property) {
        String seed = seedOf(System.getProperty(SETTING, context.attributes().seed().orElse(FIXED_SEED)));
        context.attributes().setSeed(seed);
        context.attributes().setAfterFailure(AfterFailureMode.RANDOM_SEED); // ignores what earlier runs have stored
        PropertyExecutionResult result = property.execute();
        if (result.status() != PropertyExecutionResult.Status.FAILED) {
            return result;
        }
        // The seed is part of the failure, because the build writes the output of tests to files.
        Throwable cause = result.throwable().orElse(null);
        return result.mapToFailed(new AssertionError("repeat it with -D" + SETTING + "=" + seed + "; " + cause, cause));
    }

    private static String seedOf(String setting) {
        if (setting.equals("random")) {
            return Long.toString(ThreadLocalRandom.current().nextLong());
        }
        try {
            return Long.toString(Long.parseLong(setting));
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("-D" + SETTING + " is a number or \"random\", not " + setting, e);
        }
    }
}

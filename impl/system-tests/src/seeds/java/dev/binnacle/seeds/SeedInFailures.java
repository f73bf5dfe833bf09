package dev.binnacle.seeds;

import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.opentest4j.TestAbortedException;

/** Makes a test that fails with new seeds say how to repeat it. JUnit finds this class as a service. */
public final class SeedInFailures implements TestExecutionExceptionHandler {
    @Override
    public void handleTestExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        throw Seeds.areUsual() || failure instanceof TestAbortedException ? failure : Seeds.withSetting(failure);
    }
}

package dev.binnacle.mutation.worker;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.discovery.ClassNameFilter;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** The test methods of one module that the build runs by default. */
final class UnitTestSuite implements CheckSuite {
    private final Launcher launcher = LauncherFactory.create();
    private final Path testClasses;

    UnitTestSuite(Path testClasses) {
        this.testClasses = testClasses;
    }

    @Override
    public List<String> names() {
        TestPlan plan = launcher.discover(request()
                .selectors(DiscoverySelectors.selectClasspathRoots(Set.of(testClasses)))
                .filters(
                        ClassNameFilter.includeClassNamePatterns(".*(Test|Properties)"),
                        TagFilter.excludeTags("processes", "exhaustive"))
                .build());
        List<String> names = new ArrayList<>();
        for (TestIdentifier engine : plan.getRoots()) {
            plan.getDescendants(engine).stream()
                    .filter(test -> test.getSource().orElse(null) instanceof MethodSource)
                    .forEach(test -> names.add(test.getUniqueId()));
        }
        return names.stream().sorted().toList();
    }

    @Override
    public Optional<String> run(String name) {
        var listener = new SummaryGeneratingListener();
        boolean isUniqueId = name.startsWith("[");
        var selection = isUniqueId ? request().selectors(DiscoverySelectors.selectUniqueId(name)) : method(name);
        launcher.execute(selection.build(), listener);
        if (listener.getSummary().getTotalFailureCount() == 0
                && listener.getSummary().getTestsSucceededCount() == 0) {
            return Optional.of("no test has run");
        }
        return listener.getSummary().getFailures().stream()
                .map(failure -> isUniqueId
                        ? failure.getException().getClass().getSimpleName()
                        : describe(failure.getException()))
                .findFirst();
    }

    /** Selects {@code Class#method}, whatever its parameters and tags. */
    private static LauncherDiscoveryRequestBuilder method(String name) {
        String[] parts = name.split("#", 2);
        PostDiscoveryFilter filter =
                test -> FilterResult.includedIf(test.getSource().orElse(null) instanceof MethodSource source
                        && source.getMethodName().equals(parts[1]));
        return request().selectors(DiscoverySelectors.selectClass(parts[0])).filters(filter);
    }

    private static String describe(Throwable failure) {
        return (failure instanceof LinkageError ? "cannot run: " : MutantWorker.TEST_FAILED) + failure;
    }

    private static LauncherDiscoveryRequestBuilder request() {
        return LauncherDiscoveryRequestBuilder.request()
                .configurationParameter("junit.jupiter.execution.parallel.enabled", "false")
                .configurationParameter("jqwik.database", "")
                .configurationParameter("jqwik.shrinking.default", "OFF")
                .configurationParameter("jqwik.reporting.onlyfailures", "true");
    }
}

package dev.binnacle.fray;

import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import kotlin.Unit;
import org.pastalab.fray.core.TestRunner;
import org.pastalab.fray.core.command.Configuration;
import org.pastalab.fray.core.command.ExecutionInfo;
import org.pastalab.fray.core.command.LambdaExecutor;
import org.pastalab.fray.core.command.NetworkDelegateType;
import org.pastalab.fray.core.command.SystemTimeDelegateType;
import org.pastalab.fray.core.observers.TimelineCoverageType;
import org.pastalab.fray.core.randomness.ControlledRandom;
import org.pastalab.fray.core.randomness.Randomness;
import org.pastalab.fray.core.scheduler.POSScheduler;
import org.pastalab.fray.core.scheduler.Scheduler;

/** One order of the steps of a test's threads. Its number is the seed of all of Fray's choices. */
record Schedule(long number) {
    /** A test that takes more steps has a thread that never stops. */
    private static final int STEP_COUNT_MAX = 2_000_000;

    /** So all steps together take at most two seconds, and a longer time has passed only while all threads waited. */
    private static final int STEP_NS = 1_000;

    /**
     * Runs the test, and returns its failure or a deadlock.
     *
     * @param test takes no argument, or an empty folder
     */
    Optional<Throwable> failureOf(Method test, Path folder, Path report) {
        AtomicBoolean hasEnded = new AtomicBoolean();
        var execution = new ExecutionInfo(
                new LambdaExecutor(() -> {
                    invoke(test, folder);
                    hasEnded.set(true);
                    return Unit.INSTANCE;
                }),
                /* ignoreUnhandledExceptions= */ false,
                /* interleaveMemoryOps= */ false,
                STEP_COUNT_MAX);
        Random random = new Random(new SplittableRandom(number).nextLong());
        seedThreadLocalRandom(random.nextLong());
        Randomness choices = new ControlledRandom(new ArrayList<>(), new ArrayList<>(), random);
        var configuration = new Configuration(
                execution,
                report,
                /* iter= */ 1,
                /* timeout= */ Integer.MAX_VALUE,
                schedulerOf(choices),
                () -> choices,
                /* fullSchedule= */ false,
                /* exploreMode= */ false,
                /* noExitWhenBugFound= */ true,
                /* isReplay= */ false,
                /* noFray= */ false,
                /* dummyRun= */ false,
                NetworkDelegateType.NONE,
                SystemTimeDelegateType.MOCK,
                STEP_NS,
                /* ignoreTimedBlock= */ false,
                /* sleepAsYield= */ false,
                /* resetClassLoader= */ false,
                /* redirectStdout= */ false,
                /* abortThreadExecutionAfterMainExit= */ true,
                /* resolveRacingOperationStackTraceHash= */ false,
                TimelineCoverageType.NONE);
        Throwable failure = new TestRunner(configuration).run();
        return failure == null && !hasEnded.get()
                ? Optional.of(new IllegalStateException("Fray has not run the test to its end"))
                : Optional.ofNullable(failure);
    }

    private Scheduler schedulerOf(Randomness choices) {
        return new POSScheduler(choices);
    }

    /** The levels of a skip list come from there, and each level adds steps. */
    private static void seedThreadLocalRandom(long seed) {
        try {
            Field seeder = ThreadLocalRandom.class.getDeclaredField("seeder");
            seeder.setAccessible(true);
            ((AtomicLong) seeder.get(null)).set(seed);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this JDK seeds its threads in another way", e);
        }
    }

    private static void invoke(Method test, Path folder) {
        try {
            var constructor = test.getDeclaringClass().getDeclaredConstructor();
            constructor.setAccessible(true);
            Object[] arguments = test.getParameterCount() == 0 ? new Object[0] : new Object[] {folder};
            test.invoke(constructor.newInstance(), arguments);
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw new AssertionError(e.getCause().toString(), e.getCause());
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException("cannot call " + test, e);
        }
    }
}

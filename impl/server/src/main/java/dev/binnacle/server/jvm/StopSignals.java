package dev.binnacle.server.jvm;

import dev.binnacle.cli.ExitCodes;
import java.lang.management.ManagementFactory;
import java.lang.reflect.InaccessibleObjectException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets the process end by the signal that has stopped it, as etcd does. The JVM would exit with the code 128 plus the
 * signal's number, which systemd and other parents take for a failure. A shell shows that number in both cases.
 *
 * <p>The JDK has no public interface for this. Where its internal one is closed, the JVM's own handlers stay.
 */
public final class StopSignals {
    private static final Logger LOG = LoggerFactory.getLogger(StopSignals.class);
    private static final int EXIT_CODE_BASE = 128;
    private static final long DEFAULT_ACTION = 0;

    /** With these options the JVM writes its results after the shutdown hooks, which a signal would prevent. */
    private static final String WRITES_AT_EXIT = "-XX:(AOTCacheOutput|AOTMode=record|ArchiveClassesAtExit"
            + "|DumpLoadedClassList|\\+AutoCreateSharedArchive|\\+PrintNMTStatistics).*|-agent(lib|path):.*";

    private final Class<?> signalType = Class.forName("jdk.internal.misc.Signal");
    private final Class<?> shutdownType = Class.forName("java.lang.Shutdown");
    private final Method runHooks = open(shutdownType, "shutdown");
    private final Method setAction = open(signalType, "handle0", int.class, long.class);
    private final Method raise = open(signalType, "raise0", int.class);

    private StopSignals() throws ReflectiveOperationException {}

    /** Replaces the JVM's handlers. A signal that the parent has set to be ignored stays ignored. */
    public static void install() {
        try {
            StopSignals signals = new StopSignals();
            for (String name : List.of("TERM", "INT", "HUP")) {
                signals.handle(name);
            }
        } catch (ReflectiveOperationException | InaccessibleObjectException e) {
            LOG.debug("a signal will end this process with an exit code", e);
        }
    }

    private static Method open(Class<?> type, String name, Class<?>... parameters) throws NoSuchMethodException {
        Method method = type.getDeclaredMethod(name, parameters);
        method.setAccessible(true);
        return method;
    }

    private void handle(String name) throws ReflectiveOperationException {
        Class<?> publicType = Class.forName("sun.misc.Signal");
        Class<?> handlerType = Class.forName("sun.misc.SignalHandler");
        Object signal = publicType.getConstructor(String.class).newInstance(name);
        int number = (int) publicType.getMethod("getNumber").invoke(signal);
        Object handler = Proxy.newProxyInstance(
                StopSignals.class.getClassLoader(), new Class<?>[] {handlerType}, (proxy, method, arguments) -> {
                    if (method.getDeclaringClass() == Object.class) {
                        return method.invoke(this, arguments);
                    }
                    endBy(number);
                    return null;
                });
        publicType.getMethod("handle", publicType, handlerType).invoke(null, signal, handler);
    }

    private void endBy(int signal) throws ReflectiveOperationException {
        // The kernel does not let process 1 end by its own signal.
        boolean isFirstProcess = ProcessHandle.current().pid() == 1;
        // System.exit takes the same lock, so the main thread cannot end the process when the member has stopped.
        synchronized (shutdownType) {
            try {
                runHooks.invoke(null);
                if (!isFirstProcess && !writesAtExit()) {
                    setAction.invoke(null, signal, DEFAULT_ACTION);
                    raise.invoke(null, signal);
                }
            } finally {
                Runtime.getRuntime().halt(isFirstProcess ? ExitCodes.SUCCESS : EXIT_CODE_BASE + signal);
            }
        }
    }

    private static boolean writesAtExit() {
        return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .anyMatch(option -> option.matches(WRITES_AT_EXIT));
    }
}

package dev.binnacle.system.e2e;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Makes a second thread use a class while the JVM still links that class for the first thread. */
final class SlowLinking extends URLClassLoader {
    private final Function<Runnable, Thread> startSecondUse;
    private final List<Thread> started = new ArrayList<>();

    private SlowLinking(Function<Runnable, Thread> startSecondUse) {
        super(
                new URL[] {
                    SlowLinking.class.getProtectionDomain().getCodeSource().getLocation()
                },
                getPlatformClassLoader());
        this.startSecondUse = startSecondUse;
    }

    /** @param startSecondUse starts a thread with the given task, and returns it when the linking may go on */
    static void whileLinking(Function<Runnable, Thread> startSecondUse) throws IOException, InterruptedException {
        try (SlowLinking loader = new SlowLinking(startSecondUse)) {
            loader.newUse().run();
            for (Thread thread : loader.started) {
                thread.join();
            }
        }
    }

    private Runnable newUse() {
        try {
            return (Runnable) loadClass(Use.class.getName()).getConstructor().newInstance();
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("cannot load the use of the class", e);
        }
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        if (name.equals(LoadedByVerifier.class.getName())) {
            started.add(startSecondUse.apply(newUse()));
        }
        return super.findClass(name);
    }

    /** Public, because it is created in another class loader. */
    public static final class Use implements Runnable {
        @Override
        public void run() {
            Linked.create();
        }
    }

    static class Linked {
        /** To check the type of the result, the verifier loads the subclass. */
        static Linked create() {
            return new LoadedByVerifier();
        }
    }

    static final class LoadedByVerifier extends Linked {}
}

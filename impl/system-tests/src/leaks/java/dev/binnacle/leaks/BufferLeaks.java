package dev.binnacle.leaks;

import io.netty.buffer.ByteBufAllocator;
import java.lang.ref.PhantomReference;
import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.util.List;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Fails a class of tests after which a buffer is garbage but not released. JUnit finds this class as a service. */
public final class BufferLeaks implements AfterAllCallback {
    private static final long COLLECTION_MS_MAX = 10_000;

    @Override
    public void afterAll(ExtensionContext context) throws InterruptedException {
        List<String> reports = find();
        if (!reports.isEmpty()) {
            throw new AssertionError("a buffer was not released, in this class of tests or an earlier one:\n"
                    + String.join("\n", reports));
        }
    }

    static List<String> find() throws InterruptedException {
        // The JVM queues the references of one collection in any order, but before those of the next.
        collect();
        collect();
        ByteBufAllocator.DEFAULT.directBuffer(1).release(); // Netty reports when it tracks the next buffer
        return LeakDetector.takeReports();
    }

    private static void collect() throws InterruptedException {
        ReferenceQueue<Object> queue = new ReferenceQueue<>();
        Reference<Object> garbage = new PhantomReference<>(new Object(), queue);
        try {
            System.gc();
            var _ = queue.remove(COLLECTION_MS_MAX);
        } finally {
            Reference.reachabilityFence(garbage);
        }
    }
}

package dev.binnacle.backend;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/**
 * Reads the parts of a long pass on the calling thread and on a helper, and delivers their results in order.
 *
 * <p>The caller reads every part that the helper has not begun, so a pass never depends on a helper that is busy or
 * missing. The helper offers its processor to other threads after every few records, unless the caller waits for it.
 * So only one thread of a pass competes with a member's other work.
 *
 * @param <T> the result of a part
 */
final class SharedPass<T> {
    /** Parts that have been offered to the helper, and whose results are not delivered yet. */
    static final int OPEN_COUNT_MAX = 4;

    /** A record costs as much time as so many bytes of its value. */
    private static final int RECORD_COST_BYTES = 1 << 10;

    /** Some tens of microseconds. */
    private static final int COST_BYTES_PER_YIELD = 64 << 10;

    private final Deque<Part> open = new ArrayDeque<>();
    private volatile boolean isCallerWaiting;

    /** Reads one part, on either thread. */
    @FunctionalInterface
    interface Reader<T> {
        /** @param progress must be told the size of each record that was read */
        T read(IntConsumer progress);
    }

    private SharedPass() {}

    /**
     * No reader runs any more when this returns or throws.
     *
     * @param helper may drop its tasks
     * @param inOrder runs on the calling thread, and may end the pass with an exception
     */
    static <T> void run(List<Reader<T>> readers, Executor helper, Consumer<T> inOrder) {
        SharedPass<T> pass = new SharedPass<>();
        try {
            pass.readAll(readers.iterator(), helper, inOrder);
        } finally {
            pass.abandonOpenParts();
        }
    }

    private void readAll(Iterator<Reader<T>> readers, Executor helper, Consumer<T> inOrder) {
        while (readers.hasNext() || !open.isEmpty()) {
            while (readers.hasNext() && open.size() < OPEN_COUNT_MAX) {
                Part part = new Part(readers.next());
                boolean isNext = open.isEmpty();
                open.add(part);
                if (!isNext) {
                    helper.execute(() -> part.readUnlessTaken(part::giveWay));
                }
            }
            Part oldest = open.getFirst();
            for (Part part : open) {
                if (!oldest.result.isDone()) {
                    part.readUnlessTaken(sizeBytes -> {});
                }
            }
            inOrder.accept(await(oldest));
            open.removeFirst();
        }
    }

    private T await(Part part) {
        isCallerWaiting = true;
        try {
            return part.result.join();
        } catch (CompletionException e) {
            switch (e.getCause()) {
                case RuntimeException failure -> throw failure;
                case Error failure -> throw failure;
                case null, default -> throw e;
            }
        } finally {
            isCallerWaiting = false;
        }
    }

    private void abandonOpenParts() {
        isCallerWaiting = true;
        open.removeIf(Part::take);
        open.forEach(part -> part.result.handle((result, failure) -> true).join());
    }

    private final class Part {
        private final Reader<T> reader;
        private final AtomicBoolean isTaken = new AtomicBoolean();
        private final CompletableFuture<T> result = new CompletableFuture<>();
        private long costBytes; // of the helper, since it has last given way

        Part(Reader<T> reader) {
            this.reader = reader;
        }

        boolean take() {
            return isTaken.compareAndSet(false, true);
        }

        void readUnlessTaken(IntConsumer progress) {
            if (take()) {
                try {
                    result.complete(reader.read(progress));
                } catch (RuntimeException | Error e) {
                    result.completeExceptionally(new CompletionException(e));
                }
            }
        }

        @SuppressWarnings("ThreadPriorityCheck") // no result depends on it
        void giveWay(int sizeBytes) {
            costBytes += RECORD_COST_BYTES + sizeBytes;
            if (costBytes >= COST_BYTES_PER_YIELD && !isCallerWaiting) {
                costBytes = 0;
                Thread.yield(); // a thread of low priority could starve while the JVM waits for it at a safepoint
            }
        }
    }
}

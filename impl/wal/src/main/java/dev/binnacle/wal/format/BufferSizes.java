package dev.binnacle.wal.format;

/**
 * The sizes of buffers and batches. A test seldom fills the usual ones, so it can make them tiny, and then meets their
 * boundaries within a few records. A member never does. The files are the same with both.
 */
public final class BufferSizes {
    private static final ScopedValue<Boolean> TINY = ScopedValue.newInstance();

    private BufferSizes() {}

    public static int choose(int usual, int tiny) {
        return TINY.isBound() ? tiny : usual;
    }

    /** Runs {@code task} with tiny sizes on this thread. */
    public static <T, X extends Throwable> T whileTiny(ScopedValue.CallableOp<T, X> task) throws X {
        return ScopedValue.where(TINY, true).call(task);
    }
}

package dev.binnacle.store;

/**
 * The sizes of pages, nodes and batches. A test seldom fills the usual ones, so it can make them tiny, and then meets
 * their boundaries within a few steps. A member never does. {@code impl/wal} has a class of its own for this, so that
 * neither module depends on the other.
 */
public final class FixedSizes {
    private static final ScopedValue<Boolean> TINY = ScopedValue.newInstance();

    /** Spares a member the look-up of {@link #TINY}. Only a thread that has set it must see it. */
    private static boolean wereEverTiny;

    private FixedSizes() {}

    public static int choose(int usual, int tiny) {
        return wereEverTiny && TINY.isBound() ? tiny : usual;
    }

    /** Runs {@code task} with tiny sizes. No other thread, and no later code, may use the stores that it fills. */
    public static <T, X extends Throwable> T whileTiny(ScopedValue.CallableOp<T, X> task) throws X {
        wereEverTiny = true;
        return ScopedValue.where(TINY, true).call(task);
    }
}

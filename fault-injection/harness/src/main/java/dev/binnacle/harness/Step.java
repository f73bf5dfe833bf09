package dev.binnacle.harness;

import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A read or a write of one key within a {@linkplain Recorder#transaction transaction}. */
public final class Step {
    private final String function;
    private final long key;
    private final long value;
    private @Nullable Object result;
    private boolean hasResult;

    private Step(String function, long key, long value) {
        this.function = function;
        this.key = key;
        this.value = value;
    }

    /** Reads a register or a whole list. */
    public static Step read(long key) {
        return new Step("r", key, 0);
    }

    /** Overwrites a register, for the model {@code multi-register}. */
    public static Step write(long key, long value) {
        return new Step("w", key, value);
    }

    /** Adds a value to the end of a list, for the model {@code list-append}. */
    public static Step append(long key, long value) {
        return new Step("append", key, value);
    }

    public boolean isRead() {
        return function.equals("r");
    }

    public long key() {
        return key;
    }

    /** What a write or an append writes. */
    public long value() {
        return value;
    }

    /** Reports what a read has returned: a number, a list of numbers, or null if the key does not exist. */
    public void returned(@Nullable Object seen) {
        result = seen;
        hasResult = true;
    }

    List<Object> asCalled() {
        return Arrays.asList(function, key, isRead() ? null : value);
    }

    List<Object> asCompleted() {
        if (isRead() && !hasResult) {
            throw new AssertionError("a transaction has not called returned(...) for its read of the key " + key);
        }
        return Arrays.asList(function, key, isRead() ? result : value);
    }
}

package dev.binnacle.statemachine.request;

import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Receives the outcome of one request: either the value and null, or null and the failure. */
public interface ResponseCallback<T> extends BiConsumer<@Nullable T, @Nullable RequestFailure> {
    default void succeed(T value) {
        accept(value, null);
    }

    default void fail(RequestFailure failure) {
        accept(null, failure);
    }
}

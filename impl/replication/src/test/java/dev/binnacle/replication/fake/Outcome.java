package dev.binnacle.replication.fake;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.statemachine.request.RequestFailure;
import dev.binnacle.statemachine.request.ResponseCallback;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Keeps the answer to a request, and insists that there is only one. */
public final class Outcome<T> implements ResponseCallback<T> {
    private @Nullable T value;
    private @Nullable RequestFailure failure;
    private int answerCount;

    public static <T> Outcome<T> of(Consumer<ResponseCallback<T>> request) {
        Outcome<T> outcome = new Outcome<>();
        request.accept(outcome);
        return outcome;
    }

    @Override
    public void accept(@Nullable T newValue, @Nullable RequestFailure newFailure) {
        value = newValue;
        failure = newFailure;
        answerCount++;
    }

    public boolean isPending() {
        return answerCount == 0;
    }

    public T value() {
        assertThat(answerCount).as("answers").isOne();
        assertThat(failure).as("failure").isNull();
        return requireNonNull(value);
    }

    public RequestFailure failure() {
        assertThat(answerCount).as("answers").isOne();
        return requireNonNull(failure, "the request has succeeded");
    }
}

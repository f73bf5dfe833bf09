package dev.binnacle.replication.serving;

import dev.binnacle.replication.config.Explanations;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Why an observation holds.
 *
 * @param variant names its text in {@link Explanations}; empty for the usual text of the observation
 * @param answer that shows it, if a single one does
 */
record Evidence(String variant, @Nullable Answer answer, Object detail) {
    static Evidence of(Object detail) {
        return new Evidence("", null, detail);
    }

    static Optional<Evidence> when(boolean holds) {
        return when(holds, "", "");
    }

    static Optional<Evidence> when(boolean holds, String variant, Object detail) {
        return holds ? Optional.of(new Evidence(variant, null, detail)) : Optional.empty();
    }

    static Optional<Evidence> first(List<Answer> some, String variant, Predicate<Answer> shows) {
        return some.stream().filter(shows).findFirst().map(answer -> new Evidence(variant, answer, ""));
    }
}

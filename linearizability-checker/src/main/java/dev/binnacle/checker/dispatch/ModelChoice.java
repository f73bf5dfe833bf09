package dev.binnacle.checker.dispatch;

import dev.binnacle.checker.broker.Brokers;
import dev.binnacle.checker.model.Specifications;
import dev.binnacle.checker.signature.Misfit;
import dev.binnacle.checker.signature.Signature;
import dev.binnacle.checker.signature.Signatures;
import dev.binnacle.checker.workload.Workload;
import dev.binnacle.history.History;
import dev.binnacle.history.Shape;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Chooses the model that a history fits, or refuses the history with the line and with the models that would fit. */
final class ModelChoice {
    /** Models whose values nobody would record by accident, for a history that its functions alone would misjudge. */
    private static final List<String> RECOGNIZED_BY_VALUES =
            List.of("multi-register", "list-append", "versioned-register");

    private ModelChoice() {}

    /**
     * Returns the signature of the model that was named, or else of the one that functions and values imply.
     *
     * @throws IllegalArgumentException if the history does not fit it
     */
    static Signature choose(History history, String named, Object initial) {
        String guess = named.isEmpty() ? guess(history) : named;
        Signature signature = Signatures.of(guess);
        Optional<Misfit> misfit = signature.findMisfit(history, initial);
        boolean mayBeSteps = guess.equals("cas-register") && history.size() > 0 && beginsWithList(history);
        if (!isNamed(history, named) && (misfit.isPresent() || mayBeSteps)) {
            for (String other : misfit.isPresent() ? RECOGNIZED_BY_VALUES : List.of("multi-register")) {
                if (Signatures.of(other).findMisfit(history, initial).isEmpty()) {
                    return Signatures.of(other);
                }
            }
        }
        if (misfit.isPresent()) {
            throw refusal(history, misfit.get(), initial);
        }
        return signature;
    }

    /** Whether the user or the header of the file has named the model. */
    static boolean isNamed(History history, String named) {
        return !named.isEmpty()
                || (!history.source().model().isEmpty() && !history.source().repeatsArguments());
    }

    private static boolean beginsWithList(History history) {
        Shape first = history.shape(0);
        return first.argument() instanceof List || first.result() instanceof List;
    }

    /** If the functions imply no model, the one with most of them says best what is missing. */
    private static String guess(History history) {
        try {
            return Specifications.infer(history);
        } catch (IllegalArgumentException e) {
            return Signatures.names().stream()
                    .filter(name -> !name.equals("register") && !Workload.exists(name) && !Brokers.exists(name))
                    .max(Comparator.comparingLong(name -> Signatures.of(name).countKnownFunctions(history)))
                    .orElseThrow();
        }
    }

    static IllegalArgumentException refusal(History history, Misfit misfit, Object initial) {
        List<String> fitting = Signatures.fitting(history, initial);
        return new IllegalArgumentException(misfit.describe(history) + ". "
                + (fitting.isEmpty()
                        ? "No built-in model fits this history; --models lists their calls and results."
                        : "Models that fit, for --model: " + String.join(", ", fitting) + "."));
    }
}

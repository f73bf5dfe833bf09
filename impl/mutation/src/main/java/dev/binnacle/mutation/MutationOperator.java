package dev.binnacle.mutation;

import java.util.Arrays;
import java.util.Locale;
import org.pitest.mutationtest.engine.MutationDetails;

/** The mutators that PIT documents as its defaults, under its names. */
enum MutationOperator {
    CONDITIONALS_BOUNDARY("ConditionalsBoundaryMutator"),
    NEGATE_CONDITIONALS("NegateConditionalsMutator"),
    INCREMENTS("IncrementsMutator"),
    INVERT_NEGS("InvertNegsMutator"),
    MATH("MathMutator"),
    VOID_METHOD_CALLS("VoidMethodCallMutator"),
    EMPTY_RETURNS("EmptyObjectReturnValsMutator"),
    FALSE_RETURNS("BooleanFalseReturnValsMutator"),
    TRUE_RETURNS("BooleanTrueReturnValsMutator"),
    NULL_RETURNS("NullReturnValsMutator"),
    PRIMITIVE_RETURNS("PrimitiveReturnsMutator");

    private final String className;

    MutationOperator(String className) {
        this.className = className;
    }

    static MutationOperator of(MutationDetails mutation) {
        return Arrays.stream(values())
                .filter(operator -> mutation.getMutator().endsWith("." + operator.className))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("unknown mutator " + mutation.getMutator()));
    }

    String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}

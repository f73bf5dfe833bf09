package dev.binnacle.harness;

/**
 * Code of a test that returns something.
 *
 * @param <A> the argument
 * @param <R> the result, which may be null
 */
@FunctionalInterface
public interface Call<A, R> {
    R apply(A argument) throws Exception;
}

package dev.binnacle.harness;

/**
 * Code of a test that returns nothing.
 *
 * @param <A> the argument
 */
@FunctionalInterface
public interface Procedure<A> {
    void accept(A argument) throws Exception;
}

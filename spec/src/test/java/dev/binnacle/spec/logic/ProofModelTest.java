package dev.binnacle.spec.logic;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Mistakes in a proof file are reported with their line. */
class ProofModelTest {
    private static final String NAMES = """
            (sort server term) (order term)
            (variables server s c) (variables term t u)
            (relation term server term) (relation commit server term (ghost server)) (ghost elected term server)
            """;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "(invariant a (trem s t)) | line 4: unknown relation in (trem s t)",
                "(invariant a (term t s)) | line 4: t is a term, not a server, in (term t s)",
                "(invariant a (term s)) | line 4: term has 2 columns, not 1",
                "(invariant a (< s c)) | line 4: a server has no order, in (< s c)",
                "(invariant a (term s x)) | line 4: x is neither a variable nor a constant",
                "(invariant a (term s t) | line 4: '(' without ')'",
                "(action A (s t) (require (elected t s))) | line 4: a guard reads elected, which only records history",
                "(action A (s t c) (require (commit s t c) (= c s))) | line 4: a guard compares c, which only helps the proof",
                "(action A (s) (add (term s t) (elected t s))) | line 4: an update of term reads elected, which records history",
                "(action A (s t c) (require (commit s t c)) (add (term c t))) | line 4: an update of term depends on c, which only helps the proof",
                "(theorem a (term s t)) | line 4: unknown declaration theorem"
            })
    void a_mistake_is_reported(String declaration, String message) {
        assertThatThrownBy(() -> ProofModel.parse(NAMES + declaration)).hasMessage(message);
    }
}

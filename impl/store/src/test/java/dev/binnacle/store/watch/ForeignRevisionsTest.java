package dev.binnacle.store.watch;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ForeignRevisionsTest {
    @ParameterizedTest
    @CsvSource({
        "the next revisions, 7, 1007, false",
        "a million writes later, 7, 1000007, false",
        "an undone restore, 7, 6380000000000, true",
        "an undone bump of a billion, 5000000, 1000000007, true",
        "the next revisions after a restore, 6380000000000, 6380000001000, false",
        "an undone restore two seconds after another, 6380000000000, 6380000200000, true",
        "the watch by which the proxy of etcd notices a lost leader, 1, 9223372036854775805, false"
    })
    void only_a_restore_takes_a_client_far_ahead(String what, long current, long start, boolean isFarAhead) {
        assertThat(ForeignRevisions.isFarAhead(start, current)).as(what).isEqualTo(isFarAhead);
    }
}

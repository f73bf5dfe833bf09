package dev.binnacle.raft.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.raft.quorum.Quorum.VoteResult;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class VoteCountTest {
    private final VoteCount count = new VoteCount(List.of(1L, 2L, 3L));

    @ParameterizedTest
    @CsvSource({"true, WON", "false, LOST"})
    void the_majority_decides(boolean isGranted, VoteResult result) {
        assertThat(count.add(1, isGranted)).isEqualTo(VoteResult.PENDING);
        assertThat(count.add(2, !isGranted)).isEqualTo(VoteResult.PENDING);
        assertThat(count.add(3, isGranted)).isEqualTo(result);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_repeated_reply_and_that_of_another_member_do_not_count(boolean isGranted) {
        count.add(1, isGranted);

        assertThat(count.add(1, isGranted)).isEqualTo(VoteResult.PENDING);
        assertThat(count.add(4, isGranted)).isEqualTo(VoteResult.PENDING);
    }
}

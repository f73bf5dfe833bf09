package dev.binnacle.spec;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("processes")
class SurvivingVoteTest {
    private static final String TRACE = """
            1 start 0 0 0 0 - 1,2 - applied 0 1,2 = FOLLOWER 0 0 0 0 0
            2 start 0 0 0 0 - 1,2 - applied 0 1,2 = FOLLOWER 0 0 0 0 0
            1 tick ; role CANDIDATE 1 0 ; persist 1 1 1 0 - = CANDIDATE 1 1 0 0 0
            1 persisted 1 ; send vote-request 1 1 2 0 0 false false = CANDIDATE 1 1 0 0 0
            2 receive vote-request 1 1 2 0 0 false false ; role FOLLOWER 1 0 ; persist 1 1 1 0 - = FOLLOWER 1 1 0 0 0
            2 start 1 1 0 0 - 1,2 - applied 0 1,2 = FOLLOWER 1 1 0 0 0
            2 receive vote-request 1 1 2 0 0 false false ; send vote-reply 1 2 1 true false 0 0 = FOLLOWER 1 1 0 0 0
            """;

    @Test
    void a_vote_that_reached_the_disk_just_before_a_crash_may_be_sent_after_it() {
        assertThat(TraceCheck.check("vote", TRACE.lines().toList()).rejectedLine())
                .isEmpty();
    }
}

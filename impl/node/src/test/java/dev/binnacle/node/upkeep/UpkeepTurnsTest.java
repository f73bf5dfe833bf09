package dev.binnacle.node.upkeep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.backend.UpkeepPace;
import dev.binnacle.node.BareNode;
import dev.binnacle.replication.fake.Members;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class UpkeepTurnsTest {
    private final AtomicLong operationCount = new AtomicLong();

    /** The member has the id 1. */
    private static BareNode among(long... ids) {
        BareNode node = new BareNode();
        node.start();
        node.addMembers(Members.voters(ids));
        return node;
    }

    private List<UpkeepPace> pacesOfSixBusySeconds(BareNode node, boolean isSpaceShort) {
        UpkeepTurns turns = new UpkeepTurns(node.context, operationCount::incrementAndGet, () -> isSpaceShort);
        List<UpkeepPace> paces = new ArrayList<>();
        for (int second = 0; second < 6; second++) {
            paces.add(turns.pace());
            node.clock.advanceMs(1_000);
        }
        return paces;
    }

    @Test
    void each_second_belongs_to_one_member_and_all_get_the_same_share() {
        List<List<UpkeepPace>> members = Stream.of(among(1, 2, 3), among(2, 1, -5), among(-5, -4, 1))
                .map(node -> pacesOfSixBusySeconds(node, false))
                .toList();

        assertThat(members)
                .map(paces -> Collections.frequency(paces, UpkeepPace.IN_TURN))
                .containsOnly(2);
        IntStream.range(0, 6)
                .forEach(second -> assertThat(members)
                        .map(paces -> paces.get(second))
                        .containsExactlyInAnyOrder(UpkeepPace.IN_TURN, UpkeepPace.OUT_OF_TURN, UpkeepPace.OUT_OF_TURN));
    }

    @Test
    void a_single_member_always_has_the_turn() {
        assertThat(pacesOfSixBusySeconds(among(1), false)).containsOnly(UpkeepPace.IN_TURN);
    }

    @Test
    void a_member_that_is_short_of_space_waits_for_nobody() {
        assertThat(pacesOfSixBusySeconds(among(1, 2, 3), true)).containsOnly(UpkeepPace.URGENT);
    }

    @Test
    void upkeep_has_its_full_speed_two_seconds_after_the_last_request() {
        BareNode node = among(1);
        UpkeepTurns turns = new UpkeepTurns(node.context, operationCount::get, () -> false);
        operationCount.incrementAndGet();
        assertThat(turns.pace()).isEqualTo(UpkeepPace.IN_TURN);
        node.clock.advanceMs(1_999);
        assertThat(turns.pace()).isEqualTo(UpkeepPace.IN_TURN);

        node.clock.advanceMs(1);

        assertThat(turns.pace()).isEqualTo(UpkeepPace.FULL);
    }
}

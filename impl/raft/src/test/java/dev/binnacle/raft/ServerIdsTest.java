package dev.binnacle.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ServerIdsTest {
    private static final long MEMBER = 0xfffe_0000_0000_0007L;

    @ParameterizedTest
    @CsvSource({"0, fffe000000000007", "1, ffff000000000007", "2, 7", "65535, fffd000000000007"})
    void a_generation_is_added_to_the_highest_16_bits(int generation, String hex) {
        long serverId = ServerIds.of(MEMBER, generation);

        assertThat(Long.toHexString(serverId)).isEqualTo(hex);
        assertThat(ServerIds.generationOf(serverId, MEMBER)).isEqualTo(generation);
        assertThat(ServerIds.areOfOneMember(serverId, MEMBER)).isTrue();
        assertThat(ServerIds.areOfOneMember(serverId + (1L << 47), MEMBER)).isFalse();
    }

    @Test
    void an_id_stands_for_itself_if_no_server_is_of_its_member() {
        assertThat(ServerIds.find(MEMBER, List.of(6L, 7L))).isEqualTo(7);
        assertThat(ServerIds.find(MEMBER, List.of(6L, 8L))).isEqualTo(MEMBER);
    }
}

package dev.binnacle.replication.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.replication.fake.Members;
import dev.binnacle.replication.peer.PeerRpcCodec.ClusterMembers;
import dev.binnacle.replication.peer.PeerRpcCodec.IdAndFlag;
import dev.binnacle.replication.peer.PeerRpcCodec.NewGeneration;
import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.statemachine.members.MemberCodec;
import dev.binnacle.statemachine.members.MemberCommand;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Members of different releases must agree on these bytes. */
class PeerRpcCodecTest {
    private static <T> void assertEncoding(PeerRequest.Codec<T> codec, T value, String hex) {
        assertThat(HexFormat.of().formatHex(codec.encoder().apply(value))).isEqualTo(hex);
        assertThat(decode(codec, hex)).isEqualTo(value);
    }

    private static <T> T decode(PeerRequest.Codec<T> codec, String hex) {
        return codec.decoder().apply(HexFormat.of().parseHex(hex));
    }

    @Test
    void numbers_are_big_endian() {
        assertEncoding(PeerRpcCodec.NOTHING, true, "");
        assertEncoding(PeerRpcCodec.LONG, 258L, "0000000000000102");
        assertEncoding(PeerRpcCodec.LONGS, List.of(1L, -2L), "0000000000000001fffffffffffffffe");
    }

    @Test
    void a_flag_follows_its_id() {
        assertEncoding(PeerRpcCodec.ID_AND_FLAG, new IdAndFlag(7, true), "000000000000000701");
        assertEncoding(PeerRpcCodec.ID_AND_FLAG, new IdAndFlag(7, false), "000000000000000700");
    }

    @Test
    void a_request_for_the_members_is_the_byte_that_the_previous_release_answers_with_its_flags() {
        assertEncoding(PeerRpcCodec.MEMBERS.request(), true, "02");
    }

    @Test
    void the_restore_id_comes_with_the_sender() {
        assertEncoding(PeerRpcCodec.CLUSTER_MEMBERS, new ClusterMembers(9, List.of()), "0000000000000009");
        assertEncoding(
                PeerRpcCodec.CLUSTER_MEMBERS,
                new ClusterMembers(9, List.of(), 5, new PeerRpcCodec.Sender(2, 3, Map.of(), null)),
                "0000000000000009ffffffff0000000000000005" + "0000000000000002000000000000000300000000");
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 5})
    void a_new_generation_arrives_with_all_members(long restoreId) {
        List<ClusterMember> members = List.of(Members.learner(1), Members.unstarted(2));
        NewGeneration generation = new NewGeneration(3, Members.answerOf(9, members, restoreId));

        assertThat(NewGeneration.decode(generation.encode())).isEqualTo(generation);
    }

    @Test
    void a_list_of_members_with_another_command_is_malformed() {
        byte[] command = MemberCodec.encode(new MemberCommand.RemoveMember(1));
        HexFormat format = HexFormat.of();
        String hex = "0000000000000009" + format.toHexDigits(command.length) + format.formatHex(command);

        assertThatThrownBy(() -> decode(PeerRpcCodec.CLUSTER_MEMBERS, hex))
                .hasMessage("a list of members contains another command");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void a_length_may_reach_to_the_end(int length) {
        assertThat(PeerRpcCodec.readBytes(ByteBuffer.allocate(6).putInt(0, length)))
                .hasSize(length);
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 3})
    void a_length_outside_the_bytes_is_malformed(int length) {
        assertThatThrownBy(() -> PeerRpcCodec.readBytes(ByteBuffer.allocate(6).putInt(0, length)))
                .hasMessage("the length is " + length + " bytes, but only 2 bytes remain");
    }
}

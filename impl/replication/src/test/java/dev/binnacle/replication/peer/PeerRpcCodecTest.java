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
    void the_flag_after_an_id_may_be_missing() {
        assertEncoding(PeerRpcCodec.ID_AND_FLAG, new IdAndFlag(7, true), "000000000000000701");
        assertEncoding(PeerRpcCodec.ID_AND_FLAG, new IdAndFlag(7, false), "000000000000000700");
        assertThat(decode(PeerRpcCodec.ID_AND_FLAG, "0000000000000007")).isEqualTo(new IdAndFlag(7, false));
    }

    @Test
    void a_request_for_the_members_has_a_body_only_if_it_wants_the_history() {
        assertEncoding(PeerRpcCodec.MEMBERS.request(), true, "01");
        assertEncoding(PeerRpcCodec.MEMBERS.request(), false, "");
    }

    @Test
    void only_a_restored_cluster_sends_a_history() {
        assertEncoding(PeerRpcCodec.CLUSTER_MEMBERS, new ClusterMembers(9, List.of()), "0000000000000009");
        assertEncoding(
                PeerRpcCodec.CLUSTER_MEMBERS,
                new ClusterMembers(9, List.of(), 5),
                "0000000000000009ffffffff0000000000000005");
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 5})
    void a_new_generation_arrives_with_all_members(long history) {
        List<ClusterMember> members = List.of(Members.learner(1), Members.unstarted(2));
        NewGeneration generation = new NewGeneration(3, new ClusterMembers(9, members, history));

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

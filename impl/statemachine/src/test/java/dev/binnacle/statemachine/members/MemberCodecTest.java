package dev.binnacle.statemachine.members;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MemberCodecTest {
    private static final ClusterMember LEARNER =
            new ClusterMember(8, "n1", List.of("http://a:2"), List.of("http://a:1"), true);

    /** Logs and the messages of earlier releases contain these bytes. */
    private static final Map<MemberCommand, String> RECORDED = Map.of(
            new MemberCommand.PublishMember(8, "n1", List.of("http://a:1")), "010910026e31010a687474703a2f2f613a31",
            new MemberCommand.AddMember(LEARNER), "010b10026e31010a687474703a2f2f613a32010a687474703a2f2f613a3101",
            new MemberCommand.RemoveMember(8), "010c10",
            new MemberCommand.PromoteMember(8), "010d10",
            new MemberCommand.UpdateMember(8, List.of("http://a:3")), "010e10010a687474703a2f2f613a33",
            new MemberCommand.ReplaceDataDir(8, 2), "01121004");

    @Test
    void every_command_keeps_its_bytes() {
        assertThat(RECORDED).hasSameSizeAs(MemberCommand.class.getPermittedSubclasses());
        RECORDED.forEach((command, hex) -> {
            byte[] afterHeader = HexFormat.of().parseHex("ff" + hex);
            assertThat(HexFormat.of().formatHex(MemberCodec.encode(command))).isEqualTo(hex);
            assertThat(MemberCodec.isMemberCommand(afterHeader, 1)).isTrue();
            assertThat(MemberCodec.decode(afterHeader, 1)).isEqualTo(command);
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "01", "010a00", "020c10"})
    void other_bytes_belong_to_the_state_machine(String hex) {
        byte[] bytes = HexFormat.of().parseHex(hex);

        assertThat(MemberCodec.isMemberCommand(bytes, 0)).isFalse();
        assertThatThrownBy(() -> MemberCodec.decode(bytes, 0)).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void a_table_keeps_generations_and_removed_members() {
        MemberTable table = new MemberTable(List.of(LEARNER.promoted().withNewDataDir()), Set.of(-3L, 4L));

        assertThat(MemberCodec.decodeTable(MemberCodec.encodeTable(table))).isEqualTo(table);
    }

    @Test
    void a_command_with_a_further_byte_is_refused() {
        RECORDED.values()
                .forEach(hex -> assertThatThrownBy(
                                () -> MemberCodec.decode(HexFormat.of().parseHex(hex + "00"), 0))
                        .isInstanceOf(IllegalArgumentException.class));
    }

    @Test
    void one_byte_after_a_header_is_no_command() {
        assertThat(MemberCodec.isMemberCommand(HexFormat.of().parseHex("ff01"), 1))
                .isFalse();
    }
}

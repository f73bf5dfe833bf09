package dev.binnacle.store.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.statemachine.members.MemberCodec;
import dev.binnacle.statemachine.members.MemberCommand;
import java.util.HexFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Logs contain such bytes, so their meaning must not change. */
class CommandCompatibilityTest {

    @ParameterizedTest
    @CsvSource({
        "Put, 0100016b0176d80405",
        "DeleteRange, 01010161010001",
        "Txn, 010201016b0003010001780200016b0176d8040503016101630e06030102040608010102000000",
        "Compact, 010412",
        "LeaseGrant, 01050978",
        "LeaseRevoke, 01060a",
        "LeaseCheckpoint, 0107010a50",
        "AlarmChange, 0108011001",
        "PublishMember, 010910026e31010a687474703a2f2f613a31",
        "SetClusterVersion, 010a05332e372e30",
        "AddMember, 010b10026e31010a687474703a2f2f613a32010a687474703a2f2f613a3101",
        "RemoveMember, 010c10",
        "PromoteMember, 010d10",
        "UpdateMember, 010e10010a687474703a2f2f613a33",
        "RaiseRevision, 011380808080808004"
    })
    void commands_of_earlier_releases_are_decoded(String kind, String hex) {
        Command command = CommandCodec.decode(HexFormat.of().parseHex(hex), 0);

        Object decoded = command instanceof Command.ChangeMembers members ? members.change() : command;
        assertThat(MemberCodec.isMemberCommand(HexFormat.of().parseHex(hex), 0))
                .isEqualTo(decoded instanceof MemberCommand);
        assertThat(decoded.getClass().getSimpleName()).isEqualTo(kind);
        assertThat(HexFormat.of().formatHex(CommandCodec.encode(command))).isEqualTo(hex);
    }
}

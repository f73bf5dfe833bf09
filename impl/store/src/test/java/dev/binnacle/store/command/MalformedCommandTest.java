package dev.binnacle.store.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HexFormat;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The decoder names what is wrong with a command, and where. */
class MalformedCommandTest {
    private static Command decode(String hex, int offset) {
        return CommandCodec.decode(HexFormat.of().parseHex(hex), offset);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "01 | the command is truncated at byte 1",
                "0104020000 | 2 bytes after the end of the command",
                "0114 | unknown code 20 at byte 1",
                "01ff | unknown code -1 at byte 1",
                "010100 | the command is truncated at byte 3",
                "0101000002 | unknown flags 2 at byte 4",
                "010000000008 | unknown flags 8 at byte 5",
                "010a0261 | length 2 exceeds the rest of the command at byte 3",
                "010affffffffffffffffff01 | length -1 exceeds the rest of the command at byte 12",
                "0104ffffffffffffffffffff00 | unterminated number at byte 12",
                "0103 | a range is not a command",
                "0110000010 | a command has at most one principal",
                "0102000104 | not an operation of a transaction: COMPACT"
            })
    void a_malformed_command_is_refused(String hex, String message) {
        assertThatThrownBy(() -> decode(hex, 0))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage(message);
    }

    @Test
    void the_offset_lies_within_the_input() {
        assertThatThrownBy(() -> decode("01", -1)).hasMessage("offset -1 is outside the input of 1 bytes");
        assertThatThrownBy(() -> decode("01", 2)).hasMessage("offset 2 is outside the input of 1 bytes");
        assertThatThrownBy(() -> decode("01", 1)).hasMessage("the command is truncated at byte 1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void the_decoder_limits_the_depth_in_both_branches(boolean isInSuccess) {
        IntFunction<String> nested = depth -> "01"
                + (isInSuccess ? "020001" : "02000001").repeat(depth - 1)
                + "02000000"
                + (isInSuccess ? "00" : "").repeat(depth - 1);

        assertThat(decode(nested.apply(200), 0)).isInstanceOf(TxnOp.Txn.class);
        assertThatThrownBy(() -> decode(nested.apply(201), 0)).hasMessage("transactions nested deeper than 200");
    }

    @ParameterizedTest
    @ValueSource(longs = {0, -1, 63, 64, -64, -65, Long.MAX_VALUE, Long.MIN_VALUE})
    void no_number_is_malformed(long number) {
        Command command = new Command.Compact(number);

        assertThat(CommandCodec.decode(CommandCodec.encode(command), 0)).isEqualTo(command);
    }
}

package dev.binnacle.store.storage;

import static dev.binnacle.store.TestCommands.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.store.AuthRole;
import dev.binnacle.store.AuthUser;
import dev.binnacle.store.KeyRange;
import dev.binnacle.store.Permission;
import dev.binnacle.store.ValueFormatter;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class EtcdAuthCodecTest {
    private static final HexFormat HEX = HexFormat.of();

    @ParameterizedTest
    @CsvSource({"false, 0a01611201701a01721a01732200", "true, 0a01611201701a01721a017322020801"})
    void a_user_is_stored_as_etcd_does(boolean hasNoPassword, String hex) {
        AuthUser user = new AuthUser("a", bytes("p"), hasNoPassword, List.of("r", "s"));

        assertThat(HEX.formatHex(EtcdAuthCodec.user(user))).isEqualTo(hex);
        assertThat(ValueFormatter.of(EtcdAuthCodec.user(HEX.parseHex(hex)))).isEqualTo(ValueFormatter.of(user));
    }

    @Test
    void a_role_is_stored_as_etcd_does() {
        String hex = "0a0172" + "1203120161" + "120808021201621a0163";
        AuthRole role = new AuthRole(
                "r",
                List.of(
                        Permission.toRead(KeyRange.single(bytes("a"))),
                        new Permission(Permission.Kind.READWRITE, new KeyRange(bytes("b"), bytes("c")))));

        assertThat(HEX.formatHex(EtcdAuthCodec.role(role))).isEqualTo(hex);
        assertThat(ValueFormatter.of(EtcdAuthCodec.role(HEX.parseHex(hex)))).isEqualTo(ValueFormatter.of(role));
    }

    @ParameterizedTest
    @ValueSource(ints = {62, 63, 64, 200})
    void a_role_may_be_of_any_size(int nameBytes) {
        AuthRole role = new AuthRole("r".repeat(nameBytes), List.of(Permission.toWrite(KeyRange.all())));

        assertThat(ValueFormatter.of(EtcdAuthCodec.role(EtcdAuthCodec.role(role))))
                .isEqualTo(ValueFormatter.of(role));
    }

    @Test
    void of_repeated_fields_the_last_counts_and_unknown_ones_are_ignored() {
        assertThat(EtcdAuthCodec.role(HEX.parseHex("0a0161" + "7805" + "0a0162"))
                        .name())
                .isEqualTo("b");
    }

    @ParameterizedTest
    @CsvSource({
        "12020803, unknown permission type 3 in a role",
        "120b08ffffffffffffffffff01, unknown permission type -1 in a role",
        "1d00, damaged record of a user or role: invalid field 3",
        "0a0261, damaged record of a user or role: invalid field 1",
        "0affffffffffffffffff01, damaged record of a user or role: invalid field 1",
        "0a, unterminated number in a record"
    })
    void a_damaged_role_is_refused(String hex, String message) {
        assertThatThrownBy(() -> EtcdAuthCodec.role(HEX.parseHex(hex)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage(message);
    }
}

package dev.binnacle.store.storage;

import static dev.binnacle.store.TestCommands.bytes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.store.Alarm;
import dev.binnacle.store.MvccKeyValue;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The keys and small values of etcd's tables. */
class EtcdTableFormatTest {
    private static final HexFormat HEX = HexFormat.of();

    @Test
    void the_key_of_a_tombstone_has_a_suffix() {
        String key = "0000000000000102" + "5f" + "0000000000000003";

        assertThat(HEX.formatHex(EtcdRecordCodec.revisionKey(258, 3, false))).isEqualTo(key);
        assertThat(HEX.formatHex(EtcdRecordCodec.revisionKey(258, 3, true))).isEqualTo(key + "74");
        assertThat(EtcdRecordCodec.mainRevision(HEX.parseHex(key))).isEqualTo(258);
    }

    @Test
    void a_record_without_a_key_is_no_tombstone() {
        assertThat(EtcdRecordCodec.isTombstone(new MvccKeyValue(bytes("k"), 0, 2, 0, bytes(""), 0)))
                .isTrue();
        assertThat(EtcdRecordCodec.isTombstone(new MvccKeyValue(bytes(""), 0, 2, 0, bytes(""), 0)))
                .isFalse();
    }

    @Test
    void a_member_id_is_unsigned_hexadecimal_text() {
        assertThat(EtcdRecordCodec.memberKey(-2)).isEqualTo(bytes("fffffffffffffffe"));
        assertThat(EtcdRecordCodec.memberId(bytes("fffffffffffffffe"))).isEqualTo(-2);
    }

    @Test
    void a_lease_may_have_the_largest_numbers_and_unknown_fields() {
        assertThat(EtcdRecordCodec.decodeLease(EtcdRecordCodec.encodeLease(-1, -2, -3)))
                .containsExactly(-1, -2, -3);
        assertThat(EtcdRecordCodec.decodeLease(HEX.parseHex("0009" + "0801" + "1803" + "2009")))
                .containsExactly(1, 0, 3);
    }

    @Test
    void an_alarm_may_lack_its_kind() {
        assertThat(EtcdRecordCodec.alarm(HEX.parseHex("0807"))).isEqualTo(new Alarm(7, Alarm.Kind.NONE));
    }

    @ParameterizedTest
    @CsvSource({
        "1003, unknown alarm 3 in the alarm table",
        "10ffffffffffffffffff01, unknown alarm -1 in the alarm table",
        "1200, unexpected type of field 2",
        "08ffffffffffffffffffff00, unterminated number in a record"
    })
    void a_damaged_alarm_is_refused(String hex, String message) {
        assertThatThrownBy(() -> EtcdRecordCodec.alarm(HEX.parseHex(hex))).hasMessage(message);
    }

    @Test
    void the_replicated_tables_have_the_names_of_etcds_buckets() {
        assertThat(StorageBackend.Table.REPLICATED)
                .extracting(StorageBackend.Table::bucket)
                .containsExactly(
                        "meta",
                        "lease",
                        "alarm",
                        "members",
                        "members_removed",
                        "cluster",
                        "auth",
                        "authUsers",
                        "authRoles");
    }
}

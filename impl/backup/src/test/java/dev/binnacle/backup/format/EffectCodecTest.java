package dev.binnacle.backup.format;

import static dev.binnacle.backup.format.TestTimeline.pointAt;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.backup.format.Point.Timing;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.storage.StorageBackend.Table;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.HexFormat;
import java.util.IdentityHashMap;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EffectCodecTest {
    private final EffectCodec codec = new EffectCodec();

    private static String hexOf(EffectCodec effects) {
        byte[] bytes = new byte[effects.sizeBytes()];
        effects.take().get(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    private static String longs(long... numbers) {
        return LongStream.of(numbers).mapToObj(HexFormat.of()::toHexDigits).collect(Collectors.joining());
    }

    private static void decode(String hex, EffectVisitor visitor) throws IOException {
        EffectCodec.decode("a", ByteBuffer.wrap(HexFormat.of().parseHex(hex)), visitor);
    }

    private void assertEncodedAndDecodedAs(String hex) throws IOException {
        assertThat(hexOf(codec)).isEqualTo(hex);
        decode(hex, codec);
        assertThat(hexOf(codec)).isEqualTo(hex);
    }

    @Test
    void a_record_has_the_bytes_of_the_format() throws IOException {
        codec.onRecord(4, new MvccKeyValue(new byte[] {10}, 2, 9, 3, new byte[0], 7));

        assertEncodedAndDecodedAs("01" + longs(9) + "00000004" + longs(2, 3, 7) + "000000010a" + "00000000");
    }

    @ParameterizedTest
    @CsvSource({"0b, 000000010b", ", ffffffff"})
    void a_change_of_a_table_has_the_bytes_of_the_format(@Nullable String value, String encoded) throws IOException {
        codec.onTableChange(new TableChange(
                5,
                3,
                Table.AUTH,
                new byte[] {10},
                value == null ? null : HexFormat.of().parseHex(value)));

        assertEncodedAndDecodedAs("02" + longs(5, 3) + "0000000461757468" + "000000010a" + encoded);
    }

    @Test
    void ever_larger_records_replace_the_buffer_only_a_few_times() {
        Set<byte[]> buffers = Collections.newSetFromMap(new IdentityHashMap<>());

        for (int valueBytes = 100_000; valueBytes <= 200_000; valueBytes += 1_000) {
            codec.onRecord(0, new MvccKeyValue(new byte[1], 2, 2, 1, new byte[valueBytes], 0));
            buffers.add(codec.take().array());
        }

        assertThat(buffers.size()).isLessThanOrEqualTo(3);
    }

    @ParameterizedTest
    @CsvSource({"EXACT, 03, ''", "LATE, 04, 01", "DOUBTED, 04, 02"})
    void a_point_has_the_bytes_of_the_format(Timing timing, String type, String end) throws IOException {
        codec.onPoint(new Point(5, 3, 99, timing));

        assertEncodedAndDecodedAs(type + longs(5, 3, 99) + end);
    }

    @Test
    void the_buffer_grows_for_effects_of_any_size_and_number() throws IOException {
        codec.onRecord(0, new MvccKeyValue(new byte[2_000], 2, 2, 1, new byte[3_000], 0));
        codec.onTableChange(new TableChange(5, 3, Table.AUTH_USERS, new byte[9_000], new byte[9_000]));
        for (int i = 0; i < 1_000; i++) {
            codec.onPoint(pointAt(7));
        }
        EffectLog log = new EffectLog();

        EffectCodec.decode("a", codec.take(), log);

        assertThat(log.text()).isEqualTo("r2.0 t5" + " p7".repeat(1_000));
    }

    @ParameterizedTest
    @CsvSource({
        "05, '', contains an item of an unknown type",
        "03, '', ends within an item",
        "02, 0000000178, changes an unknown table",
        "02, 0000000278, ends within an item",
        "02, fffffffe78, ends within an item"
    })
    void bytes_that_are_no_effects_are_damage(String type, String end, String problem) {
        assertThatThrownBy(() -> decode(type + longs(5, 3) + end, EffectVisitor.NONE))
                .isInstanceOf(DamagedBackupException.class)
                .hasMessage("a " + problem);
    }
}

package dev.binnacle.backend.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.backend.file.AppliedPosition;
import dev.binnacle.statemachine.storage.SnapshotException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each checksum and each bound of a snapshot by itself, because the hash at the end would hide a missing one. */
class SnapshotFormatTest {
    private static final AppliedPosition APPLIED = new AppliedPosition(42, 7, 500);
    private static final int HEADER_BYTES = 44;

    private final List<String> items = new ArrayList<>();
    private final SnapshotReader reader = new SnapshotReader(new KeyValueConsumer() {
        @Override
        public void startTree(String name) {
            items.add("tree " + name);
        }

        @Override
        public void accept(byte[] key, byte[] value) {
            items.add(key.length + "+" + value.length);
        }
    });

    private static byte[] header(int membershipSizeBytes) {
        return SnapshotFormat.encode(new SnapshotHeader(APPLIED, new byte[membershipSizeBytes]));
    }

    private static byte[] snapshotOf(int... valueSizes) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        SnapshotWriter writer = new SnapshotWriter(out, new SnapshotHeader(APPLIED, new byte[0]));
        for (int sizeBytes : valueSizes) {
            writer.accept(new byte[1], new byte[sizeBytes]);
        }
        writer.finish();
        return out.toByteArray();
    }

    private void acceptBlock(String hex) throws IOException {
        byte[] block = HexFormat.ofDelimiter(" ").parseHex(hex);
        reader.accept(header(0));
        reader.accept(ByteBuffer.allocate(8 + block.length)
                .putInt(block.length)
                .putInt(SnapshotFormat.checksum(block, block.length))
                .put(block)
                .array());
    }

    @Test
    void a_snapshot_may_arrive_byte_by_byte_and_is_complete_with_its_last_byte() throws IOException {
        byte[] snapshot = snapshotOf(0, 3);

        for (int offset = 0; offset < snapshot.length; offset++) {
            assertThat(reader.isComplete()).isFalse();
            assertThat(reader.header() != null).isEqualTo(offset >= HEADER_BYTES);
            reader.accept(new byte[] {snapshot[offset]});
        }

        assertThat(reader.isComplete()).isTrue();
        assertThat(items).containsExactly("1+0", "1+3");
        assertThatThrownBy(() -> reader.accept(new byte[1])).hasMessage("the snapshot has extra bytes after its end");
    }

    @ParameterizedTest
    @CsvSource({
        "0, is not one of Binnacle",
        "11, 'has format 0, but this release reads format 1'",
        "12, has a damaged header",
        "36, has a damaged header",
        "43, has a damaged header",
        "48, is damaged: the checksum of a block does not match",
        "60, is damaged: the checksum of a block does not match",
        "100, is damaged: its hash does not match"
    })
    void a_flipped_bit_is_refused_by_the_checksum_that_covers_it(int offset, String problem) throws IOException {
        byte[] snapshot = snapshotOf(3);
        snapshot[offset] ^= 1;

        assertThatThrownBy(() -> reader.accept(snapshot))
                .isInstanceOf(SnapshotException.class)
                .hasMessage("the snapshot " + problem);
        assertThat(reader.isComplete()).isFalse();
    }

    @Test
    void the_membership_may_take_one_mebibyte() throws IOException {
        reader.accept(header(1 << 20));

        assertThat(reader.header()).isNotNull();
        assertThatThrownBy(() -> header((1 << 20) + 1)).hasMessageContaining("exceeds 1 MiB");
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, (1 << 20) + 1})
    void a_header_with_an_impossible_size_is_refused_before_more_arrives(int sizeBytes) {
        byte[] start = ByteBuffer.wrap(Arrays.copyOf(header(0), 40))
                .putInt(36, sizeBytes)
                .array();

        assertThatThrownBy(() -> reader.accept(start)).hasMessage("the snapshot has a damaged header");
    }

    @ParameterizedTest
    @CsvSource({"-1, false", "268435456, true", "268435457, false"})
    void a_block_with_an_impossible_size_is_refused_before_more_arrives(int sizeBytes, boolean isPossible)
            throws IOException {
        reader.accept(header(0));
        byte[] start = ByteBuffer.allocate(8).putInt(sizeBytes).array();

        if (isPossible) {
            reader.accept(start);
            assertThat(reader.isComplete()).isFalse();
        } else {
            assertThatThrownBy(() -> reader.accept(start)).hasMessageContaining("invalid size of a block");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "03, of unknown type 3",
        "01 02 61, that exceeds its block",
        "01 ff, that exceeds its block",
        "02 00 01 00 00 00 01 61, that exceeds its block",
        "02 00 00 ff ff ff ff, that exceeds its block",
        "02 00, that exceeds its block"
    })
    void a_malformed_item_under_a_right_checksum_is_refused(String block, String problem) {
        assertThatThrownBy(() -> acceptBlock(block)).hasMessage("the snapshot contains an item " + problem);
    }

    @Test
    void an_item_may_be_empty_and_may_end_with_its_block() throws IOException {
        acceptBlock("01 00 02 00 01 00 00 00 01 61 62");

        assertThat(items).containsExactly("tree ", "1+1");
    }

    @ParameterizedTest
    @CsvSource({"65527, 65543", "65528, 65536", "131064, 131072", "131065, 131073"})
    void a_block_ends_with_the_item_that_fills_64_kibibytes(int firstValueBytes, int blockSizeBytes)
            throws IOException {
        byte[] snapshot = snapshotOf(firstValueBytes, 0);

        reader.accept(snapshot);

        assertThat(ByteBuffer.wrap(snapshot).getInt(HEADER_BYTES)).isEqualTo(blockSizeBytes);
        assertThat(items).containsExactly("1+" + firstValueBytes, "1+0");
    }

    @Test
    void a_large_item_follows_small_ones_in_their_block() throws IOException {
        reader.accept(snapshotOf(10, 200_000));

        assertThat(items).containsExactly("1+10", "1+200000");
    }

    @Test
    void a_snapshot_without_items_has_only_its_last_block() throws IOException {
        reader.accept(snapshotOf());

        assertThat(reader.isComplete()).isTrue();
    }
}

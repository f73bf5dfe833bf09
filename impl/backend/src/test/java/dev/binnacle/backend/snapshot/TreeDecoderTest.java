package dev.binnacle.backend.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.backend.file.DamagedFileException;
import dev.binnacle.backend.file.KeyValueCodec;
import dev.binnacle.backend.file.Revision;
import dev.binnacle.backend.file.TableEntry;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.storage.StorageBackend.Table;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TreeDecoderTest {
    private static final Revision AT = new Revision(5, 1);
    private static final String WRONG_CHECKSUM = "the checksum of the record at revision 5 does not match";

    private final List<String> received = new ArrayList<>();
    private final TreeDecoder decoder = new TreeDecoder(new TreeDecoder.Target() {
        @Override
        public void addRecord(Revision at, byte[] stored) {
            received.add(at.main() + "." + at.sub() + " of " + stored.length);
        }

        @Override
        public void addEntry(Table table, TableEntry entry) {
            received.add(table + " " + entry.key()[0]);
        }
    });

    private static byte[] stored(Revision at, int sizeBytes) {
        byte[] value = new byte[sizeBytes - KeyValueCodec.KEY_OFFSET];
        return KeyValueCodec.encode(at, new MvccKeyValue(new byte[0], 1, at.main(), 1, value, 0));
    }

    private static void assertDamaged(ThrowingCallable step, String problem) {
        assertThatThrownBy(step).isInstanceOf(DamagedFileException.class).hasMessage("it is damaged: " + problem);
    }

    @ParameterizedTest
    @ValueSource(ints = {KeyValueCodec.KEY_OFFSET, 2_000, 2_001, 4_000})
    void the_slices_of_a_record_are_joined(int sizeBytes) throws IOException {
        decoder.startTree(Trees.RECORDS);
        Trees.write(AT, stored(AT, sizeBytes), decoder);
        decoder.startTree("lease");
        decoder.accept(new byte[] {9}, new TableEntry(new byte[] {9}, new byte[0]).encode());

        assertThat(received).containsExactly("5.1 of " + sizeBytes, "LEASE 9");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void a_record_must_come_after_the_one_before(int sub) throws IOException {
        Trees.write(AT, stored(AT, 100), decoder);
        Revision next = new Revision(5, sub);

        assertDamaged(() -> Trees.write(next, stored(next, 100), decoder), "the record after revision 5 is invalid");
    }

    @ParameterizedTest
    @CsvSource({"12, 36", "14, 35"})
    void a_first_slice_needs_a_whole_key_and_a_whole_head(int keyBytes, int sliceBytes) {
        assertDamaged(
                () -> decoder.accept(
                        Arrays.copyOf(Trees.sliceKey(AT, 0), keyBytes), Arrays.copyOf(stored(AT, 36), sliceBytes)),
                "the record after revision 0 is invalid");
    }

    @Test
    void a_record_with_a_wrong_checksum_or_under_another_revision_is_refused() {
        assertDamaged(() -> Trees.write(AT, stored(new Revision(5, 2), 100), decoder), WRONG_CHECKSUM);
        assertThat(received).isEmpty();
    }

    @Test
    void a_record_that_lacks_a_slice_is_refused_by_whatever_comes_next() throws IOException {
        decoder.accept(Trees.sliceKey(AT, 0), Arrays.copyOf(stored(AT, 5_000), 2_000));

        assertDamaged(() -> decoder.accept(Trees.sliceKey(AT, 4_000), new byte[1_000]), WRONG_CHECKSUM);
        assertDamaged(() -> decoder.startTree(Trees.RECORDS), WRONG_CHECKSUM);
        assertDamaged(decoder::finish, WRONG_CHECKSUM);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void a_record_above_the_largest_size_is_refused_at_its_first_slice(int excessBytes) throws IOException {
        byte[] slice = ByteBuffer.wrap(stored(AT, 2_000))
                .putInt(28, KeyValueCodec.SIZE_BYTES_MAX + excessBytes)
                .array();

        if (excessBytes == 0) {
            decoder.accept(Trees.sliceKey(AT, 0), slice);
            assertThat(received).isEmpty();
        } else {
            assertDamaged(() -> decoder.accept(Trees.sliceKey(AT, 0), slice), WRONG_CHECKSUM);
        }
    }

    @Test
    void an_unknown_tree_and_an_entry_with_a_wrong_checksum_are_refused() throws IOException {
        assertDamaged(() -> decoder.startTree("backup_journal"), "it has the unknown tree backup_journal");

        decoder.startTree("lease");
        assertDamaged(
                () -> decoder.accept(new byte[1], new byte[9]),
                "the checksum of an entry in table LEASE does not match");
    }
}

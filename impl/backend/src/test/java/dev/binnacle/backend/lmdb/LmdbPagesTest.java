package dev.binnacle.backend.lmdb;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.backend.BackendFixtures;
import dev.binnacle.backend.OpenFiles;
import dev.binnacle.backend.file.AppliedPosition;
import dev.binnacle.backend.file.DamagedFileException;
import dev.binnacle.backend.file.KeyValueCodec;
import dev.binnacle.backend.file.Revision;
import dev.binnacle.backend.file.TableEntry;
import dev.binnacle.backend.snapshot.TreeDecoder;
import dev.binnacle.backend.snapshot.Trees;
import dev.binnacle.store.storage.StorageBackend.Table;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A file of LMDB that the test lays out by hand. Page 2 names the tree {@code state}, whose root is the branch 3 with
 * the leaves 4 and 5. The value in page 5 fills the overflow pages 6 and 7.
 */
class LmdbPagesTest {
    private static final int PAGE = 512;
    private static final int NODE = 100;

    @TempDir
    Path directory = Path.of("set by JUnit");

    private final byte[] bytes = new byte[8 * PAGE];
    private final ByteBuffer file = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);

    @BeforeEach
    void layOut() {
        for (int page = 0; page < 2; page++) {
            int meta = page * PAGE + 16;
            file.putInt(meta, 0xBEEFC0DE).putInt(meta + 4, 1).putInt(meta + 24, PAGE);
            file.putLong(meta + 104, 1)
                    .putLong(meta + 112, 2)
                    .putLong(meta + 120, 7)
                    .putLong(meta + 128, 20 + page);
        }
        leaf(2, "state", 2, 48).put(new byte[32]).putLong(2).putLong(3);
        header(3, 1, 2).putShort((short) NODE).putShort((short) (NODE + 8));
        file.putInt(3 * PAGE + NODE, 4).putInt(3 * PAGE + NODE + 8, 5);
        ByteBuffer applied = ByteBuffer.allocate(28).putLong(42).putLong(7).putLong(500);
        CRC32C checksum = new CRC32C();
        checksum.update(applied.duplicate().flip());
        leaf(4, "applied", 0, 28).put(applied.putInt((int) checksum.getValue()).flip());
        leaf(5, "format", 1, 2 * PAGE - 16).putLong(6);
        header(6, 4, 0);
    }

    private ByteBuffer header(int page, int kind, int nodeCount) {
        return file.position(page * PAGE)
                .putLong(page)
                .putShort((short) 0)
                .putShort((short) kind)
                .putShort((short) (16 + 2 * nodeCount))
                .putShort((short) 0);
    }

    /** Returns the file at the position of the value. */
    private ByteBuffer leaf(int page, String key, int flags, int valueSizeBytes) {
        header(page, 2, 1).putShort((short) NODE);
        return file.position(page * PAGE + NODE)
                .putInt(valueSizeBytes)
                .putShort((short) flags)
                .putShort((short) key.length())
                .put(key.getBytes(UTF_8));
    }

    private Path saved() throws IOException {
        return Files.write(directory.resolve("data.mdb"), bytes);
    }

    private List<String> entries() throws IOException {
        List<String> entries = new ArrayList<>();
        try (LmdbPages pages = new LmdbPages(saved())) {
            assertThat(pages.forEach("other", (key, value) -> entries.add("of another tree")))
                    .isFalse();
            assertThat(pages.forEach("state", (key, value) -> entries.add(new String(key, UTF_8) + " " + value.length)))
                    .isTrue();
        }
        return entries;
    }

    private AppliedPosition applied() throws IOException {
        try (LmdbFile database = new LmdbFile(saved())) {
            return database.applied();
        }
    }

    @AfterEach
    void all_files_are_closed() throws IOException {
        assertThat(OpenFiles.below(directory)).isEmpty();
    }

    @Test
    void the_entries_of_all_leaves_are_read_in_their_order() throws IOException {
        assertThat(entries()).containsExactly("applied 28", "format 1008");
        assertThat(applied()).isEqualTo(new AppliedPosition(42, 7, 500));
    }

    @ParameterizedTest
    @CsvSource({"20, 21", "22, 22"})
    void the_meta_page_of_the_later_transaction_counts(long ofFirstPage, long expected) throws IOException {
        file.putLong(16 + 128, ofFirstPage);

        try (LmdbPages pages = new LmdbPages(saved())) {
            assertThat(pages.transaction()).isEqualTo(expected);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0 | 16  | 1          | a meta page
            1 | 20  | 2          | a meta page
            1 | 40  | 256        | a meta page
            1 | 40  | 768        | a meta page
            1 | 40  | 131072     | a meta page
            1 | 136 | 6          | a reference to page 6 of 7
            2 | 100 | 47         | the tree state
            2 | 145 | 3          | a tree has 2 of 3 entries
            3 | 100 | 1          | a reference to page 1 of 8
            3 | 100 | 8          | a reference to page 8 of 8
            3 | 100 | -1         | a reference to page 4294967295 of 8
            3 | 104 | 1          | a reference to page 4294967300 of 8
            3 | 100 | 3          | page 3
            4 | 0   | 5          | page 4
            4 | 8   | 0x00040000 | page 4
            4 | 12  | 15         | page 4
            4 | 12  | 513        | page 4
            4 | 16  | 505        | page 4
            4 | 12  | 16         | a tree has 1 of 2 entries
            4 | 12  | 512        | an entry exceeds its page
            4 | 100 | -1         | an entry exceeds its page
            4 | 100 | 398        | an entry exceeds its page
            5 | 100 | -1         | a value of -1 bytes
            5 | 100 | 4097       | a value of 4097 bytes
            5 | 100 | 4096       | a reference to page 6 of 8
            5 | 100 | 1009       | a reference to page 6 of 8
            6 | 8   | 0x00020000 | page 6
            """)
    void a_field_beyond_its_bounds_is_refused(int page, int offset, int value, String problem) {
        file.putInt(page * PAGE + offset, value);

        assertThatThrownBy(this::entries)
                .isInstanceOf(DamagedFileException.class)
                .hasMessage("it is damaged: " + problem);
    }

    @ParameterizedTest
    @CsvSource({
        "4, 100, 397, applied 397",
        "4, 100, 0, applied 0",
        "4, 16, 504, ' 0'",
        "5, 100, 0, format 0",
        "5, 100, 497, format 497"
    })
    void a_field_at_its_bound_is_accepted(int page, int offset, int value, String entry) throws IOException {
        file.putInt(page * PAGE + offset, value);

        assertThat(entries()).contains(entry);
    }

    @Test
    void the_largest_page_size_is_accepted() throws IOException {
        file.putInt(PAGE + 40, 1 << 16);

        try (LmdbPages pages = new LmdbPages(saved())) {
            assertThat(pages.transaction()).isEqualTo(21);
        }
    }

    @Test
    void a_truncated_file_is_refused_with_both_sizes() throws IOException {
        Path truncated = Files.write(directory.resolve("truncated"), Arrays.copyOf(bytes, 8 * PAGE - 1));

        try (LmdbFile database = new LmdbFile(truncated)) {
            assertThatThrownBy(database::applied).hasMessage("it is truncated: it has 4095 of at least 4096 bytes");
        }
    }

    @ParameterizedTest
    @CsvSource({"20, 0xBEEFC0DE, true", "19, 0xBEEFC0DE, false", "20, 1, false"})
    void a_file_is_recognized_by_its_magic_number(int sizeBytes, long magic, boolean isAccepted) throws IOException {
        file.putInt(16, (int) magic);

        assertThat(LmdbFile.accepts(Files.write(directory.resolve("start"), Arrays.copyOf(bytes, sizeBytes))))
                .isEqualTo(isAccepted);
    }

    @ParameterizedTest
    @CsvSource({"115, does not match", "100, does not match", "108, has an unknown key"})
    void a_changed_applied_index_is_refused(int offset, String problem) {
        bytes[4 * PAGE + offset] ^= 1;

        assertThatThrownBy(this::applied).hasMessageContaining(problem);
    }

    @Test
    void a_tree_may_be_missing_only_while_the_file_is_being_created() throws IOException {
        file.putShort(2 * PAGE + NODE + 4, (short) 0).putLong(16 + 128, 0).putLong(PAGE + 16 + 128, 11);
        assertThat(applied()).isEqualTo(AppliedPosition.NONE);

        file.putLong(PAGE + 16 + 128, 12);
        assertThatThrownBy(this::applied).hasMessageContaining("the tree state is missing");
    }

    @Test
    void a_closed_database_has_released_its_file() throws IOException {
        LmdbFile database = new LmdbFile(saved());
        database.close();

        assertThatThrownBy(database::applied).isInstanceOf(ClosedChannelException.class);
    }

    @Test
    void a_last_record_that_lacks_its_end_is_refused() throws IOException {
        Revision at = new Revision(5, 0);
        byte[] stored = KeyValueCodec.encode(at, BackendFixtures.record(5, 0, 100));
        leaf(2, Trees.RECORDS, 2, 48).put(new byte[32]).putLong(1).putLong(4);
        leaf(4, new String(Arrays.copyOf(at.encode(), Revision.SIZE_BYTES + Short.BYTES), UTF_8), 0, 50)
                .put(stored, 0, 50);
        TreeDecoder.Target nowhere = new TreeDecoder.Target() {
            @Override
            public void addRecord(Revision revision, byte[] bytes) {}

            @Override
            public void addEntry(Table table, TableEntry entry) {}
        };

        try (LmdbFile database = new LmdbFile(saved())) {
            assertThatThrownBy(() -> database.readRecords(nowhere)).hasMessageContaining("the record at revision 5");
        }
    }
}

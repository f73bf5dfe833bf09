package dev.binnacle.wal.chronicle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.seeds.Seeds;
import dev.binnacle.wal.disk.FileSystemStorage;
import dev.binnacle.wal.format.RecordCodec;
import dev.binnacle.wal.format.RecordHeader;
import dev.binnacle.wal.format.RecordKind;
import dev.binnacle.wal.format.RecordScanner;
import dev.binnacle.wal.format.WalIdentity;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The scanner finds exactly the records that the codec has encoded. */
class RecordScannerTest {
    private static final int CHUNK_BYTES = 1 << 20;

    @TempDir
    Path temp;

    private final Random random = new Random(Seeds.of(11));
    private final ByteArrayOutputStream content = new ByteArrayOutputStream();
    private final RecordHeader header = new RecordHeader();

    private byte[] record(WalIdentity identity, long sequence, byte[] payload) {
        header.kind = RecordKind.ENTRY;
        header.entryKind = 1;
        header.sequence = sequence;
        header.syncedThrough = sequence - 1;
        header.index = 10 * sequence;
        header.term = 3;
        new RecordCodec(identity).encodeHeader(header, new UnsafeBuffer(payload));
        byte[] record = new byte[RecordCodec.recordBytes(payload.length)];
        System.arraycopy(header.bytes, 0, record, 0, header.bytes.length);
        System.arraycopy(payload, 0, record, header.bytes.length, payload.length);
        return record;
    }

    private byte[] payload(int bytes) {
        byte[] payload = new byte[bytes];
        random.nextBytes(payload);
        return payload;
    }

    private RecordScanner openScanner() throws IOException {
        Path file = temp.resolve("file");
        Files.write(file, content.toByteArray());
        return new RecordScanner(new FileSystemStorage(), file, new RecordCodec(LogFixture.IDENTITY));
    }

    @Test
    void all_fields_survive_a_round_trip() throws IOException {
        byte[] payload = payload(77);
        content.writeBytes(record(LogFixture.IDENTITY, 5, payload));

        try (RecordScanner scanner = openScanner()) {
            assertThat(scanner.next()).isTrue();
            RecordHeader found = scanner.header();
            assertThat(scanner.payload()).isEqualTo(payload);
            assertThat(found.kind).isEqualTo(RecordKind.ENTRY);
            assertThat(new long[] {found.entryKind, found.sequence, found.syncedThrough, found.index, found.term})
                    .containsExactly(1, 5, 4, 50, 3);
            assertThat(scanner.next()).isFalse();
        }
    }

    @Test
    @Tag("full")
    void a_record_is_found_at_any_position_in_the_read_chunks() throws IOException {
        byte[] first = payload(CHUNK_BYTES - 3 * RecordCodec.HEADER_BYTES);
        for (int gap = 0; gap < 4 * RecordCodec.HEADER_BYTES; gap += RecordCodec.ALIGNMENT_BYTES) {
            content.reset();
            content.writeBytes(record(LogFixture.IDENTITY, 1, first));
            content.writeBytes(new byte[gap]);
            content.writeBytes(record(LogFixture.IDENTITY, 2, payload(100)));
            content.writeBytes(record(LogFixture.IDENTITY, 3, payload(3 * CHUNK_BYTES + 1)));

            try (RecordScanner scanner = openScanner()) {
                for (long sequence = 1; sequence <= 3; sequence++) {
                    assertThat(scanner.next()).isTrue();
                    assertThat(scanner.header().sequence).isEqualTo(sequence);
                    assertThat(scanner.invalidOffset()).isEqualTo(RecordScanner.NONE);
                }
                assertThat(scanner.next()).isFalse();
            }
        }
    }

    @Test
    void any_flipped_bit_makes_a_record_invalid() throws IOException {
        byte[] record = record(LogFixture.IDENTITY, 5, payload(13));
        int bytes = RecordCodec.HEADER_BYTES + 13;
        for (int bit = 0; bit < 8 * bytes; bit++) {
            byte[] flipped = record.clone();
            flipped[bit / 8] ^= (byte) (1 << bit % 8);
            content.reset();
            content.writeBytes(flipped);

            try (RecordScanner scanner = openScanner()) {
                assertThat(scanner.next()).as("bit %d", bit).isFalse();
            }
        }
    }

    /** A client may store part of another member's log as a value. */
    @Test
    void records_of_another_log_in_a_torn_record_are_ignored() throws IOException {
        WalIdentity other = new WalIdentity(LogFixture.IDENTITY.clusterId(), LogFixture.IDENTITY.memberId() + 1);
        byte[] outer = record(LogFixture.IDENTITY, 1, record(other, 99, payload(20)));
        outer[RecordCodec.HEADER_BYTES - 1] ^= 1;
        content.writeBytes(outer);

        try (RecordScanner scanner = openScanner()) {
            assertThat(scanner.next()).isFalse();
            assertThat(scanner.invalidOffset()).isZero();
        }
    }

    @Test
    void a_record_inside_the_payload_of_a_valid_record_is_ignored() throws IOException {
        content.writeBytes(record(LogFixture.IDENTITY, 1, record(LogFixture.IDENTITY, 99, payload(20))));

        try (RecordScanner scanner = openScanner()) {
            assertThat(scanner.next()).isTrue();
            assertThat(scanner.next()).isFalse();
        }
    }
}

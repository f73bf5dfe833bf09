package dev.binnacle.wal.log;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.wal.format.RecordCodec;
import dev.binnacle.wal.format.RecordHeader;
import dev.binnacle.wal.log.SpareFiles.SpareFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RecordBufferTest {
    private static final int CAPACITY = WalConfig.BLOCK_BYTES_MIN;
    private static final int ROOM = CAPACITY - RecordCodec.HEADER_BYTES;
    private static final byte OLD = 7;
    private static final Path FILE = MemoryStorage.segment(2);

    private final MemoryStorage storage = new MemoryStorage();
    private final RecordBuffer records = new RecordBuffer(MemoryStorage.config(1 << 20), storage);
    private final ByteBuffer expected = ByteBuffer.allocate(4 * CAPACITY);
    private final Random random = new Random(1);

    @BeforeEach
    void reuseAFile() throws IOException {
        Arrays.fill(expected.array(), OLD);
        storage.files.put(MemoryStorage.segment(1), expected.array().clone());
        records.open(FILE, new SpareFile(MemoryStorage.segment(1), expected.capacity()));
    }

    private void write(int payloadBytes) throws IOException {
        RecordHeader header = new RecordHeader();
        byte[] payload = new byte[payloadBytes];
        random.nextBytes(header.bytes);
        random.nextBytes(payload);
        records.write(header, new UnsafeBuffer(payload));
        expected.put(header.bytes).put(payload).put(new byte[-payloadBytes & 3]);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, ROOM - 56, ROOM - 51, ROOM - 1, ROOM, ROOM + 1, ROOM + CAPACITY, 3 * CAPACITY + 1})
    void records_of_any_size_follow_each_other_with_their_padding(int payloadBytes) throws IOException {
        write(3);
        write(payloadBytes);
        write(2);
        records.flush();

        assertThat(records.writtenBytes()).isEqualTo(expected.position());
        assertThat(storage.files.get(FILE)).isEqualTo(expected.array());
    }

    @Test
    void a_shared_file_keeps_its_gaps_and_has_zeros_after_the_last_record() throws IOException {
        records.shareAs(FILE);
        records.skipTo(100);
        expected.position(100);

        write(5);
        records.flush();

        assertThat(records.writtenBytes()).isEqualTo(expected.position());
        assertThat(storage.files.get(FILE)).isEqualTo(expected.put(new byte[16]).array());
    }
}

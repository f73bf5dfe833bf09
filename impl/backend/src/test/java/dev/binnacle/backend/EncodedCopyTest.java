package dev.binnacle.backend;

import static dev.binnacle.backend.BackendFixtures.commitOnFlush;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.statemachine.file.DurableFiles;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EncodedCopyTest {
    private static final int STEP_COUNT = 50;
    private static final int STEP_BYTES = 1_000;

    private final List<Integer> heldBytes = new ArrayList<>();

    /** Records how much the copy holds after each step. */
    private final class CountingEncoder implements EncodedCopy.Encoder {
        private final ByteArrayOutputStream buffer;

        CountingEncoder(OutputStream target) {
            this.buffer = (ByteArrayOutputStream) target;
        }

        @Override
        public boolean encodeNext() {
            buffer.writeBytes(new byte[STEP_BYTES]);
            heldBytes.add(buffer.size());
            return heldBytes.size() < STEP_COUNT;
        }

        @Override
        public void close() {}
    }

    @Test
    void a_copy_holds_only_one_step_of_its_encoder_in_memory(@TempDir(factory = InMemoryTempDir.class) Path directory)
            throws IOException {
        Database database = new Database(directory, commitOnFlush(), DurableFiles.DISK);
        RocksBackend backend = RocksBackend.open(commitOnFlush(), database);
        try (backend;
                EncodedCopy copy = database.copies().open(database.openSnapshot(), 0, state -> CountingEncoder::new)) {
            assertThat(copy.readAllBytes()).hasSize(STEP_COUNT * STEP_BYTES);
        }

        assertThat(heldBytes).containsOnly(STEP_BYTES);
    }
}

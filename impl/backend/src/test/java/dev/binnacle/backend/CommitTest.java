package dev.binnacle.backend;

import static dev.binnacle.backend.BackendFixtures.commitOnFlush;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.backend.file.AppliedPosition;
import dev.binnacle.backend.file.Revision;
import dev.binnacle.statemachine.file.DurableFiles;
import dev.binnacle.store.MvccKeyValue;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CommitTest {
    @ParameterizedTest
    @ValueSource(ints = {1, 256, 600})
    void each_removed_record_is_counted_once(int count, @TempDir Path directory) {
        Database database = new Database(directory, commitOnFlush(), DurableFiles.DISK);
        try (RocksBackend backend = RocksBackend.open(commitOnFlush(), database)) {
            for (int main = 1; main <= count; main++) {
                backend.append(main, 0, new MvccKeyValue(new byte[] {1}, 1, main, main, new byte[10], 0));
            }
            backend.markApplied(1, 1);
            backend.flush();
            long usedBytes = backend.size().usedBytes();

            try (Commit commit = new Commit(database.files(), usedBytes)) {
                for (int main = 1; main <= count; main++) {
                    commit.remove(new Revision(main, 0));
                }
                commit.finish(new AppliedPosition(2, 1, 0), new Revision(count, 0));

                assertThat(commit.usedBytes()).isZero();
                assertThat(commit.removedBytes()).isPositive().isEqualTo(usedBytes);
            }
        }
    }
}

package dev.binnacle.backend;

import static dev.binnacle.backend.BackendFixtures.commitOnFlush;
import static dev.binnacle.backend.BackendFixtures.contentsAfter;
import static dev.binnacle.backend.BackendFixtures.contentsOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.statemachine.file.DurableFiles;
import dev.binnacle.statemachine.storage.BackendException;
import dev.binnacle.statemachine.storage.CopyStream;
import dev.binnacle.statemachine.storage.DatabaseDamagedException;
import dev.binnacle.statemachine.storage.ReopeningNeededException;
import dev.binnacle.statemachine.storage.SnapshotReceiver;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Each system call on files fails in turn, and then all calls of one kind fail. That is never damage, the data stays,
 * and the same operation works once the error has passed.
 */
@Tag("exhaustive")
@Tag("strace")
class FailedCallTest {
    private static final int ENTRY_COUNT = 20;

    @TempDir
    Path directory;

    private Path original;
    private int copyCount;

    private interface Operation {
        void run() throws IOException;
    }

    /** Runs an operation while calls fail. */
    private interface Faults {
        void during(Operation operation) throws IOException;
    }

    private interface Scenario {
        void run(Path database, Faults faults) throws IOException;
    }

    @BeforeEach
    void write_a_database() {
        original = directory.resolve("kv");
        try (RocksBackend backend = RocksBackend.open(original, commitOnFlush())) {
            apply(backend, 1, ENTRY_COUNT);
        }
    }

    private static void apply(RocksBackend backend, int first, int last) {
        for (int index = first; index <= last; index++) {
            BackendFixtures.applyEntry(backend, index);
        }
    }

    @ParameterizedTest
    @MethodSource("dev.binnacle.backend.Strace#errors")
    void an_opening(String error) throws IOException {
        failEachCall(error, (database, faults) -> {
            faults.during(() -> RocksBackend.open(database, commitOnFlush()).close());

            try (RocksBackend backend = RocksBackend.open(database, commitOnFlush())) {
                assertThat(contentsOf(backend)).isEqualTo(contentsAfter(ENTRY_COUNT));
            }
        });
    }

    @ParameterizedTest
    @MethodSource("dev.binnacle.backend.Strace#errors")
    void a_check_of_the_files_and_the_sending_of_a_snapshot(String error) throws IOException {
        failEachCall(error, (database, faults) -> {
            Database open = new Database(database, commitOnFlush(), DurableFiles.DISK);
            try (RocksBackend backend = RocksBackend.open(commitOnFlush(), open)) {
                Operation both = () -> {
                    new FileCheck(open.files(), FileInspection.Source.DISK).checkAll();
                    try (CopyStream copy = backend.openSnapshot(new byte[0]).join()) {
                        assertThat(copy.readAllBytes()).isNotEmpty();
                    }
                };
                faults.during(both);

                both.run();
                assertThat(open.failure()).isNotDone();
            }
        });
    }

    @ParameterizedTest
    @MethodSource("dev.binnacle.backend.Strace#errors")
    void the_installation_of_a_snapshot(String error) throws IOException {
        try (RocksBackend leader = RocksBackend.open(directory.resolve("leader"), commitOnFlush())) {
            apply(leader, 1, 2 * ENTRY_COUNT);
            failEachCall(error, (database, faults) -> {
                try (RocksBackend follower = RocksBackend.open(database, commitOnFlush())) {
                    faults.during(() -> install(leader, follower));
                }

                try (RocksBackend follower = RocksBackend.open(database, commitOnFlush())) {
                    assertThat(contentsOf(follower)).isIn(contentsAfter(ENTRY_COUNT), contentsAfter(2 * ENTRY_COUNT));
                    assertThat(install(leader, follower)).isEqualTo(2 * ENTRY_COUNT);
                }
            });
        }
    }

    @Test
    void after_an_exceeded_quota_the_database_asks_to_be_opened_again() throws IOException {
        try (RocksBackend backend = RocksBackend.open(original, commitOnFlush())) {
            apply(backend, ENTRY_COUNT + 1, ENTRY_COUNT + 1);

            assertThat(Strace.inject("write", "EDQUOT", "1", () -> runWithoutDamage(backend::flush)))
                    .isTrue();

            assertThat(backend.failure())
                    .succeedsWithin(Duration.ofMinutes(1))
                    .isInstanceOf(ReopeningNeededException.class);
        }
        try (RocksBackend backend = RocksBackend.open(original, commitOnFlush())) {
            apply(backend, ENTRY_COUNT + 1, ENTRY_COUNT + 1);
            backend.flush();
            assertThat(contentsOf(backend)).isEqualTo(contentsAfter(ENTRY_COUNT + 1));
        }
    }

    private static long install(RocksBackend leader, RocksBackend follower) throws IOException {
        try (SnapshotReceiver receiver = follower.snapshotReceiver();
                RocksBackend replaced = follower.replaceWith(BackendFixtures.send(leader, receiver))) {
            return replaced.appliedIndex();
        }
    }

    private void failEachCall(String error, Scenario scenario) throws IOException {
        scenario.run(copy(), Operation::run); // loads the classes
        int failedCount = 0;
        for (String call : Strace.CALLS) {
            for (int number = 1; hasFailed(scenario, call, error, String.valueOf(number)); number++) {
                failedCount++;
            }
            var _ = hasFailed(scenario, call, error, "1+");
        }
        assertThat(failedCount).isGreaterThan(10);
    }

    private boolean hasFailed(Scenario scenario, String call, String error, String when) throws IOException {
        boolean[] hasFailed = {false};
        Path database = copy();
        try {
            scenario.run(
                    database,
                    operation -> hasFailed[0] = Strace.inject(call, error, when, () -> runWithoutDamage(operation)));
        } catch (IOException | RuntimeException | AssertionError e) {
            throw new AssertionError("with " + error + " at call " + when + " of " + call, e);
        }
        DurableFiles.deleteTree(database);
        return hasFailed[0];
    }

    private Path copy() throws IOException {
        return BackendFixtures.copyTree(original, directory.resolve("copy-" + copyCount++));
    }

    private static void runWithoutDamage(Operation operation) {
        try {
            operation.run();
        } catch (IOException | UncheckedIOException | BackendException | CompletionException e) {
            for (Throwable cause = e; cause != null; cause = cause.getCause()) {
                assertThat(cause).isNotInstanceOf(DatabaseDamagedException.class);
            }
        }
    }
}

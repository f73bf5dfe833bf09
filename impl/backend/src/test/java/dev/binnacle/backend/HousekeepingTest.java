package dev.binnacle.backend;

import static dev.binnacle.backend.BackendFixtures.applyEntry;
import static dev.binnacle.backend.BackendFixtures.commitOnFlush;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.statemachine.file.DurableFiles;
import dev.binnacle.statemachine.storage.CopyStream;
import dev.binnacle.statemachine.storage.DatabaseDamagedException;
import dev.binnacle.store.MvccKeyValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the housekeeping does, and when. The test runs its tasks. */
class HousekeepingTest {
    private record Task(long delayMs, Runnable work) {}

    @TempDir(factory = InMemoryTempDir.class)
    Path directory = Path.of("set by JUnit");

    private final List<Task> tasks = new ArrayList<>();
    private final AtomicInteger measurements = new AtomicInteger();
    private final AtomicLong nowNs = new AtomicLong();
    private final OpenCopies copies = new OpenCopies(nowNs::get, 60);
    private Database database;
    private RocksBackend backend;
    private Housekeeping housekeeping;

    @BeforeEach
    void open() {
        database = new Database(directory, commitOnFlush(), DurableFiles.DISK);
        backend = RocksBackend.open(commitOnFlush(), database);
        database.housekeeping().close();
        applyEntry(backend, 1);
        backend.flush();
        var thread = new ScheduledThreadPoolExecutor(1) {
            @Override
            public ScheduledFuture<?> schedule(Runnable work, long delay, TimeUnit unit) {
                tasks.add(new Task(unit.toMillis(delay), work));
                return super.schedule(() -> {}, 1, TimeUnit.DAYS);
            }
        };
        housekeeping = new Housekeeping(database.files(), measurements::incrementAndGet, copies, thread);
    }

    @AfterEach
    void close() {
        housekeeping.close();
        backend.close();
    }

    /** Runs one of the waiting tasks, and returns the delays of those that it has scheduled. */
    private List<Long> run(int position) {
        Task task = tasks.remove(position);
        int count = tasks.size();
        task.work.run();
        return tasks.subList(count, tasks.size()).stream().map(Task::delayMs).toList();
    }

    @Test
    void the_check_of_the_files_begins_after_ten_seconds_and_goes_on_for_ever() {
        assertThat(tasks).extracting(Task::delayMs).containsExactly(10_000L, 10_000L);
        tasks.remove(1);
        List<Long> pauses = new ArrayList<>();

        for (int step = 0; step < 8; step++) {
            pauses.addAll(run(0));
        }

        assertThat(pauses).containsExactly(0L, 0L, 0L, 10_000L, 0L, 0L, 0L, 10_000L);
    }

    @Test
    void the_check_reads_eight_megabytes_a_second_and_then_pauses_ten_times_as_long() {
        byte[] value = new byte[12_000_000];
        new Random(1).nextBytes(value);
        backend.append(2, 0, new MvccKeyValue(new byte[] {1}, 2, 2, 1, value, 0));
        backend.markApplied(2, 1);
        backend.flush();
        FileCheck check = new FileCheck(database.files(), FileInspection.Source.CACHE);
        List<Long> pauses = new ArrayList<>();

        do {
            pauses.add(check.checkNext());
        } while (pauses.getLast() < FileCheck.PAUSE_MS_MIN);

        assertThat(pauses).endsWith(15_000L).isSubsetOf(0L, 1_500L, 15_000L);
    }

    @Test
    void the_check_reports_damage_and_goes_on() throws IOException {
        Files.writeString(directory.resolve("db-1/CURRENT"), "something else");

        assertThat(run(0)).containsExactly(10_000L);

        assertThat(database.failure().getNow(null)).isInstanceOf(DatabaseDamagedException.class);
    }

    @Test
    void every_ten_seconds_idle_copies_are_closed_and_the_files_are_tidied_and_measured() throws Exception {
        CopyStream copy = copies.open(
                database.openSnapshot(), 0, state -> target -> new SnapshotEncoder(state, new byte[0], target));
        nowNs.set(60);
        applyEntry(backend, 2);
        backend.flush();
        database.files().db().pauseBackgroundWork(); // RocksDB merges files when a copy ends

        assertThat(run(1)).containsExactly(10_000L);

        assertThatThrownBy(copy::read).hasMessageContaining("was not read");
        assertThat(measurements).hasPositiveValue();
        assertThat(housekeeping.fileBytes()).isEqualTo(database.files().fileBytes());
        database.files().db().continueBackgroundWork();
    }

    @Test
    void flushes_with_removals_queue_one_tidying_at_a_time_and_others_none() {
        tasks.clear();
        housekeeping.flushed(0);
        assertThat(tasks).isEmpty();

        for (int round = 1; round <= 2; round++) {
            measurements.set(0);
            for (int flush = 0; flush < 2; flush++) {
                housekeeping.flushed(1);
                assertThat(tasks).extracting(Task::delayMs).containsExactly(0L);
            }

            assertThat(run(0)).isEmpty();
            assertThat(measurements).hasPositiveValue();
        }
    }

    @Test
    void requests_share_a_defragmentation_only_until_it_begins() {
        tasks.clear();
        CompletableFuture<Void> first = housekeeping.defragment();
        assertThat(housekeeping.defragment()).isSameAs(first);

        run(0);

        assertThat(first).isCompleted();
        assertThat(housekeeping.defragment()).isNotDone();
    }

    @Test
    void a_stop_waits_for_the_running_task_and_keeps_the_interrupt_of_its_caller() {
        Thread caller = Thread.currentThread();
        CompletableFuture<Boolean> isRunning = new CompletableFuture<>();
        CompletableFuture<Boolean> hasEnded = new CompletableFuture<>();
        var thread = new ScheduledThreadPoolExecutor(1);
        Housekeeping stopped = new Housekeeping(database.files(), () -> 0, copies, thread);
        thread.execute(() -> {
            isRunning.complete(true);
            while (!thread.isShutdown() || caller.getState() != Thread.State.TIMED_WAITING) {
                Thread.onSpinWait();
            }
            hasEnded.complete(true);
        });
        isRunning.join();
        caller.interrupt();

        stopped.close();

        assertThat(Thread.interrupted()).isTrue();
        assertThat(hasEnded).isDone();
    }

    @Test
    void the_check_of_the_files_waits_for_the_turn_of_its_member() throws IOException {
        AtomicReference<UpkeepPace> pace = new AtomicReference<>(UpkeepPace.OUT_OF_TURN);
        housekeeping.paceBy(pace::get);
        Files.writeString(directory.resolve("db-1/CURRENT"), "something else");
        assertThat(run(0)).containsExactly(100L);
        assertThat(database.failure()).isNotDone();

        pace.set(UpkeepPace.IN_TURN);
        run(1);

        assertThat(database.failure()).isDone();
    }

    @Test
    void a_request_for_a_defragmentation_lifts_the_limit_also_from_a_merge_that_is_ahead_of_it() {
        database.files().mergeLimiter().setBytesPerSecond(1 << 20);

        assertThat(housekeeping.defragment()).isNotDone();

        assertThat(database.files().mergeLimiter().getBytesPerSecond()).isEqualTo(MergePacer.FULL_BYTES_PER_SECOND);
    }
}

package dev.binnacle.replication.counter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.checker.CheckOptions;
import dev.binnacle.checker.Checker;
import dev.binnacle.checker.model.Counter;
import dev.binnacle.history.HistoryBuilder;
import dev.binnacle.history.HistorySource;
import dev.binnacle.history.Nil;
import dev.binnacle.history.Outcome;
import dev.binnacle.statemachine.file.DurableFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Replication without etcd: a counter in several processes, whose history the checker judges. */
@Tag("processes")
@EnabledOnOs(OS.LINUX)
class CounterClusterTest {
    private static final int ROUND_COUNT = 30;
    private static final int FAILURE_COUNT_MAX = 10;

    private final Map<Integer, CounterProcess> members = new TreeMap<>();
    private final HistoryBuilder history = new HistoryBuilder();
    private final AtomicInteger logicalTime = new AtomicInteger();
    private final Collection<Long> sums = new ConcurrentLinkedQueue<>();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path folder;

    @AfterEach
    void killAll() {
        members.values().forEach(CounterProcess::kill);
    }

    @Test
    void a_counter_survives_a_killed_leader_a_wiped_data_dir_and_a_change_of_members() throws IOException {
        start("new", 3, 1, 2, 3);
        count(() -> {});

        int leader = findLeader();
        count(member(leader)::kill);

        DurableFiles.deleteTree(folder.resolve("m" + leader));
        start("new", 3, leader);
        count(() -> {});
        assertThat(member(leader).call("generation")).hasValue(1);
        assertThat(member(leader).call("snapshots").orElseThrow()).isPositive();

        assertThat(member(1).call("add " + urlOf(4))).hasValue(4);
        start("existing", 4, 4);
        count(() -> {});
        int removed = leader % 3 + 1;
        assertThat(member(4).call("remove " + member(removed).call("id").orElseThrow()))
                .hasValue(3);
        assertThat(member(removed).awaitExit()).isZero();
        count(() -> {});

        // The healed member and the added one are a majority, with what they have on their disks.
        killAll();
        start("existing", 4, leader, 4);
        count(() -> {});

        var report = Checker.report(
                history.build(HistorySource.of("counter", "test")), new Counter(), CheckOptions.defaults());
        assertThat(report.isValid()).as(report.text()).isTrue();
        assertThat(sums).doesNotHaveDuplicates().hasSizeGreaterThanOrEqualTo((3 + 2 + 3 + 4 + 3 + 2) * ROUND_COUNT);
    }

    /** Each JVM of a test has its own addresses. */
    private static String urlOf(int number) {
        long pid = ProcessHandle.current().pid();
        return "http://127." + (1 + pid / 256 % 250) + "." + pid % 256 + "." + number + ":12380";
    }

    private Path logOf(int number) {
        return folder.resolve("m" + number + ".log");
    }

    private CounterProcess member(int number) {
        return Objects.requireNonNull(members.get(number));
    }

    private void start(String state, int clusterSize, int... numbers) throws IOException {
        for (int number : numbers) {
            List<String> arguments =
                    new ArrayList<>(List.of(folder.resolve("m" + number).toString(), urlOf(number), state));
            IntStream.rangeClosed(1, clusterSize).forEach(each -> arguments.add(urlOf(each)));
            members.put(number, new CounterProcess(logOf(number), arguments));
        }
        for (int number : numbers) {
            assertThat(member(number).awaitReady())
                    .as("ready; see %s", logOf(number))
                    .isTrue();
        }
    }

    private int findLeader() {
        return members.keySet().stream()
                .filter(number ->
                        member(number).call("id").equals(member(number).call("leader")))
                .findFirst()
                .orElseThrow();
    }

    /** One client of each running member increments and reads. The fault comes when the first of them is half done. */
    private void count(Runnable fault) {
        AtomicBoolean isInjected = new AtomicBoolean();
        Runnable once = () -> {
            if (!isInjected.getAndSet(true)) {
                fault.run();
            }
        };
        CompletableFuture.allOf(members.values().stream()
                        .map(member -> CompletableFuture.runAsync(
                                () -> runClient(member, once), task -> new Thread(task).start()))
                        .toArray(CompletableFuture<?>[]::new))
                .join();
    }

    private void runClient(CounterProcess member, Runnable whenHalfDone) {
        int roundCount = 0;
        int failureCount = 0;
        while (roundCount < ROUND_COUNT && member.isAlive()) {
            OptionalLong sum = recordCall(member, "increment");
            sum.ifPresent(sums::add);
            if (sum.isEmpty() || recordCall(member, "read").isEmpty()) {
                assertThat(++failureCount)
                        .as("failed requests; see the logs in %s", folder)
                        .isLessThan(FAILURE_COUNT_MAX);
            } else if (++roundCount == ROUND_COUNT / 2) {
                whenHalfDone.run();
            }
        }
    }

    /** Each call counts as a client of its own, because one with an unknown outcome never ends. */
    private OptionalLong recordCall(CounterProcess member, String function) {
        int startTime = logicalTime.incrementAndGet();
        int operation = history.invoke(startTime, startTime, function, Nil.NIL, Nil.NIL);
        OptionalLong result = member.call(function);
        result.ifPresent(value -> history.complete(operation, logicalTime.incrementAndGet(), Outcome.OK, value));
        return result;
    }
}

package dev.binnacle.server.threads;

import static dev.binnacle.server.threads.Clients.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.raft.Entry;
import dev.binnacle.raft.EntryKind;
import dev.binnacle.raft.HardState;
import dev.binnacle.raft.Output;
import dev.binnacle.replication.log.WalAgent;
import dev.binnacle.replication.log.WalInbox;
import dev.binnacle.replication.log.WalMetrics;
import dev.binnacle.replication.runtime.AgentRunner;
import dev.binnacle.replication.runtime.Scheduler;
import dev.binnacle.replication.runtime.WakeupSignal;
import dev.binnacle.replication.system.SystemClock;
import dev.binnacle.replication.system.ThreadScheduler;
import dev.binnacle.wal.log.EntryBatch;
import dev.binnacle.wal.log.WriteAheadLog;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;

/** The hand-offs from the consensus thread to the log thread, and back. Each write has the entry of its number. */
final class LogRaces {
    /** The ring takes the small writes, and the large ones go by reference. */
    private static final int[] WRITE_SIZES = {1, 200, 1, 1, 200};

    private static final int RING_SIZE_BYTES = 1024;

    private final Scheduler scheduler = new ThreadScheduler();
    private final WakeupSignal logSignal = new WakeupSignal();
    private final WakeupSignal consensusSignal = new WakeupSignal();
    private final CompletableFuture<Long> acknowledged = new CompletableFuture<>();
    private final List<Long> appended = new ArrayList<>(); // owned by the log thread
    private volatile long syncedIndex;

    private final WalAgent agent = new WalAgent(
            logOnDisk(),
            HardState.INITIAL,
            new WalInbox(RING_SIZE_BYTES, logSignal),
            consensusSignal,
            new WalMetrics(new PrometheusRegistry(), new SystemClock()),
            true);
    private final AgentRunner logThread =
            scheduler.newRunner("wal", logSignal, acknowledged::completeExceptionally, agent);

    void writes_reach_the_log_in_their_order_through_the_ring_and_beside_it() {
        logThread.start();

        persistAll();
        await("the stop", logThread.stop());

        assertThat(acknowledged.getNow(0L)).as("no failure").isZero();
        assertThat(appended)
                .containsExactlyElementsOf(
                        LongStream.rangeClosed(1, WRITE_SIZES.length).boxed().toList());
        assertThat(syncedIndex).isEqualTo(WRITE_SIZES.length);
    }

    void each_write_is_acknowledged_and_none_before_its_sync() {
        AgentRunner consensusThread =
                scheduler.newRunner("consensus", consensusSignal, acknowledged::completeExceptionally, () -> {
                    long id = agent.persistedId();
                    assertThat(id).as("the acknowledged write is synced").isLessThanOrEqualTo(syncedIndex);
                    if (id == WRITE_SIZES.length) {
                        acknowledged.complete(id);
                    }
                    return 0;
                });
        logThread.start();
        consensusThread.start();

        persistAll();

        await("the acknowledgement", acknowledged);
        await("the stop", consensusThread.stop());
        await("the stop", logThread.stop());
    }

    private void persistAll() {
        for (int index = 1; index <= WRITE_SIZES.length; index++) {
            Entry entry = new Entry(index, 1, EntryKind.COMMAND, new byte[WRITE_SIZES[index - 1]]);
            agent.persist(new Output.Persist(index, null, List.of(entry)));
        }
    }

    /** Notes appends and syncs. No other call of these tests has a result. */
    private WriteAheadLog logOnDisk() {
        return (WriteAheadLog) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {WriteAheadLog.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("append")) {
                        appended.add(((EntryBatch) arguments[1]).index(0));
                    } else if (method.getName().equals("force")) {
                        syncedIndex = appended.size();
                    }
                    return null;
                });
    }
}

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.binnacle.testing.EtcdCluster;
import dev.binnacle.testing.EtcdMember;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.PutOption;
import io.etcd.jetcd.options.WatchOption;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

@Timeout(60)
class WorkerTest {
    /** A new cluster for each test. With {@code static}, the tests would share one. */
    @RegisterExtension
    final EtcdCluster etcd = EtcdCluster.ofMembers(3);

    @Test
    void workerKeepsItsLockThroughAPartition() throws Exception {
        try (Client worker = Client.builder().endpoints(etcd.clientUris()).build()) {
            ByteSequence lock = worker.getLockClient().lock(bytes("job"), lease(worker)).get().getKey();

            etcd.leader().isolate();

            try (Client rival = clientOf(etcd.leader())) { // waits for the new leader
                var rivalsLock = rival.getLockClient().lock(bytes("job"), lease(rival));
                assertEquals(1, rival.getKVClient().get(lock).get().getCount());
                etcd.heal();
                assertFalse(rivalsLock.isDone());

                worker.getLockClient().unlock(lock).get();
                assertEquals(1, rival.getKVClient().get(rivalsLock.get().getKey()).get().getCount());
            }
        }
        etcd.history().verify();
    }

    @Test
    void watchMissesNothingAcrossARestart() throws Exception {
        EtcdMember watched = etcd.follower();
        BlockingQueue<ByteSequence> values = new LinkedBlockingQueue<>();
        try (Client watcher = clientOf(watched); Client writer = clientOf(etcd.leader())) {
            watcher.getWatchClient().watch(
                    bytes("config"),
                    WatchOption.builder().withRevision(1).build(),
                    response -> response.getEvents().forEach(event -> values.add(event.getKeyValue().getValue())));
            writer.getKVClient().put(bytes("config"), bytes("before")).get();
            assertEquals(bytes("before"), values.take());

            watched.kill();
            writer.getKVClient().put(bytes("config"), bytes("meanwhile")).get();
            watched.start();

            assertEquals(bytes("meanwhile"), values.take());
        }
        etcd.history().verify();
    }

    @Test
    void registrationEndsWithItsLease() throws Exception {
        try (Client client = Client.builder().endpoints(etcd.clientUris()).build()) {
            PutOption leased = PutOption.builder().withLeaseId(lease(client)).build();
            client.getKVClient().put(bytes("workers/1"), bytes("alive"), leased).get();
            assertEquals(1, client.getKVClient().get(bytes("workers/1")).get().getCount());

            etcd.advanceClock(Duration.ofMinutes(11));

            assertEquals(0, client.getKVClient().get(bytes("workers/1")).get().getCount());
        }
        etcd.history().verify();
    }

    @Test
    void verifyFindsThatTheWorkerMissesACancellation() throws Exception {
        EtcdMember nearest = etcd.follower();
        try (Client worker = clientOf(nearest); Client operator = clientOf(etcd.leader())) {
            nearest.isolate();
            operator.getKVClient().put(bytes("cancelled"), bytes("yes")).get();

            isCancelled(worker);
        }
        AssertionError failure = assertThrows(AssertionError.class, () -> etcd.history().verify());
        System.out.println(failure.getMessage());
        assertTrue(failure.getMessage().contains("STALE_READ"));
    }

    /** The bug of the application: a serializable read is faster, but a member answers it from its own, older data. */
    private static boolean isCancelled(Client client) throws Exception {
        GetOption fast = GetOption.builder().withSerializable(true).build();
        return client.getKVClient().get(bytes("cancelled"), fast).get().getCount() > 0;
    }

    private static long lease(Client client) throws Exception {
        return client.getLeaseClient().grant(Duration.ofMinutes(10).toSeconds()).get().getID();
    }

    private static Client clientOf(EtcdMember member) {
        return Client.builder().endpoints(member.clientUri()).build();
    }

    private static ByteSequence bytes(String text) {
        return ByteSequence.from(text, UTF_8);
    }
}

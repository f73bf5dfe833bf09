package dev.binnacle.faults.workload;

import dev.binnacle.checker.etcd.EtcdRequest;
import dev.binnacle.checker.etcd.KeyValue;
import dev.binnacle.faults.client.CallResult;
import dev.binnacle.faults.recording.RecordedClient;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Imitates a Kubernetes API server: creates objects that do not exist, updates and deletes them if their revision is
 * unchanged, reads the current object if that fails, and lists objects in pages at one revision. {@link WatchWorkload}
 * watches the same keys.
 */
public final class KubernetesWorkload implements Workload {
    static final String PREFIX = "/registry/pods/";
    private static final int OBJECT_COUNT = 12;
    private static final int PAGE_SIZE = 5;

    private final AtomicLong values = new AtomicLong();

    @Override
    public String name() {
        return "kubernetes";
    }

    @Override
    public void step(RecordedClient client) {
        int randomNumber = client.random().nextInt(10);
        if (randomNumber < 2) {
            list(client);
            return;
        }
        String key = PREFIX + client.random().nextInt(OBJECT_COUNT);
        if (randomNumber < 5) {
            create(client, key, "pod" + values.incrementAndGet());
            return;
        }
        KeyValue existing =
                EtcdRequests.first(client.call(EtcdRequests.get(key))).orElse(null);
        if (existing == null) {
            return;
        }
        if (randomNumber < 8) {
            update(client, existing);
        } else {
            client.call(EtcdRequests.ifUnchanged(key, existing.mod(), new EtcdRequest.Delete(key, EtcdRequest.SINGLE)));
        }
    }

    /** Tries the update a second time with the current revision, as Kubernetes' {@code GuaranteedUpdate} does. */
    private void update(RecordedClient client, KeyValue existing) {
        CallResult result =
                client.call(EtcdRequests.ifUnchanged(existing.key(), existing.mod(), putObject(existing.key())));
        if (result.isOk() && !EtcdRequests.succeeded(result)) {
            List<KeyValue> current = EtcdRequests.keyValues(result);
            long mod = current.isEmpty() ? 0 : current.get(0).mod();
            client.call(EtcdRequests.ifUnchanged(existing.key(), mod, putObject(existing.key())));
        }
    }

    private EtcdRequest.Step putObject(String key) {
        return EtcdRequests.putStep(key, "pod" + values.incrementAndGet());
    }

    private static void list(RecordedClient client) {
        CallResult page = client.call(EtcdRequests.prefix(PREFIX, 0, PAGE_SIZE));
        long revision = EtcdRequests.revision(page);
        while (page.isOk() && EtcdRequests.keyValues(page).size() == PAGE_SIZE) {
            String last = EtcdRequests.keyValues(page).get(PAGE_SIZE - 1).key();
            page = client.call(
                    new EtcdRequest.Range(last + "\0", EtcdRequests.end(PREFIX), revision, PAGE_SIZE, false));
        }
    }

    /** Creates an object with a request that every store of Kubernetes supports. */
    public static CallResult create(RecordedClient client, String key, String value) {
        return client.call(new EtcdRequest.Txn(
                List.of(EtcdRequests.modRevisionEquals(key, 0)), List.of(EtcdRequests.putStep(key, value)), List.of()));
    }
}

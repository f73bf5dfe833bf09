package dev.binnacle.faults.workload;

import dev.binnacle.checker.etcd.EtcdRequest.Compare;
import dev.binnacle.checker.etcd.EtcdRequest.Target;
import dev.binnacle.checker.etcd.EtcdRequest.Txn;
import dev.binnacle.faults.client.CallResult;
import dev.binnacle.faults.client.PaddedValue;
import dev.binnacle.faults.recording.RecordedClient;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Transactions that take milliseconds to apply, because they have many conditions on a large value. Faults and the
 * background work of a member then often fall into the middle of an entry, as they do under a much higher load.
 */
final class LongTransactionWorkload implements Workload {
    private static final String LARGE_KEY = "txn-long/large";
    private static final int VALUE_BYTES = 200_000;
    private static final int KEY_COUNT = 5;

    /** A transaction may have 128 conditions by default. */
    private static final List<Compare> LARGE_KEY_EXISTS =
            Collections.nCopies(100, new Compare(LARGE_KEY, Target.VERSION, '>', 0, ""));

    private final AtomicLong values = new AtomicLong();

    @Override
    public String name() {
        return "txn-long";
    }

    @Override
    public void step(RecordedClient client) {
        String value = "x" + values.incrementAndGet();
        String key = "txn-long/" + client.random().nextInt(KEY_COUNT);
        CallResult result =
                client.call(new Txn(LARGE_KEY_EXISTS, List.of(EtcdRequests.putStep(key, value)), List.of()));
        if (result.isOk() && !EtcdRequests.succeeded(result)) {
            client.call(EtcdRequests.put(LARGE_KEY, PaddedValue.of(value, VALUE_BYTES)));
        }
    }
}

package dev.binnacle.inspect.diagnose;

import com.google.protobuf.ByteString;
import dev.binnacle.etcd.api.WatchCreateRequest;
import dev.binnacle.etcd.api.WatchGrpc;
import dev.binnacle.etcd.api.WatchRequest;
import dev.binnacle.etcd.api.WatchResponse;
import dev.binnacle.etcd.memory.UsualRequest;
import io.grpc.Channel;
import io.grpc.stub.StreamObserver;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Watches all keys and counts their changes by prefix, so that the members need not count. Thread-safe. */
final class PrefixCounter implements StreamObserver<WatchResponse> {
    private static final int PREFIX_COUNT_MAX = 10_000;
    private static final int SHOWN_COUNT = 10;
    private static final String OTHERS = "(other prefixes)";

    // guarded by this
    private final Map<String, PrefixLoad> loads = new HashMap<>();
    private long startNs;
    private boolean isWatching;
    private String failure = "the watch has not begun";

    /** The changes of the keys with one prefix. */
    record PrefixLoad(String prefix, long changeCount, long bytes) {}

    /** @param failure why the counts are missing or incomplete; empty if they are not */
    record BusiestPrefixes(List<PrefixLoad> loads, double seconds, String failure) {}

    /** The watch ends with the channel. */
    void watch(Channel channel) {
        ByteString all = ByteString.copyFrom(new byte[1]);
        WatchGrpc.newStub(channel)
                .watch(this)
                .onNext(WatchRequest.newBuilder()
                        .setCreateRequest(
                                WatchCreateRequest.newBuilder().setKey(all).setRangeEnd(all))
                        .build());
    }

    @Override
    public synchronized void onNext(WatchResponse response) {
        if (response.getCanceled()) {
            failure = "the watch was cancelled: " + response.getCancelReason();
        } else if (!isWatching) {
            isWatching = true;
            startNs = System.nanoTime();
            failure = "";
        }
        response.getEventsList().forEach(event -> {
            String prefix = UsualRequest.prefixOf(event.getKv().getKey());
            String counted = loads.size() < PREFIX_COUNT_MAX || loads.containsKey(prefix) ? prefix : OTHERS;
            long bytes = (long) event.getKv().getKey().size()
                    + event.getKv().getValue().size();
            loads.merge(
                    counted,
                    new PrefixLoad(counted, 1, bytes),
                    (sum, one) -> new PrefixLoad(counted, sum.changeCount + 1, sum.bytes + bytes));
        });
    }

    @Override
    public synchronized void onError(Throwable cause) {
        failure = EndpointReader.describe(cause, 0);
    }

    @Override
    public synchronized void onCompleted() {
        failure = "the member has ended the watch";
    }

    /** Those with most changes, and those with most bytes. */
    synchronized BusiestPrefixes busiest() {
        List<PrefixLoad> largest = loads.values().stream()
                .sorted(Comparator.comparingLong(PrefixLoad::bytes).reversed())
                .limit(SHOWN_COUNT / 2)
                .toList();
        List<PrefixLoad> byChanges = loads.values().stream()
                .sorted(Comparator.comparingLong(PrefixLoad::changeCount)
                        .reversed()
                        .thenComparing(PrefixLoad::prefix))
                .toList();
        List<PrefixLoad> most = byChanges.subList(0, Math.min(SHOWN_COUNT, byChanges.size()));
        return new BusiestPrefixes(
                byChanges.stream()
                        .filter(load -> most.contains(load) || largest.contains(load))
                        .toList(),
                isWatching ? (System.nanoTime() - startNs) / 1e9 : 0,
                failure);
    }
}

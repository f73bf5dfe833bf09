package dev.binnacle.etcd.watch;

import dev.binnacle.etcd.api.WatchResponse;
import dev.binnacle.etcd.grpc.SharedEvent;
import dev.binnacle.etcd.parts.LargeMessage;
import dev.binnacle.etcd.parts.StoredElements;
import dev.binnacle.etcd.rpc.EtcdErrors;
import dev.binnacle.etcd.service.ResponseMapper;
import dev.binnacle.store.watch.WatchResponse.Canceled;
import dev.binnacle.store.watch.WatchResponse.Created;
import dev.binnacle.store.watch.WatchResponse.Events;
import dev.binnacle.store.watch.WatchResponse.LargeEvents;
import dev.binnacle.store.watch.WatchResponse.Progress;
import dev.binnacle.store.watch.WatchResponse.Refused;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Maps watch responses of the store to messages. Splits large event responses into fragments if the client requested
 * that.
 */
public final class WatchResponseMapper {
    private static final Logger LOG = LoggerFactory.getLogger(WatchResponseMapper.class);
    private static final LargeMessage.Field EVENTS =
            new LargeMessage.Field(WatchResponse.EVENTS_FIELD_NUMBER, "events", true);
    private static final String OVERSIZED =
            "etcdserver: the list of the events of this revision is too large for the member's heap;"
                    + " watch from the next revision, or without prev_kv";
    private static final String FOREIGN =
            "etcdserver: this store will not reach the start revision of the watch, which is from before a restore was"
                    + " undone, or from another cluster; read the keys again";

    private final ResponseMapper responseMapper;
    private final int fragmentBytesMax;
    private final EventMessages eventMessages = new EventMessages();

    public WatchResponseMapper(ResponseMapper responseMapper, int fragmentBytesMax) {
        this.responseMapper = responseMapper;
        this.fragmentBytesMax = fragmentBytesMax;
    }

    /** @param receiver gets each message without its events, and those */
    void send(
            dev.binnacle.store.watch.WatchResponse response,
            boolean usesFragments,
            BiConsumer<WatchResponse, List<SharedEvent>> receiver) {
        WatchResponse.Builder message = headOf(response);
        switch (response) {
            case Created _ -> message.setCreated(true);
            case Refused refused ->
                message.setCreated(true).setCanceled(true).setCancelReason(EtcdErrors.cancelReason(refused.reason()));
            case Canceled canceled -> {
                message.setCanceled(true).setCompactRevision(canceled.compactRevision());
                if (canceled.isOversized()) {
                    LOG.warn(
                            "cancelled a watch: the positions of its events in revision {} take more than a quarter of the heap (raise -Xmx in BINNACLE_JAVA_OPTS)",
                            canceled.compactRevision() - 1);
                    message.setCancelReason(OVERSIZED);
                } else if (canceled.isForeign()) {
                    message.setCancelReason(FOREIGN);
                }
            }
            case Events _, LargeEvents _, Progress _ -> {}
        }
        List<SharedEvent> events = new ArrayList<>(1);
        if (response instanceof Events withEvents) {
            withEvents.events().forEach(event -> events.add(eventMessages.of(event)));
        }
        split(
                message.build(),
                events.size(),
                index -> events.get(index).sizeBytes(),
                usesFragments,
                (head, from, to) -> receiver.accept(head, events.subList(from, to)));
    }

    List<LargeMessage> largeMessages(LargeEvents response, StoredElements events, boolean usesFragments) {
        List<LargeMessage> messages = new ArrayList<>();
        split(
                headOf(response).build(),
                events.count(),
                events::fieldSizeBytes,
                usesFragments,
                (head, from, to) -> messages.add(LargeMessage.of(head, EVENTS, events.slice(from, to))));
        return messages;
    }

    private WatchResponse.Builder headOf(dev.binnacle.store.watch.WatchResponse response) {
        return WatchResponse.newBuilder()
                .setHeader(responseMapper.header(response.revision()))
                .setWatchId(response.watchId());
    }

    private interface FragmentReceiver {
        void accept(WatchResponse head, int from, int to);
    }

    /**
     * Each fragment has as many events as fit, but at least one. All have the header of the whole response, because
     * Go's client joins them under that of the first.
     */
    private void split(
            WatchResponse last,
            int count,
            IntToLongFunction sizeBytesOf,
            boolean usesFragments,
            FragmentReceiver receiver) {
        int start = 0;
        if (usesFragments
                && last.getSerializedSize()
                                + IntStream.range(0, count)
                                        .mapToLong(sizeBytesOf)
                                        .sum()
                        >= fragmentBytesMax) {
            WatchResponse fragment = last.toBuilder().setFragment(true).build();
            long sizeBytes = fragment.getSerializedSize();
            for (int index = 0; index < count; sizeBytes += sizeBytesOf.applyAsLong(index++)) {
                if (index > start && sizeBytes + sizeBytesOf.applyAsLong(index) >= fragmentBytesMax) {
                    receiver.accept(fragment, start, index);
                    start = index;
                    sizeBytes = fragment.getSerializedSize();
                }
            }
        }
        receiver.accept(last, start, count);
    }
}

package dev.binnacle.etcd.watch;

import dev.binnacle.etcd.api.WatchResponse;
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
import java.util.function.Consumer;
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

    private final ResponseMapper responseMapper;
    private final int fragmentBytesMax;
    private final EventMessages eventMessages = new EventMessages();

    public WatchResponseMapper(ResponseMapper responseMapper, int fragmentBytesMax) {
        this.responseMapper = responseMapper;
        this.fragmentBytesMax = fragmentBytesMax;
    }

    /** @param receiver gets the encoded fields of each message */
    void send(dev.binnacle.store.watch.WatchResponse response, boolean usesFragments, Consumer<List<byte[]>> receiver) {
        WatchResponse.Builder message = WatchResponse.newBuilder()
                .setHeader(responseMapper.header(response.revision()))
                .setWatchId(response.watchId());
        switch (response) {
            case Events events -> {
                sendEvents(message, events, usesFragments, receiver);
                return;
            }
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
                }
            }
            case LargeEvents _, Progress _ -> {}
        }
        receiver.accept(List.of(message.build().toByteArray()));
    }

    private void sendEvents(
            WatchResponse.Builder message, Events events, boolean usesFragments, Consumer<List<byte[]>> receiver) {
        List<byte[]> fields = new ArrayList<>(1 + events.events().size());
        fields.add(message.build().toByteArray());
        long sizeBytes = fields.getFirst().length;
        for (dev.binnacle.store.watch.WatchResponse.WatchedEvent event : events.events()) {
            fields.add(eventMessages.fieldOf(event));
            sizeBytes += fields.getLast().length;
        }
        if (!usesFragments || events.events().size() < 2 || sizeBytes < fragmentBytesMax) {
            receiver.accept(fields);
        } else {
            sendFragments(message.setFragment(true).build().toByteArray(), fields, receiver);
        }
    }

    /**
     * Each fragment has as many events as fit, but at least one. All have the header of the whole response, because
     * Go's client joins them under that of the first.
     */
    private void sendFragments(byte[] emptyFragment, List<byte[]> wholeResponse, Consumer<List<byte[]>> receiver) {
        List<byte[]> fields = new ArrayList<>(List.of(emptyFragment));
        long sizeBytes = emptyFragment.length;
        for (byte[] event : wholeResponse.subList(1, wholeResponse.size())) {
            if (fields.size() > 1 && sizeBytes + event.length >= fragmentBytesMax) {
                receiver.accept(fields);
                fields = new ArrayList<>(List.of(emptyFragment));
                sizeBytes = emptyFragment.length;
            }
            fields.add(event);
            sizeBytes += event.length;
        }
        fields.set(0, wholeResponse.getFirst());
        receiver.accept(fields);
    }

    /** One message, or fragments as in {@link #sendFragments}. */
    List<LargeMessage> largeMessages(LargeEvents response, StoredElements events, boolean usesFragments) {
        WatchResponse last = WatchResponse.newBuilder()
                .setHeader(responseMapper.header(response.revision()))
                .setWatchId(response.watchId())
                .build();
        WatchResponse fragment = last.toBuilder().setFragment(true).build();
        List<LargeMessage> messages = new ArrayList<>();
        int start = 0;
        long sizeBytes = fragment.getSerializedSize();
        for (int index = 0; usesFragments && index < events.count(); index++) {
            if (index > start && sizeBytes + events.fieldSizeBytes(index) >= fragmentBytesMax) {
                messages.add(LargeMessage.of(fragment, EVENTS, events.slice(start, index)));
                start = index;
                sizeBytes = fragment.getSerializedSize();
            }
            sizeBytes += events.fieldSizeBytes(index);
        }
        messages.add(LargeMessage.of(last, EVENTS, events.slice(start, events.count())));
        return messages;
    }
}

package dev.binnacle.etcd.watch;

import dev.binnacle.etcd.api.WatchResponse;
import dev.binnacle.etcd.memory.Reservation;
import dev.binnacle.etcd.parts.LargeMessage;
import dev.binnacle.etcd.parts.LargeResponses;
import dev.binnacle.etcd.parts.StoredElements;
import dev.binnacle.etcd.refusal.Refusal;
import dev.binnacle.etcd.rpc.EtcdErrors;
import dev.binnacle.etcd.rpc.StreamingCall;
import dev.binnacle.store.watch.WatchResponse.Canceled;
import dev.binnacle.store.watch.WatchResponse.LargeEvents;
import java.util.Iterator;

/** Sends the responses of the store on watch streams. Used on the event loop of the stream. */
public record WatchSender(WatchResponseMapper mapper, LargeResponses largeResponses) {

    void send(
            StreamingCall<WatchResponse> stream,
            dev.binnacle.store.watch.WatchResponse response,
            boolean usesFragments) {
        if (response instanceof Canceled canceled && canceled.isForeign()) {
            stream.connection().markForeignRevision();
        }
        if (response instanceof Canceled canceled && canceled.isForbidden()) {
            stream.close(Refusal.RIGHTS_CHANGED.status());
        } else {
            mapper.send(response, usesFragments, stream::sendEvents);
        }
    }

    /** @param onEnd runs when the response is sent, or its stream has ended */
    void sendLarge(
            StreamingCall<WatchResponse> stream,
            LargeEvents response,
            StoredElements events,
            boolean usesFragments,
            Reservation memory,
            Runnable onEnd) {
        sendNext(stream, mapper.largeMessages(response, events, usesFragments).iterator(), memory, onEnd);
    }

    private void sendNext(
            StreamingCall<WatchResponse> stream, Iterator<LargeMessage> messages, Reservation memory, Runnable onEnd) {
        if (stream.isClosed() || !messages.hasNext()) {
            onEnd.run();
            return;
        }
        largeResponses.send(stream, messages.next(), memory, isComplete -> {
            if (!isComplete) {
                stream.close(EtcdErrors.WATCH_CLIENT_DOES_NOT_READ); // no event may follow those that are missing
            }
            sendNext(stream, messages, memory, onEnd);
        });
    }
}

package dev.binnacle.etcd.grpc;

import com.google.protobuf.CodedOutputStream;
import dev.binnacle.etcd.api.Event;
import dev.binnacle.etcd.api.WatchResponse;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** An event that many watches send. Each of its forms is encoded when the first watch needs it. Thread-safe. */
public final class SharedEvent {
    private final Event message;
    private volatile byte @Nullable [] field;
    private volatile @Nullable String json;

    public SharedEvent(Event message) {
        this.message = message;
    }

    public Event message() {
        return message;
    }

    /** Of its field in a response. */
    public int sizeBytes() {
        return CodedOutputStream.computeMessageSize(WatchResponse.EVENTS_FIELD_NUMBER, message);
    }

    byte[] field() {
        byte[] bytes = field;
        if (bytes == null) {
            bytes = WatchResponse.newBuilder().addEvents(message).build().toByteArray();
            field = bytes;
        }
        return bytes;
    }

    public String json(Function<Event, String> printer) {
        String text = json;
        if (text == null) {
            text = printer.apply(message);
            json = text;
        }
        return text;
    }
}

package dev.binnacle.etcd.parts;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.MessageOrBuilder;
import com.google.protobuf.util.JsonFormat;
import dev.binnacle.etcd.api.Event;
import dev.binnacle.etcd.api.KeyValue;
import dev.binnacle.store.KeyValueSlice;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A large message as the JSON gateway sends it. The text is the same as that of a message that is printed at once. */
public final class JsonEncoding {
    /** As in etcd, uses the field names of the .proto files and omits fields with default values. */
    private static final JsonFormat.Printer PRINTER =
            JsonFormat.printer().preservingProtoFieldNames().omittingInsignificantWhitespace();

    /** The names and numbers of an event with two states. */
    private static final int TEXT_BYTES_MAX = 400;

    private final List<Section> sections = new ArrayList<>();

    private JsonEncoding() {}

    /** @param isStream whether the message is one line of a stream */
    static List<Section> sectionsOf(LargeMessage message, boolean isStream) {
        JsonEncoding encoding = new JsonEncoding();
        encoding.add(isStream ? "{\"result\":" : "");
        encoding.add(message);
        encoding.add(isStream ? "}\n" : "");
        return encoding.sections;
    }

    private void add(String text) {
        sections.add(new Section.Literal(text.getBytes(UTF_8)));
    }

    private void add(LargeMessage message) {
        if (message.nested().isEmpty() && message.elements() == null) {
            add(print(message.before()));
            return;
        }
        String before = fieldsOf(message.before());
        String after = fieldsOf(message.after());
        boolean isArray = message.field().isRepeated();
        add("{" + before + (before.isEmpty() ? "\"" : ",\"") + message.field().name() + (isArray ? "\":[" : "\":"));
        for (int i = 0; i < message.nested().size(); i++) {
            add(i == 0 ? "" : ",");
            add(message.nested().get(i));
        }
        if (message.elements() != null) {
            sections.add(new JsonElements(message.elements()));
        }
        add((isArray ? "]" : "") + (after.isEmpty() ? "" : ",") + after + "}");
    }

    /** Without the braces. */
    private static String fieldsOf(Message message) {
        String text = print(message);
        return text.substring(1, text.length() - 1);
    }

    public static String print(MessageOrBuilder message) {
        try {
            return PRINTER.print(message);
        } catch (InvalidProtocolBufferException e) {
            throw new AssertionError("only messages of type Any may have no JSON form", e);
        }
    }

    private static KeyValue messageOf(KeyValueSlice kv) {
        return KeyValue.newBuilder()
                .setKey(ByteString.copyFrom(kv.key()))
                .setCreateRevision(kv.createRevision())
                .setModRevision(kv.modRevision())
                .setVersion(kv.version())
                .setValue(ByteString.copyFrom(kv.value().duplicate()))
                .setLease(kv.lease())
                .build();
    }

    private static Event eventOf(KeyValueSlice state, @Nullable KeyValueSlice previous) {
        Event.Builder event = Event.newBuilder()
                .setType(state.version() == 0 ? Event.EventType.DELETE : Event.EventType.PUT)
                .setKv(messageOf(state));
        return (previous == null ? event : event.setPrevKv(messageOf(previous))).build();
    }

    private record JsonElements(StoredElements elements) implements Section {
        @Override
        public int count() {
            return elements.count();
        }

        @Override
        public long sizeBytesMax(int index) {
            return elements.fieldSizeBytes(index) * 4 / 3 + TEXT_BYTES_MAX;
        }

        @Override
        public void write(int from, int to, ByteBuf target) throws IOException {
            elements.forEach(from, to, (index, state, previous) -> {
                Message element = elements.areEvents() ? eventOf(state, previous) : messageOf(state);
                if (index > 0) {
                    target.writeByte(',');
                }
                target.writeBytes(print(element).getBytes(UTF_8));
            });
        }
    }
}

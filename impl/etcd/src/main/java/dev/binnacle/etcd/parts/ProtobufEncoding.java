package dev.binnacle.etcd.parts;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.WireFormat;
import dev.binnacle.etcd.api.Event;
import dev.binnacle.etcd.api.KeyValue;
import dev.binnacle.etcd.grpc.TransportCall;
import dev.binnacle.store.Invariant;
import dev.binnacle.store.KeyValueSlice;
import dev.binnacle.store.storage.RecordHead;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A large message as gRPC sends it. The bytes are the same as those of a message that is encoded at once. */
final class ProtobufEncoding {
    private ProtobufEncoding() {}

    static List<Section> sectionsOf(LargeMessage message) {
        List<Section> sections = new ArrayList<>();
        ByteBuffer prefix = ByteBuffer.allocate(TransportCall.PREFIX_BYTES);
        sections.add(new Section.Literal(prefix.put((byte) 0)
                .putInt(Math.toIntExact(message.sizeBytes()))
                .array()));
        add(message, sections);
        return sections;
    }

    static List<Section> sectionsWithoutPrefix(LargeMessage message) {
        List<Section> sections = new ArrayList<>();
        add(message, sections);
        return sections;
    }

    private static void add(LargeMessage message, List<Section> sections) {
        sections.add(new Section.Literal(message.before().toByteArray()));
        for (LargeMessage nested : message.nested()) {
            sections.add(new Section.Literal(tagAndLength(message.field().number(), nested.sizeBytes())));
            add(nested, sections);
        }
        if (message.elements() != null) {
            sections.add(new ProtobufElements(message.field().number(), message.elements()));
        }
        sections.add(new Section.Literal(message.after().toByteArray()));
    }

    private static byte[] tagAndLength(int number, long sizeBytes) {
        byte[] bytes = new byte[(int) (LargeMessage.fieldSizeBytes(sizeBytes) - sizeBytes)];
        CodedOutputStream target = CodedOutputStream.newInstance(bytes);
        try {
            target.writeTag(number, WireFormat.WIRETYPE_LENGTH_DELIMITED);
            target.writeUInt64NoTag(sizeBytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e); // not possible: the array has their size
        }
        return bytes;
    }

    private static void writeEventFields(
            KeyValueSlice state, @Nullable KeyValueSlice previous, CodedOutputStream target) throws IOException {
        writeUnlessZero(Event.TYPE_FIELD_NUMBER, state.version() == 0 ? Event.EventType.DELETE_VALUE : 0, target);
        writeKeyValue(Event.KV_FIELD_NUMBER, state, target);
        if (previous != null) {
            writeKeyValue(Event.PREV_KV_FIELD_NUMBER, previous, target);
        }
    }

    /** Protobuf's own message would copy the value into the heap. */
    private static void writeKeyValue(int number, KeyValueSlice kv, CodedOutputStream target) throws IOException {
        RecordHead head = new RecordHead(
                kv.key(),
                kv.createRevision(),
                kv.modRevision(),
                kv.version(),
                kv.value().capacity(),
                kv.lease());
        target.writeTag(number, WireFormat.WIRETYPE_LENGTH_DELIMITED);
        target.writeUInt32NoTag(head.messageSizeBytes());
        target.writeByteArray(KeyValue.KEY_FIELD_NUMBER, kv.key());
        writeUnlessZero(KeyValue.CREATE_REVISION_FIELD_NUMBER, kv.createRevision(), target);
        writeUnlessZero(KeyValue.MOD_REVISION_FIELD_NUMBER, kv.modRevision(), target);
        writeUnlessZero(KeyValue.VERSION_FIELD_NUMBER, kv.version(), target);
        if (head.valueSizeBytes() > 0) {
            target.writeByteBuffer(KeyValue.VALUE_FIELD_NUMBER, kv.value());
        }
        writeUnlessZero(KeyValue.LEASE_FIELD_NUMBER, kv.lease(), target);
    }

    private static void writeUnlessZero(int number, long value, CodedOutputStream target) throws IOException {
        if (value != 0) {
            target.writeInt64(number, value);
        }
    }

    private record ProtobufElements(int number, StoredElements elements) implements Section {
        @Override
        public int count() {
            return elements.count();
        }

        @Override
        public long sizeBytesMax(int index) {
            return elements.fieldSizeBytes(index);
        }

        @Override
        public void write(int from, int to, ByteBuf target) throws IOException {
            CodedOutputStream coded =
                    CodedOutputStream.newInstance(target.nioBuffer(target.writerIndex(), target.writableBytes()));
            elements.forEach(from, to, (index, state, previous) -> {
                long endBytes = coded.getTotalBytesWritten() + sizeBytesMax(index);
                if (elements.areEvents()) {
                    coded.writeTag(number, WireFormat.WIRETYPE_LENGTH_DELIMITED);
                    coded.writeUInt64NoTag(elements.messageSizeBytes(index));
                    writeEventFields(state, previous, coded);
                } else {
                    writeKeyValue(number, state, coded);
                }
                Invariant.check(coded.getTotalBytesWritten() == endBytes, "the index has the size of each record");
            });
            coded.flush();
            target.writerIndex(target.writerIndex() + coded.getTotalBytesWritten());
        }
    }
}

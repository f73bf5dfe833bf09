package dev.binnacle.etcd.parts;

import dev.binnacle.etcd.api.ResponseHeader;
import dev.binnacle.etcd.direct.PartWriter;
import dev.binnacle.etcd.memory.ClientConnection;
import dev.binnacle.etcd.memory.Reservation;
import dev.binnacle.etcd.memory.Share;
import dev.binnacle.etcd.rpc.EtcdErrors;
import dev.binnacle.etcd.rpc.PartChannel;
import dev.binnacle.etcd.rpc.StreamingCall;
import dev.binnacle.etcd.rpc.UnaryCall;
import dev.binnacle.etcd.service.ServiceEnvironment;
import dev.binnacle.store.Result;
import io.netty.buffer.ByteBuf;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;

/** Sends the large responses of one member. Thread-safe. */
public final class LargeResponses {
    private final PartSender.Resources resources;

    /** @param readers read and encode the parts, in the turns of a connection */
    public LargeResponses(
            Function<ClientConnection, Executor> readers, ServiceEnvironment environment, long partSizeBytes) {
        this.resources = new PartSender.Resources(
                readers, environment.memory().of(Share.PARTS), environment.timer(), partSizeBytes);
    }

    /**
     * Answers with a result that has stored keys, and whose memory the call has reserved.
     *
     * @param isIntact is asked once the records are protected: whether no compaction can have removed one before that
     * @return false if the result was not intact; the call is then still to be answered
     */
    public boolean trySend(UnaryCall<?> call, ResponseHeader header, Result result, BooleanSupplier isIntact) {
        LargeMessage message = LargeResults.messageOf(header, result);
        if (!isIntact.getAsBoolean()) {
            message.close();
            return false;
        }
        if (exceedsGrpc(message, call.isJson())) {
            message.close();
            call.fail(EtcdErrors.RESPONSE_ABOVE_GRPC_LIMIT);
            return true;
        }
        Object summary = result instanceof Result.Range ? message.after() : message.before();
        call.sendInParts(summary, message.sizeBytes(), channel -> {
            if (channel == null) {
                message.close();
            } else {
                start(sectionsOf(message, call.isJson(), false), channel, isComplete -> message.close());
            }
        });
        return true;
    }

    /**
     * Sends the next message of a stream, on its event loop. The caller closes the elements.
     *
     * @param onEnd gets whether the message is complete; if not, the stream has ended
     */
    public void send(StreamingCall<?> stream, LargeMessage message, Reservation memory, Consumer<Boolean> onEnd) {
        if (exceedsGrpc(message, stream.isJson())) {
            stream.close(EtcdErrors.RESPONSE_ABOVE_GRPC_LIMIT);
            onEnd.accept(false);
        } else {
            start(sectionsOf(message, stream.isJson(), true), stream.openPartChannel(memory), onEnd);
        }
    }

    /** etcd has the same limit. */
    private static boolean exceedsGrpc(LargeMessage message, boolean isJson) {
        return !isJson && message.sizeBytes() > Integer.MAX_VALUE;
    }

    private static List<Section> sectionsOf(LargeMessage message, boolean isJson, boolean isStream) {
        return isJson ? JsonEncoding.sectionsOf(message, isStream) : ProtobufEncoding.sectionsOf(message);
    }

    /** The size of a message in JSON is known only when it has been encoded, so some messages are encoded twice. */
    private void start(List<Section> sections, PartChannel channel, Consumer<Boolean> onEnd) {
        if (!channel.writer().needsSize()) {
            sendParts(sections, channel, onEnd);
            return;
        }
        SizeCounter counter = new SizeCounter(channel.writer());
        sendParts(
                sections,
                new PartChannel(counter, channel.eventLoop(), channel.description(), channel.memory()),
                isCounted -> {
                    if (isCounted) {
                        channel.writer().setSize(counter.sizeBytes);
                        sendParts(sections, channel, onEnd);
                    } else {
                        onEnd.accept(false);
                    }
                });
    }

    private static final class SizeCounter implements PartWriter {
        private final PartWriter call;
        private long sizeBytes;

        SizeCounter(PartWriter call) {
            this.call = call;
        }

        @Override
        public void write(ByteBuf part, boolean isLast, Consumer<Boolean> onWritten) {
            sizeBytes += part.readableBytes();
            part.release();
            onWritten.accept(true);
        }

        @Override
        public void reset() {
            call.reset();
        }
    }

    private void sendParts(List<Section> sections, PartChannel channel, Consumer<Boolean> onEnd) {
        new PartSender(resources, new MessageParts(sections, resources.partSizeBytes()), channel, onEnd).start();
    }
}

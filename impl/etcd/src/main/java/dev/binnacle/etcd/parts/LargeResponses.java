package dev.binnacle.etcd.parts;

import dev.binnacle.etcd.api.ResponseHeader;
import dev.binnacle.etcd.grpc.PartWriter;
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
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;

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
                start(message, call.isJson(), false, channel, isComplete -> message.close());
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
            start(message, stream.isJson(), true, stream.openPartChannel(memory), onEnd);
        }
    }

    /** etcd has the same limit. */
    private static boolean exceedsGrpc(LargeMessage message, boolean isJson) {
        return !isJson && message.sizeBytes() > Integer.MAX_VALUE;
    }

    /** The size of a message in JSON or gzip is known only when it has been encoded, so some are encoded twice. */
    private void start(
            LargeMessage message, boolean isJson, boolean isStream, PartChannel channel, Consumer<Boolean> onEnd) {
        PartWriter writer = channel.writer();
        writer.countMessage(message.sizeBytes());
        if (writer.isGzipped()) {
            sendGzipped(ProtobufEncoding.sectionsWithoutPrefix(message), channel, onEnd);
            return;
        }
        List<Section> sections =
                isJson ? JsonEncoding.sectionsOf(message, isStream) : ProtobufEncoding.sectionsOf(message);
        Runnable send = () -> sendParts(partsOf(sections, UnaryOperator.identity()), channel, onEnd);
        if (!writer.needsSize()) {
            send.run();
            return;
        }
        LongAdder sizeBytes = new LongAdder();
        Runnable sendWithSize = () -> {
            writer.setSize(sizeBytes.sum());
            send.run();
        };
        sendParts(
                partsOf(sections, UnaryOperator.identity()),
                channel.with(new Rehearsal(writer, part -> sizeBytes.add(part.readableBytes()))),
                ifComplete(sendWithSize, onEnd));
    }

    private void sendGzipped(List<Section> sections, PartChannel channel, Consumer<Boolean> onEnd) {
        GzippedMessage gzip = new GzippedMessage(channel.writer());
        sendParts(
                partsOf(sections, gzip::measure),
                channel.with(new Rehearsal(channel.writer(), gzip::addToChecksum)),
                ifComplete(
                        () -> sendParts(partsOf(sections, GzippedMessage::compress), channel.with(gzip), onEnd),
                        onEnd));
    }

    private static Consumer<Boolean> ifComplete(Runnable next, Consumer<Boolean> onEnd) {
        return isComplete -> {
            if (isComplete) {
                next.run();
            } else {
                onEnd.accept(false);
            }
        };
    }

    /** Shows each part to {@code reader}, and sends nothing. */
    private record Rehearsal(PartWriter call, Consumer<ByteBuf> reader) implements PartWriter {
        @Override
        public void write(ByteBuf part, boolean isLast, Consumer<Boolean> onWritten) {
            reader.accept(part);
            part.release();
            onWritten.accept(true);
        }

        @Override
        public void reset() {
            call.reset();
        }
    }

    private MessageParts partsOf(List<Section> sections, UnaryOperator<ByteBuf> lastStep) {
        return new MessageParts(sections, resources.partSizeBytes(), lastStep);
    }

    private void sendParts(MessageParts parts, PartChannel channel, Consumer<Boolean> onEnd) {
        new PartSender(resources, parts, channel, onEnd).start();
    }
}

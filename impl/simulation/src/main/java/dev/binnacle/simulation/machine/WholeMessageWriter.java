package dev.binnacle.simulation.machine;

import dev.binnacle.etcd.grpc.PartWriter;
import dev.binnacle.etcd.grpc.TransportCall;
import dev.binnacle.etcd.rpc.EtcdErrors;
import io.grpc.Status;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.util.function.Consumer;

/** Joins the parts of a message, because a simulated call has no connection. */
final class WholeMessageWriter<R> implements PartWriter {
    private final SimulatedCall<?, R> call;
    private final ByteArrayOutputStream parts = new ByteArrayOutputStream();

    WholeMessageWriter(SimulatedCall<?, R> call) {
        this.call = call;
    }

    @Override
    public void write(ByteBuf part, boolean isLast, Consumer<Boolean> onWritten) {
        parts.writeBytes(ByteBufUtil.getBytes(part));
        part.release();
        boolean isOpen = !call.isCancelled();
        if (isLast && isOpen) {
            InputStream message =
                    new ByteArrayInputStream(parts.toByteArray(), TransportCall.PREFIX_BYTES, parts.size());
            send(call.method().parseResponse(message));
        }
        onWritten.accept(isOpen);
    }

    private void send(R message) {
        call.sendMessage(message);
        if (call.method().getType().serverSendsOneMessage()) {
            call.close(Status.OK);
        }
    }

    @Override
    public void reset() {
        call.close(EtcdErrors.RESPONSE_MEMORY_FULL);
    }
}

package dev.binnacle.simulation.machine;

import dev.binnacle.etcd.grpc.PartWriter;
import dev.binnacle.etcd.grpc.TransportCall;
import dev.binnacle.etcd.rpc.EtcdErrors;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.util.function.Consumer;

/** Joins the parts of a message, because a simulated call has no connection. */
final class WholeMessageWriter<R> implements PartWriter {
    private final ServerCall<?, R> call;
    private final ByteArrayOutputStream parts = new ByteArrayOutputStream();

    WholeMessageWriter(ServerCall<?, R> call) {
        this.call = call;
    }

    private static boolean isUnary(ServerCall<?, ?> call) {
        return call.getMethodDescriptor().getType().serverSendsOneMessage();
    }

    @Override
    public void write(ByteBuf part, boolean isLast, Consumer<Boolean> onWritten) {
        parts.writeBytes(ByteBufUtil.getBytes(part));
        part.release();
        boolean isOpen = !call.isCancelled();
        if (isLast && isOpen) {
            InputStream message =
                    new ByteArrayInputStream(parts.toByteArray(), TransportCall.PREFIX_BYTES, parts.size());
            send(call.getMethodDescriptor().parseResponse(message));
        }
        onWritten.accept(isOpen);
    }

    private void send(R message) {
        if (isUnary(call)) {
            call.sendHeaders(new Metadata());
            call.sendMessage(message);
            call.close(Status.OK, new Metadata());
        } else {
            call.sendMessage(message);
        }
    }

    @Override
    public void reset() {
        call.close(EtcdErrors.RESPONSE_MEMORY_FULL, new Metadata());
    }
}

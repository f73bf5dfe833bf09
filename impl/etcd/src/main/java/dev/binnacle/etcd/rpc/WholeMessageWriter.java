package dev.binnacle.etcd.rpc;

import dev.binnacle.etcd.direct.DirectResponseWriter;
import dev.binnacle.etcd.direct.Http2CallReset;
import dev.binnacle.etcd.direct.PartWriter;
import dev.binnacle.etcd.http.SharedPortNegotiator;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.util.function.Consumer;

/** Joins the parts of a message, for a call without a connection, such as one of the simulation. */
final class WholeMessageWriter<R> implements PartWriter {
    private final ServerCall<?, R> call;
    private final ByteArrayOutputStream parts = new ByteArrayOutputStream();

    private WholeMessageWriter(ServerCall<?, R> call) {
        this.call = call;
    }

    /** The writers of any kind of call. Only while the call starts. */
    static PartWriter.Source sourceFor(ServerCall<?, ?> call, Metadata headers) {
        if (call instanceof PartWriter.Source own) {
            return own;
        }
        if (call.getAttributes().get(SharedPortNegotiator.CALL_RESET) instanceof Http2CallReset connection) {
            return connection.partWritersOfStartingCall(isUnary(call), GzipResponses.areAskedFor(headers));
        }
        return () -> new WholeMessageWriter<>(call);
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
                    new ByteArrayInputStream(parts.toByteArray(), DirectResponseWriter.PREFIX_BYTES, parts.size());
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

package dev.binnacle.backupcommands.etcd;

import com.google.protobuf.ByteString;
import dev.binnacle.etcd.api.Event;
import dev.binnacle.etcd.api.KeyValue;
import dev.binnacle.etcd.api.WatchCreateRequest;
import dev.binnacle.etcd.api.WatchGrpc;
import dev.binnacle.etcd.api.WatchRequest;
import dev.binnacle.etcd.api.WatchResponse;
import dev.binnacle.store.MvccKeyValue;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** A watch of all keys, whose responses one thread takes. etcd sends no more while they are not taken. */
final class EtcdWatch implements AutoCloseable {
    static final ByteString ALL_KEYS = ByteString.copyFrom(new byte[1]);

    private static final Metadata.Key<String> HAS_LEADER =
            Metadata.Key.of("hasleader", Metadata.ASCII_STRING_MARSHALLER);
    private static final byte[] NO_BYTES = {};

    private final BlockingClientCall<WatchRequest, WatchResponse> call;

    /** A member without a leader ends the watch. Large responses come in fragments. */
    EtcdWatch(Channel channel, long fromRevision) throws IOException {
        Metadata headers = new Metadata();
        headers.put(HAS_LEADER, "true");
        call = ClientCalls.blockingBidiStreamingCall(
                ClientInterceptors.intercept(channel, MetadataUtils.newAttachHeadersInterceptor(headers)),
                WatchGrpc.getWatchMethod(),
                CallOptions.DEFAULT);
        WatchRequest create = WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder()
                        .setKey(ALL_KEYS)
                        .setRangeEnd(ALL_KEYS)
                        .setStartRevision(fromRevision)
                        .setFragment(true))
                .build();
        try {
            call.write(create);
        } catch (StatusException e) {
            throw e.getStatus().asRuntimeException();
        } catch (InterruptedException e) {
            throw interrupted();
        }
    }

    private static IOException interrupted() {
        Thread.currentThread().interrupt();
        return new InterruptedIOException();
    }

    /** Returns null if none has come in time. */
    @Nullable
    WatchResponse next(long timeoutMs) throws IOException {
        try {
            WatchResponse response = call.read(timeoutMs, TimeUnit.MILLISECONDS);
            if (response == null) {
                throw Status.UNAVAILABLE.withDescription("the watch has ended").asRuntimeException();
            }
            return response;
        } catch (TimeoutException e) {
            return null;
        } catch (StatusException e) {
            throw e.getStatus().asRuntimeException();
        } catch (InterruptedException e) {
            throw interrupted();
        }
    }

    static MvccKeyValue recordOf(Event event) {
        KeyValue kv = event.getKv();
        return event.getType() == Event.EventType.DELETE
                ? new MvccKeyValue(kv.getKey().toByteArray(), 0, kv.getModRevision(), 0, NO_BYTES, 0)
                : new MvccKeyValue(
                        kv.getKey().toByteArray(),
                        kv.getCreateRevision(),
                        kv.getModRevision(),
                        kv.getVersion(),
                        kv.getValue().toByteArray(),
                        kv.getLease());
    }

    @Override
    public void close() {
        call.cancel("the watch is no longer needed", null);
    }
}

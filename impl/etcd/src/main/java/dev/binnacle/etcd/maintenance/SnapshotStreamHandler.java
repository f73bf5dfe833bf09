package dev.binnacle.etcd.maintenance;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.binnacle.etcd.api.SnapshotRequest;
import dev.binnacle.etcd.api.SnapshotResponse;
import dev.binnacle.etcd.memory.ClientMemory;
import dev.binnacle.etcd.rpc.EtcdErrors;
import dev.binnacle.etcd.rpc.MaintenanceApi.DatabaseCopy;
import dev.binnacle.etcd.rpc.MemberApi;
import dev.binnacle.etcd.rpc.StreamingCall;
import dev.binnacle.etcd.rpc.UnreadResponses;
import dev.binnacle.etcd.service.ReadExecutor;
import dev.binnacle.etcd.token.Credentials;
import dev.binnacle.statemachine.request.RequestFailure;
import dev.binnacle.store.mvcc.View;
import io.grpc.Status;
import java.io.IOException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Maintenance.Snapshot: a copy of the database in chunks, followed by its SHA-256 hash. Concatenated, the chunks are
 * the file that {@code etcdctl snapshot save} writes. As in etcd, the responses have no header.
 */
final class SnapshotStreamHandler {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotStreamHandler.class);
    private static final int CHUNK_BYTES = 32 << 10;

    /**
     * Chunks that are read at once, so that a copy does not need two changes of thread for each. The next ones are read
     * while these are sent, so a slow client holds twice as many.
     */
    private static final int CHUNKS_PER_READ = 8;

    /** The buffers of one copy with values of the largest usual size. */
    private static final int COPY_BYTES = 12 << 20;

    private final ClientMemory memory;
    private final MemberApi member;
    private final ReadExecutor readExecutor;
    private final MaintenanceMetrics metrics;

    SnapshotStreamHandler(
            MemberApi member, ReadExecutor readExecutor, MaintenanceMetrics metrics, ClientMemory memory) {
        this.memory = memory;
        this.member = member;
        this.readExecutor = readExecutor;
        this.metrics = metrics;
    }

    StreamingCall.RequestListener<SnapshotRequest> open(StreamingCall<SnapshotResponse> stream) {
        return new SnapshotStreamCall(stream);
    }

    /**
     * One call. Owned by the event loop of its connection. When the stream ends, the thread that currently uses the
     * copy closes it.
     */
    private final class SnapshotStreamCall implements StreamingCall.RequestListener<SnapshotRequest> {
        private final StreamingCall<SnapshotResponse> stream;
        private final UnreadResponses buffers;
        private @Nullable SnapshotCursor paused;
        private List<SnapshotResponse> unsent = List.of();

        SnapshotStreamCall(StreamingCall<SnapshotResponse> stream) {
            this.stream = stream;
            this.buffers = stream.countResponsesIn(memory);
            stream.onClose(this::closePaused);
        }

        private void closePaused() {
            if (paused != null) {
                paused.close();
                paused = null;
            }
        }

        @Override
        public void onMessage(SnapshotRequest message) {
            stream.requestNext(); // delivers the half-close
        }

        @Override
        public void onHalfClose() {
            stream.authenticate(caller -> {
                if (buffers.tryReserve(COPY_BYTES)) {
                    copy(caller);
                } else {
                    buffers.await(COPY_BYTES, isReserved -> stream.onEventLoop(() -> onMemory(caller, isReserved)));
                }
            });
        }

        private void onMemory(Credentials caller, boolean isReserved) {
            if (isReserved && !stream.isClosed()) {
                copy(caller);
            } else {
                buffers.release();
                stream.close(EtcdErrors.STOPPED);
            }
        }

        private void copy(Credentials caller) {
            member.maintenance().copyDatabase((copy, failure) -> start(caller, copy, failure));
        }

        private void start(Credentials caller, @Nullable DatabaseCopy copy, @Nullable RequestFailure failure) {
            if (copy != null) {
                stream.onEventLoop(() -> {
                    View view = member.view(); // the copy can be newer than the state in which the call was admitted
                    caller.check(view, view.authState()::checkRoot)
                            .map(EtcdErrors::of)
                            .ifPresent(stream::close);
                    continueOrPause(new SnapshotCursor(copy, buffers));
                });
            } else if (failure != null) {
                buffers.release();
                stream.closeAsync(EtcdErrors.of(failure));
            }
        }

        private void continueOrPause(SnapshotCursor cursor) {
            if (stream.isClosed()) {
                cursor.close();
            } else if (stream.isReady()) {
                sendAndRead(cursor);
            } else {
                buffers.reservation().setWaitingForClient(true);
                paused = cursor;
            }
        }

        private void sendAndRead(SnapshotCursor cursor) {
            buffers.reservation().setWaitingForClient(false);
            List<SnapshotResponse> chunks = unsent;
            unsent = List.of();
            if (cursor.isDone) {
                cursor.close();
                chunks.forEach(stream::send);
                metrics.recordSnapshot(cursor.startNs);
                stream.close(Status.OK);
            } else {
                read(cursor);
                chunks.forEach(stream::send);
            }
        }

        private void read(SnapshotCursor cursor) {
            try {
                stream.runOn(readExecutor.of(stream.connection()), () -> {
                    try {
                        List<SnapshotResponse> chunks = new ArrayList<>();
                        while (chunks.size() < CHUNKS_PER_READ && !cursor.isDone) {
                            chunks.add(cursor.next());
                        }
                        stream.onEventLoop(() -> stream.inTurn(() -> onChunks(cursor, chunks)));
                    } catch (IOException e) {
                        LOG.warn("cannot read the copy of the database: {}", e.toString());
                        cursor.close();
                        stream.closeAsync(EtcdErrors.of(RequestFailure.COPY_FAILED));
                    } catch (RuntimeException e) {
                        cursor.close();
                        throw e;
                    }
                });
            } catch (RejectedExecutionException e) {
                cursor.close();
                stream.close(EtcdErrors.TOO_MANY_REQUESTS);
            }
        }

        private void onChunks(SnapshotCursor cursor, List<SnapshotResponse> chunks) {
            unsent = chunks;
            continueOrPause(cursor);
        }

        @Override
        public void onReady() {
            SnapshotCursor cursor = paused;
            if (cursor != null && stream.isReady()) {
                paused = null;
                sendAndRead(cursor);
            }
        }
    }

    /**
     * The progress of one copy. Used alternately by the event loop of the connection and a thread of the {@link
     * ReadExecutor}.
     */
    private static final class SnapshotCursor {
        private final DatabaseCopy copy;
        private final UnreadResponses buffers;
        private final MessageDigest hash = sha256();
        private final long startNs = System.nanoTime();
        private long remainingBytes;
        private boolean isDone;

        SnapshotCursor(DatabaseCopy copy, UnreadResponses buffers) {
            this.buffers = buffers;
            this.copy = copy;
            this.remainingBytes = copy.sizeBytes();
        }

        private static MessageDigest sha256() {
            try {
                return MessageDigest.getInstance("SHA-256");
            } catch (NoSuchAlgorithmException e) {
                throw new AssertionError("every Java platform has SHA-256", e);
            }
        }

        SnapshotResponse next() throws IOException {
            byte[] chunk;
            if (remainingBytes == 0) {
                chunk = hash.digest();
                isDone = true;
            } else {
                chunk = new byte[(int) Math.min(CHUNK_BYTES, remainingBytes)];
                int sizeBytes = copy.bytes().readNBytes(chunk, 0, chunk.length);
                remainingBytes -= sizeBytes;
                if (sizeBytes < chunk.length) {
                    throw new IOException("the file ends " + remainingBytes + " bytes early");
                }
                hash.update(chunk);
            }
            ByteString blob = UnsafeByteOperations.unsafeWrap(chunk); // the array is not modified any more
            return SnapshotResponse.newBuilder()
                    .setRemainingBytes(remainingBytes)
                    .setBlob(blob)
                    .setVersion(copy.version())
                    .build();
        }

        void close() {
            buffers.release();
            try {
                copy.bytes().close();
            } catch (IOException e) {
                LOG.warn("cannot close the copy of the database: {}", e.toString());
            }
        }
    }
}

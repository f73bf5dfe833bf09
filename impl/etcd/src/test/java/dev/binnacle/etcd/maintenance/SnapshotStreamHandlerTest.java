package dev.binnacle.etcd.maintenance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.google.protobuf.ByteString;
import dev.binnacle.etcd.api.MaintenanceGrpc;
import dev.binnacle.etcd.api.SnapshotRequest;
import dev.binnacle.etcd.api.SnapshotResponse;
import dev.binnacle.etcd.fixture.SteppedCall;
import dev.binnacle.etcd.fixture.SteppedPool;
import dev.binnacle.etcd.fixture.SteppedServer;
import dev.binnacle.etcd.fixture.TestServer;
import dev.binnacle.etcd.memory.Share;
import dev.binnacle.etcd.rpc.MaintenanceApi.DatabaseCopy;
import dev.binnacle.statemachine.request.RequestFailure;
import dev.binnacle.store.BackendClosedException;
import dev.binnacle.store.mvcc.StoreConfig;
import java.io.ByteArrayInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SnapshotStreamHandlerTest {
    private static final int CHUNK_BYTES = 32 << 10;

    private final SteppedServer server =
            new SteppedServer(TestServer.limitsWith(Share.RESPONSES, 15 << 20), StoreConfig.DEFAULT);
    private int closedCount;
    private int readBytes;
    private boolean isDatabaseClosed;

    private SteppedCall<SnapshotRequest, SnapshotResponse> snapshot(byte[] file, long sizeBytes, int receivableCount) {
        server.member.databaseCopy = () -> new DatabaseCopy(
                new ByteArrayInputStream(file) {
                    @Override
                    public synchronized int read(byte[] buffer, int offset, int length) {
                        if (isDatabaseClosed) {
                            throw new BackendClosedException();
                        }
                        readBytes += length;
                        return super.read(buffer, offset, length);
                    }

                    @Override
                    public void close() {
                        closedCount++;
                    }
                },
                sizeBytes,
                "3.7.0");
        return server.call(MaintenanceGrpc.getSnapshotMethod(), SnapshotRequest.getDefaultInstance(), receivableCount);
    }

    private SteppedCall<SnapshotRequest, SnapshotResponse> snapshotOf(int chunkCount, int receivableCount) {
        return snapshot(new byte[chunkCount * CHUNK_BYTES], (long) chunkCount * CHUNK_BYTES, receivableCount);
    }

    private void assertNothingIsHeld(SteppedCall<SnapshotRequest, SnapshotResponse> call) {
        assertThat(closedCount).as("how often the copy was closed").isOne();
        assertThat(call.reservedBytes()).isZero();
    }

    @Test
    void the_copy_is_sent_in_chunks_with_its_hash_and_then_closed() throws NoSuchAlgorithmException {
        byte[] file = new byte[CHUNK_BYTES + 5];
        new Random(1).nextBytes(file);

        var call = snapshot(file, file.length, Integer.MAX_VALUE);

        assertThat(call.responses())
                .extracting(SnapshotResponse::getBlob, SnapshotResponse::getRemainingBytes)
                .containsExactly(
                        tuple(ByteString.copyFrom(file, 0, CHUNK_BYTES), 5L),
                        tuple(ByteString.copyFrom(file, CHUNK_BYTES, 5), 0L),
                        tuple(
                                ByteString.copyFrom(
                                        MessageDigest.getInstance("SHA-256").digest(file)),
                                0L));
        assertThat(call.outcome()).isEqualTo("OK");
        assertNothingIsHeld(call);
    }

    @Test
    void each_time_that_the_client_is_ready_eight_chunks_are_sent_and_the_next_eight_are_read() {
        var call = snapshotOf(33, 0);
        assertThat(call.responses()).isEmpty();

        call.receive(1);
        assertThat(call.responses()).hasSize(8);
        assertThat(readBytes).isEqualTo(16 * CHUNK_BYTES);
        assertThat(closedCount).isZero();
        call.receiveAll();

        assertThat(call.responses()).hasSize(34);
        assertNothingIsHeld(call);
    }

    @Test
    void a_cancellation_closes_a_copy_that_waits_for_the_client() {
        var call = snapshotOf(17, 1);

        call.cancel();

        assertNothingIsHeld(call);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_cancellation_closes_a_copy_after_it_was_made_or_read(boolean isBeingMade) {
        SteppedPool pool = isBeingMade ? server.requests : server.reads;
        pool.isPaused = true;
        var call = snapshotOf(17, Integer.MAX_VALUE);

        call.cancel();
        assertThat(closedCount).isZero();
        server.resume(pool);

        assertNothingIsHeld(call);
    }

    @Test
    void a_copy_that_ends_early_fails_the_stream() {
        var call = snapshot(new byte[5], 6, Integer.MAX_VALUE);

        assertThat(call.outcome()).startsWith("INTERNAL: etcdserver: cannot copy the database");
        assertNothingIsHeld(call);
    }

    @Test
    void a_read_that_throws_ends_the_stream_and_closes_the_copy() {
        isDatabaseClosed = true;

        var call = snapshotOf(1, Integer.MAX_VALUE);

        assertThat(call.outcome()).isEqualTo("UNAVAILABLE: etcdserver: server stopped");
        assertNothingIsHeld(call);
    }

    @Test
    void a_full_pool_fails_the_stream() {
        server.reads.isFull = true;

        var call = snapshotOf(1, Integer.MAX_VALUE);

        assertThat(call.outcome()).isEqualTo(SteppedServer.TOO_MANY_REQUESTS);
        assertNothingIsHeld(call);
    }

    @Test
    void a_copy_that_cannot_be_made_holds_no_memory() {
        server.member.injectedFailure = RequestFailure.TIMEOUT;

        var call = snapshotOf(1, Integer.MAX_VALUE);

        assertThat(call.outcome()).isEqualTo(SteppedServer.TIMED_OUT);
        assertThat(call.reservedBytes()).isZero();
    }

    @Test
    void a_client_that_goes_on_reading_keeps_its_memory_while_others_wait() {
        var slow = snapshotOf(33, 1);
        server.advanceMs(29_000);
        slow.receive(1);
        server.advanceMs(29_000);

        var waiting = snapshotOf(1, Integer.MAX_VALUE);
        assertThat(waiting.responses()).isEmpty();
        assertThat(slow.outcome()).isEqualTo("open");

        slow.receiveAll();
        assertThat(waiting.outcome()).isEqualTo("OK");
    }
}

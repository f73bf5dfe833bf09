package dev.binnacle.etcd.service;

import com.google.protobuf.CodedOutputStream;
import dev.binnacle.etcd.memory.ClientConnection;
import dev.binnacle.etcd.memory.ClientMemory;
import dev.binnacle.etcd.memory.Reservation;
import dev.binnacle.etcd.rpc.UnaryCall;
import dev.binnacle.statemachine.request.RequestFailure;
import dev.binnacle.statemachine.request.ResponseCallback;
import dev.binnacle.store.StoreResponse;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.command.CommandCodec;
import dev.binnacle.store.request.CommandReplicator;
import java.util.concurrent.atomic.LongAdder;

/**
 * Encodes and replicates commands. It checks their size, which no later step does, and counts them. A command keeps its
 * memory until it is applied, even if its client leaves.
 */
public final class CommandRunner {
    /** What etcd's proposal contains beside the request: a header with an ID, and tags. */
    private static final int ENVELOPE_BYTES = 15;

    private final CommandReplicator replicator;
    private final int requestBytesMax;
    private final RequestMetrics metrics;
    private final ClientMemory memory;

    /** Commands other than writes to keys count apart, so that a client that fills the share can still get a lease. */
    private final ClientConnection otherCommands = new ClientConnection();

    private final LongAdder pending = new LongAdder();
    private final LongAdder failed = new LongAdder();

    public CommandRunner(
            CommandReplicator replicator, int requestBytesMax, RequestMetrics metrics, ClientMemory memory) {
        this.memory = memory;
        this.replicator = replicator;
        this.requestBytesMax = requestBytesMax;
        this.metrics = metrics;
    }

    /**
     * @param requestBytes serialized size of the request. etcd limits the size of the proposal that contains it. The
     *     encoded command has the same limit, because a request with many small operations can be smaller than its
     *     command.
     */
    public void run(Command command, int requestBytes, ResponseCallback<StoreResponse> callback) {
        run(replicator, command, requestBytes, callback);
    }

    /** As above, for a command that takes another way into the log. */
    public void run(
            CommandReplicator way, Command command, int requestBytes, ResponseCallback<StoreResponse> callback) {
        run(way, otherCommands, command, requestBytes, 0, callback);
    }

    /** @param costBytes of its puts, which is more than they add to the index */
    public void write(
            UnaryCall<?> call,
            Command operation,
            long costBytes,
            int requestBytes,
            ResponseCallback<StoreResponse> callback) {
        run(replicator, call.connection(), call.withPrincipal(operation), requestBytes, costBytes, callback);
    }

    private void run(
            CommandReplicator way,
            ClientConnection owner,
            Command command,
            int requestBytes,
            long costBytes,
            ResponseCallback<StoreResponse> callback) {
        int proposalBytes = ENVELOPE_BYTES + CodedOutputStream.computeUInt32SizeNoTag(requestBytes) + requestBytes;
        byte[] encoded = CommandCodec.encode(command);
        if (Math.max(proposalBytes, encoded.length) > requestBytesMax) {
            failed.increment();
            callback.fail(RequestFailure.REQUEST_TOO_LARGE);
            return;
        }
        Reservation reserved = memory.newReservation(owner);
        if (!reserved.tryAdd(Math.max(costBytes, encoded.length))) {
            callback.fail(RequestFailure.TOO_MANY_REQUESTS);
            return;
        }
        pending.increment();
        // The callback must not keep the command: it has a further copy of the values.
        Class<? extends Command> type = command.unwrapped().getClass();
        long startNs = System.nanoTime();
        way.replicate(encoded, (storeResponse, failure) -> {
            reserved.release();
            pending.decrement();
            metrics.recordCommand(type, failure == null, startNs);
            if (failure != null) {
                failed.increment();
            }
            callback.accept(storeResponse, failure);
        });
    }

    public long pendingCount() {
        return pending.sum();
    }

    public long failedCount() {
        return failed.sum();
    }
}

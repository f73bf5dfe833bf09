package dev.binnacle.etcd.service;

import com.google.protobuf.CodedOutputStream;
import dev.binnacle.etcd.memory.ClientConnection;
import dev.binnacle.etcd.memory.ClientMemory;
import dev.binnacle.etcd.memory.Reservation;
import dev.binnacle.etcd.memory.Share;
import dev.binnacle.etcd.rpc.ServedCall;
import dev.binnacle.etcd.rpc.UnaryCall;
import dev.binnacle.statemachine.request.RequestFailure;
import dev.binnacle.statemachine.request.ResponseCallback;
import dev.binnacle.store.StoreResponse;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.command.CommandCodec;
import dev.binnacle.store.request.CommandReplicator;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and replicates commands. It checks their size, which no later step does, and counts them. A command keeps its
 * memory until it is applied, even if its client leaves. It waits while that share or the log is full.
 */
public final class CommandRunner {
    /** What etcd's proposal contains beside the request: a header with an ID, and tags. */
    private static final int ENVELOPE_BYTES = 15;

    /** What a command that waits takes beside its bytes, with the call that its callback keeps. */
    private static final int WAITING_BYTES = 2_560;

    private final CommandReplicator replicator;
    private final int requestBytesMax;
    private final RequestMetrics metrics;
    private final ServiceEnvironment environment;
    private final ClientMemory memory;
    private final RefusedCommands refused;

    /** Commands other than writes to keys count apart, so that a client that fills the share can still get a lease. */
    private final ClientConnection otherCommands = new ClientConnection();

    private final LongAdder pending = new LongAdder();
    private final LongAdder failed = new LongAdder();

    public CommandRunner(
            CommandReplicator replicator, int requestBytesMax, RequestMetrics metrics, ServiceEnvironment environment) {
        this.environment = environment;
        this.memory = environment.memory().of(Share.WRITES);
        this.refused = new RefusedCommands(environment.timer());
        this.replicator = replicator;
        this.requestBytesMax = requestBytesMax;
        this.metrics = metrics;
    }

    /**
     * @param requestBytes serialized size of the request. etcd limits the size of the proposal that contains it. The
     *     encoded command has the same limit, because a request with many small operations can be smaller than its
     *     command.
     */
    public void run(ServedCall<?> call, Command command, int requestBytes, ResponseCallback<StoreResponse> callback) {
        run(replicator, call, command, requestBytes, callback);
    }

    /** As above, for a command that is wanted although no call waits for it. */
    public void run(Command command, int requestBytes, ResponseCallback<StoreResponse> callback) {
        run(encode(replicator, command, requestBytes, () -> false, callback));
    }

    /** As above, for a command that takes another way into the log. */
    public void run(
            CommandReplicator way,
            ServedCall<?> call,
            Command command,
            int requestBytes,
            ResponseCallback<StoreResponse> callback) {
        run(encode(way, command, requestBytes, call::isClosed, callback));
    }

    private void run(@Nullable Proposal proposal) {
        if (proposal == null) {
            return;
        }
        Reservation reserved = memory.newReservation(otherCommands);
        if (reserved.tryAdd(proposal.encoded.length)) {
            proposal.start(reserved);
        } else {
            await(proposal, reserved);
        }
    }

    /** The command may outlast its call, so it is counted by itself. */
    private void await(Proposal proposal, Reservation reserved) {
        Reservation waiting = environment.memory().of(Share.WAITING).newReservation(otherCommands);
        if (!waiting.tryAdd(WAITING_BYTES + proposal.encoded.length)) {
            proposal.callback.fail(RequestFailure.TOO_MANY_REQUESTS);
            return;
        }
        reserved.await(proposal.encoded.length, isReserved -> {
            waiting.release();
            // On the timer, because a proposal that fails at once would start the next one within itself.
            if (!isReserved || !tryRunSoon(() -> proposal.startAfterWait(reserved))) {
                proposal.callback.fail(RequestFailure.STOPPED);
            }
        });
    }

    private boolean tryRunSoon(Runnable task) {
        try {
            var _ = environment.timer().schedule(task, 0, TimeUnit.NANOSECONDS);
            return true;
        } catch (RejectedExecutionException e) {
            return false;
        }
    }

    /**
     * Without room, it drops the command, and the handler of the call runs again later.
     *
     * @param costBytes of its puts, which is more than they add to the index
     * @param responseBytes what its response will probably take
     */
    public void write(
            UnaryCall<?> call,
            Command operation,
            long costBytes,
            int requestBytes,
            long responseBytes,
            ResponseCallback<StoreResponse> callback) {
        Proposal proposal = encode(replicator, call.withPrincipal(operation), requestBytes, call::isClosed, callback);
        if (proposal != null) {
            long sizeBytes = Math.max(costBytes, proposal.encoded.length);
            Reservation reserved = call.reserveForWrite(memory, sizeBytes, responseBytes);
            if (reserved != null) {
                proposal.start(reserved);
            }
        }
    }

    /** Returns null if it has failed the command. */
    private @Nullable Proposal encode(
            CommandReplicator way,
            Command command,
            int requestBytes,
            BooleanSupplier isAbandoned,
            ResponseCallback<StoreResponse> callback) {
        int proposalBytes = ENVELOPE_BYTES + CodedOutputStream.computeUInt32SizeNoTag(requestBytes) + requestBytes;
        byte[] encoded = CommandCodec.encode(command);
        if (Math.max(proposalBytes, encoded.length) > requestBytesMax) {
            failed.increment();
            callback.fail(RequestFailure.REQUEST_TOO_LARGE);
            return null;
        }
        return new Proposal(way, command.unwrapped().getClass(), encoded, isAbandoned, callback);
    }

    /** It must not keep the command, which has a further copy of the values. */
    private final class Proposal {
        private final CommandReplicator way;
        private final Class<? extends Command> type;
        private final byte[] encoded;
        private final BooleanSupplier isAbandoned;
        private final ResponseCallback<StoreResponse> callback;
        private long startNs;
        private long giveUpNs;

        Proposal(
                CommandReplicator way,
                Class<? extends Command> type,
                byte[] encoded,
                BooleanSupplier isAbandoned,
                ResponseCallback<StoreResponse> callback) {
            this.way = way;
            this.type = type;
            this.encoded = encoded;
            this.isAbandoned = isAbandoned;
            this.callback = callback;
        }

        void start(Reservation reserved) {
            pending.increment();
            startNs = System.nanoTime();
            giveUpNs = environment.clockNs().getAsLong() + RefusedCommands.WAIT_MAX.toNanos();
            attempt(reserved);
        }

        void startAfterWait(Reservation reserved) {
            if (isAbandoned.getAsBoolean()) {
                reserved.release();
                callback.fail(RequestFailure.TOO_MANY_REQUESTS);
            } else {
                start(reserved);
            }
        }

        private void attempt(Reservation reserved) {
            way.replicate(encoded, (response, failure) -> {
                if (failure == RequestFailure.TOO_MANY_REQUESTS && isWanted()) {
                    refused.add(() -> repeat(reserved));
                } else {
                    end(reserved, response, failure);
                }
            });
        }

        private void repeat(Reservation reserved) {
            if (isWanted()) {
                attempt(reserved);
            } else {
                end(reserved, null, RequestFailure.TOO_MANY_REQUESTS);
            }
        }

        private boolean isWanted() {
            return !isAbandoned.getAsBoolean() && environment.clockNs().getAsLong() - giveUpNs < 0;
        }

        private void end(Reservation reserved, @Nullable StoreResponse response, @Nullable RequestFailure failure) {
            reserved.release();
            refused.onCompleted();
            pending.decrement();
            metrics.recordCommand(type, failure == null, startNs);
            if (failure != null) {
                failed.increment();
            }
            callback.accept(response, failure);
        }
    }

    public long pendingCount() {
        return pending.sum();
    }

    public long failedCount() {
        return failed.sum();
    }
}

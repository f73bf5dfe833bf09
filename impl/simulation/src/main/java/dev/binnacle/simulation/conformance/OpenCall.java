package dev.binnacle.simulation.conformance;

import dev.binnacle.simulation.machine.Caller;
import dev.binnacle.simulation.machine.ClientCall;
import dev.binnacle.simulation.machine.Machine;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A call, with the responses that have arrived and were not yet taken. */
final class OpenCall<Q, R> implements ClientCall.Listener<R> {
    private final Machine machine;
    private final Deque<R> responses = new ArrayDeque<>();
    private final ClientCall<Q> call;
    private @Nullable Status status;

    /** Begins a call. A test puts itself in between, to repeat the calls on a real server. */
    interface Opener {
        <Q, R> ClientCall<Q> open(
                Machine machine, MethodDescriptor<Q, R> method, Caller caller, ClientCall.Listener<R> listener);

        default boolean repeatsOnEtcd() {
            return false;
        }
    }

    OpenCall(Opener opener, Machine machine, MethodDescriptor<Q, R> method, Caller caller) {
        this.machine = machine;
        this.call = opener.open(machine, method, caller, this);
    }

    @Override
    public void onMessage(R response) {
        responses.add(response);
    }

    @Override
    public void onClose(Status end) {
        status = end;
    }

    Machine machine() {
        return machine;
    }

    ClientCall<Q> requests() {
        return call;
    }

    Deque<R> responses() {
        return responses;
    }

    /** Empty while the call goes on. */
    Optional<Status> status() {
        return Optional.ofNullable(status);
    }
}

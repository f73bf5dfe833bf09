package dev.binnacle.simulation.client;

import com.google.protobuf.ByteString;
import dev.binnacle.simulation.machine.Caller;
import dev.binnacle.simulation.machine.ClientCall;
import dev.binnacle.simulation.machine.Machine;
import dev.binnacle.spec.invariant.InvariantViolation;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Sends calls to members. No call may end with an internal error, and none may report corruption. */
final class Calls {
    private Calls() {}

    /** The response is null unless the status is OK. */
    interface UnaryListener<R> {
        void accept(@Nullable R response, Status status);
    }

    static ByteString bytes(String text) {
        return ByteString.copyFromUtf8(text);
    }

    static boolean says(Status status, String text) {
        return String.valueOf(status.getDescription()).contains(text);
    }

    /** Whether a write with this error is certain to have no effect. */
    static boolean isRefusal(Status status) {
        return switch (status.getCode()) {
            case UNAVAILABLE, DEADLINE_EXCEEDED, CANCELLED -> false;
            default -> true;
        };
    }

    static <Q, R> ClientCall<Q> stream(
            Machine machine,
            MethodDescriptor<Q, R> method,
            Caller caller,
            Consumer<R> onMessage,
            Consumer<Status> onClose) {
        return machine.call(method, caller, new ClientCall.Listener<>() {
            @Override
            public void onMessage(R response) {
                onMessage.accept(response);
            }

            @Override
            public void onClose(Status status) {
                boolean isInternal =
                        status.getCode() == Status.Code.INTERNAL && !says(status, "cannot copy the database");
                if (isInternal || status.getCode() == Status.Code.DATA_LOSS) {
                    throw new InvariantViolation(
                            "NoInternalError",
                            method.getFullMethodName() + " on m" + machine.number() + " ends with "
                                    + status.getDescription());
                }
                onClose.accept(status);
            }
        });
    }

    /** Sends one request, and passes on the last response. A member that accepts no calls is unavailable. */
    static <Q, R> Optional<ClientCall<Q>> unary(
            Machine machine, MethodDescriptor<Q, R> method, Caller caller, Q request, UnaryListener<R> listener) {
        if (!machine.acceptsCalls()) {
            listener.accept(null, Status.UNAVAILABLE.withDescription("the connection was refused"));
            return Optional.empty();
        }
        List<R> responses = new ArrayList<>();
        ClientCall<Q> call = stream(
                machine,
                method,
                caller,
                responses::add,
                status -> listener.accept(status.isOk() && !responses.isEmpty() ? responses.getLast() : null, status));
        call.send(request);
        call.halfClose();
        return Optional.of(call);
    }

    static <Q, R> void asRoot(Machine machine, MethodDescriptor<Q, R> method, Q request, UnaryListener<R> listener) {
        unary(machine, method, Caller.ROOT, request, listener);
    }

    /** For calls whose outcome no check needs. */
    static <Q, R> void asRoot(Machine machine, MethodDescriptor<Q, R> method, Q request) {
        asRoot(machine, method, request, (response, status) -> {});
    }
}

package dev.binnacle.simulation.machine;

import io.grpc.Status;

/** A gRPC call as its client sees it. */
public interface ClientCall<Q> {
    void send(Q request);

    void halfClose();

    /** The listener gets no further call. */
    void cancel();

    /** A client that does not read makes the member hold its responses back. */
    void setReading(boolean isReading);

    /** Called by events of their own, never within a member. */
    interface Listener<R> {
        void onMessage(R response);

        void onClose(Status status);
    }
}

package dev.binnacle.etcd.rpc;

import dev.binnacle.store.BackendClosedException;
import io.grpc.ServerCall;
import io.grpc.Status;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decides what the client hears when the handler of its call throws. */
final class UnexpectedFailures {
    private static final Logger LOG = LoggerFactory.getLogger(UnexpectedFailures.class);

    private UnexpectedFailures() {}

    /**
     * A closed database means that the member stops, for a reason that it has logged, and the client should try another
     * member. Anything else is a bug, whose details only the log gets.
     */
    static Status report(ServerCall<?, ?> call, Throwable exception) {
        if (exception instanceof BackendClosedException) {
            return EtcdErrors.STOPPED;
        }
        LOG.error("{} failed", call.getMethodDescriptor().getFullMethodName(), exception);
        return EtcdErrors.INTERNAL_ERROR;
    }
}

package dev.binnacle.replication;

import dev.binnacle.replication.config.StartException;
import dev.binnacle.statemachine.StateMachine;
import dev.binnacle.statemachine.metrics.MetricFactory;
import dev.binnacle.statemachine.storage.DurableState;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * What a {@link Member} runs: a state machine, and the service that clients use. It is called on the member's worker.
 *
 * @param <D> the database of the state machine
 */
public interface Application<D extends DurableState> {
    /** Loads the state machine. A member calls this for each run: at its start, and again after it has lost data. */
    Instance<?> open(D database, MetricFactory metrics);

    /** Tells clients why the member does not serve, while it has lost its data and waits for the others. */
    ClientPort openWaitingPort(Supplier<String> reason) throws StartException;

    /**
     * One run of the application.
     *
     * @param attach creates the service, once replication is assembled and before any of its agents runs
     */
    record Instance<R>(StateMachine<R> machine, Function<Replica<R>, Service> attach) {}
}

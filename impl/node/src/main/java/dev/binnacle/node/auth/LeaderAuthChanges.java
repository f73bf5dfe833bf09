package dev.binnacle.node.auth;

import dev.binnacle.node.apply.StoreObserver;
import dev.binnacle.node.feature.NodeContext;
import dev.binnacle.replication.runtime.WaitingList;
import dev.binnacle.statemachine.request.RequestFailure;
import dev.binnacle.statemachine.request.ResponseCallback;
import dev.binnacle.store.Result;
import dev.binnacle.store.StoreError;
import dev.binnacle.store.StoreResponse;
import dev.binnacle.store.auth.Login;
import dev.binnacle.store.command.AuthCommand;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.command.CommandCodec;
import dev.binnacle.store.mvcc.View;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The leader's part of {@link AuthChanges}: it judges and proposes one change at a time. Owned by the store thread. */
final class LeaderAuthChanges implements StoreObserver {
    private static final int WAITING_COUNT_MAX = 1_000;
    private static final byte[] WITHOUT_EFFECT = CommandCodec.encode(new Command.LeaseCheckpoint(List.of()));

    private final NodeContext node;
    private final WaitingList<Request> waiting;

    /** Holds the change that is proposed, until it is applied or its time is over. */
    private final WaitingList<Request> proposed;

    private boolean isBusy;
    private long term;

    /** Whether a change that has timed out may still be in the log without being committed. */
    private boolean isUnsettled;

    /** @param effect the command without its principal, as observers see it */
    private record Request(
            Login login, byte[] command, byte[] effect, long deadlineNs, ResponseCallback<StoreResponse> callback) {}

    LeaderAuthChanges(NodeContext node) {
        this.node = node;
        this.waiting = new WaitingList<>(
                node.timers(), WAITING_COUNT_MAX, request -> request.callback.fail(RequestFailure.TIMEOUT));
        this.proposed = new WaitingList<>(node.store().timers(), 1, request -> {
            isUnsettled = true;
            finish(request, null, RequestFailure.TIMEOUT);
        });
    }

    static Optional<StoreResponse> refusalOf(Login login, View view) {
        return login.hasEndedIn(view.authState())
                ? Optional.of(new StoreResponse(view.revision(), new Result.Refused(StoreError.AUTH_OLD_REVISION)))
                : Optional.empty();
    }

    /** Any thread. */
    void add(Login login, byte[] command, ResponseCallback<StoreResponse> callback) {
        byte[] effect = CommandCodec.encode(CommandCodec.decode(command, 0).unwrapped());
        Request request = new Request(login, command, effect, node.replica().nextDeadlineNs(), callback);
        node.store().executeOrRefuse(callback, agent -> {
            if (waiting.add(request, request.deadlineNs) == WaitingList.FULL) {
                callback.fail(RequestFailure.TOO_MANY_REQUESTS);
            }
            startNext();
        });
    }

    /**
     * Waits until every earlier change is applied or lost. A read covers the committed entries, and a new entry covers
     * all.
     */
    private void startNext() {
        Request request = waiting.pollIf(next -> !isBusy);
        if (request == null) {
            return;
        }
        isBusy = true;
        term = node.state().leadership().term();
        if (isUnsettled) {
            node.consensus().replicate(WITHOUT_EFFECT, onSettled(request));
        } else {
            node.read(onSettled(request));
        }
    }

    private <T> ResponseCallback<T> onSettled(Request request) {
        return (result, failure) -> node.store().execute(agent -> {
            if (failure != null) {
                finish(request, null, failure);
            } else if (!node.state().isLeaderIn(term)) {
                finish(request, null, RequestFailure.LEADER_CHANGED);
            } else {
                isUnsettled = false;
                refusalOf(request.login, agent.view())
                        .ifPresentOrElse(refusal -> finish(request, refusal, null), () -> propose(request));
            }
        });
    }

    /** The entry must not reach another leader, whose log can have further changes. */
    private void propose(Request request) {
        proposed.add(request, request.deadlineNs);
        node.consensus().proposeOnceInTerm(term, request.command);
    }

    @Override
    public void applied(Command command, StoreResponse response) {
        if (command instanceof AuthCommand && !lacksCaller(command, response)) {
            // The entry could be an equal change of another caller if it were from a later term.
            proposed.removeIf(
                    request -> node.state().isLeaderIn(term)
                            && Arrays.equals(request.effect, CommandCodec.encode(command)),
                    request -> finish(request, response, null));
        }
    }

    /**
     * A member that had not yet applied the enabling of authentication has proposed such an entry, so it is never the
     * awaited one. The store gives the same error for a new user without a name, whoever the caller is.
     */
    private static boolean lacksCaller(Command command, StoreResponse response) {
        return response.result().equals(new Result.Refused(StoreError.USER_EMPTY))
                && !(command instanceof AuthCommand.AddUser add && add.name().isEmpty());
    }

    @Override
    public void published(View view, long appliedTerm) {
        if (isBusy && appliedTerm > term) {
            proposed.removeAll(request -> finish(request, null, RequestFailure.TIMEOUT_LEADER_LOST));
        }
    }

    private void finish(Request request, @Nullable StoreResponse response, @Nullable RequestFailure failure) {
        isBusy = false;
        request.callback.accept(response, failure);
        startNext();
    }
}

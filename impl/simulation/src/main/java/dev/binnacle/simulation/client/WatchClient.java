package dev.binnacle.simulation.client;

import dev.binnacle.checker.etcd.Watch;
import dev.binnacle.etcd.api.WatchCancelRequest;
import dev.binnacle.etcd.api.WatchCreateRequest;
import dev.binnacle.etcd.api.WatchGrpc;
import dev.binnacle.etcd.api.WatchProgressRequest;
import dev.binnacle.etcd.api.WatchRequest;
import dev.binnacle.etcd.api.WatchResponse;
import dev.binnacle.simulation.machine.Caller;
import dev.binnacle.simulation.machine.ClientCall;
import dev.binnacle.simulation.machine.EventQueue;
import dev.binnacle.simulation.machine.Machine;
import dev.binnacle.simulation.scenario.SimulationRandom;
import dev.binnacle.translation.ProtoReader;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** A client that watches a range, sometimes stops reading or asks for progress, and records the responses. */
final class WatchClient {
    private static final int POLL_MS = 100;

    private final ClientHistory history;
    private final EventQueue events;
    private final SimulationRandom random;
    private final String key;
    private final long invokedAt;
    private final List<Watch.Response> responses = new ArrayList<>();
    private long startRevision;
    private boolean isCreated;
    private boolean isEnded;

    WatchClient(ClientHistory history, EventQueue events, SimulationRandom random, String key, long startRevision) {
        this.history = history;
        this.events = events;
        this.random = random;
        this.key = key;
        this.startRevision = startRevision;
        this.invokedAt =
                history.begin("watch from " + key + (startRevision == 0 ? "" : " since revision " + startRevision));
    }

    void open(Machine machine, Caller caller, Consumer<Status> onClose) {
        ClientCall<WatchRequest> call =
                Calls.stream(machine, WatchGrpc.getWatchMethod(), caller, this::onResponse, status -> {
                    end();
                    onClose.accept(status);
                });
        call.send(WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder()
                        .setKey(Calls.bytes(key))
                        .setRangeEnd(Calls.bytes(KeyValueClient.END))
                        .setStartRevision(startRevision)
                        .setPrevKv(true)
                        .setProgressNotify(true))
                .build());
        events.schedule(POLL_MS, () -> poll(call));
    }

    private void poll(ClientCall<WatchRequest> call) {
        if (isEnded) {
            call.cancel();
            return;
        }
        call.setReading(random.nextBoolean(0.8));
        if (random.nextBoolean(0.1)) {
            call.send(WatchRequest.newBuilder()
                    .setProgressRequest(WatchProgressRequest.getDefaultInstance())
                    .build());
        } else if (random.nextBoolean(0.02)) {
            call.send(WatchRequest.newBuilder()
                    .setCancelRequest(WatchCancelRequest.getDefaultInstance())
                    .build());
        }
        events.schedule(POLL_MS, () -> poll(call));
    }

    /** A watch without a start revision must get everything after the revision at which it was created. */
    private void onResponse(WatchResponse response) {
        long revision = response.getHeader().getRevision();
        if (isEnded) {
            return;
        }
        if (isCreated) {
            ProtoReader.UTF_8.response(response).ifPresent(responses::add);
        }
        if (startRevision > 0 && !(response.getCreated() && response.getCanceled())) {
            addResumePoint(response);
        }
        if (response.getCanceled()) {
            end();
        } else if (response.getCreated()) {
            isCreated = true;
            startRevision = startRevision == 0 ? revision + 1 : startRevision;
        }
    }

    /** A client may resume after any header, so each promises as much as a progress notification. */
    private void addResumePoint(WatchResponse response) {
        long revision = response.getHeader().getRevision();
        boolean isBeyondEvents = response.getEventsCount() == 0
                ? response.getCreated() || response.getCanceled()
                : response.getEvents(response.getEventsCount() - 1).getKv().getModRevision() < revision;
        if (isBeyondEvents && revision >= startRevision) {
            responses.add(new Watch.Response(revision, List.of(), true, 0));
        }
    }

    /** Whether it still waits for the event of this revision. */
    boolean isBehind(long revision) {
        long seen = new Watch(key, KeyValueClient.END, startRevision, true, responses).lastRevision();
        return !isEnded && (!isCreated || (startRevision <= revision && seen < revision));
    }

    void end() {
        if (!isEnded && isCreated) {
            history.addWatch(invokedAt, new Watch(key, KeyValueClient.END, startRevision, true, responses));
        }
        isEnded = true;
    }
}

package dev.binnacle.simulation.conformance;

import static dev.binnacle.simulation.conformance.ClientSession.bytes;

import dev.binnacle.etcd.api.DeleteRangeRequest;
import dev.binnacle.etcd.api.WatchCreateRequest;
import dev.binnacle.simulation.machine.Caller;
import dev.binnacle.simulation.machine.Machine;
import dev.binnacle.simulation.scenario.SimulationRandom;
import java.util.ArrayList;
import java.util.List;

/** The Watch service. Its streams stay open during the other steps. */
final class WatchSteps {
    static final int PROGRESS_INTERVAL_MS = 400;

    /** As in etcd, a message may be half a megabyte larger than a request. */
    static final int MESSAGE_BYTES_MAX = KeyValueSteps.REQUEST_BYTES_MAX + (512 << 10);

    private static final int STREAM_COUNT_MAX = 3;
    private static final int MANY_WATCH_COUNT = 40;
    private static final int PUTS_PER_ROUND = 12;

    private final ClientSession session;
    private final ClusterModel model;
    private final List<WatchStreamCheck> streams = new ArrayList<>();

    WatchSteps(ClientSession session, ClusterModel model) {
        this.session = session;
        this.model = model;
        session.onModelChange(() -> streams.forEach(WatchStreamCheck::noteForbidden));
    }

    void perform(SimulationRandom random) {
        RequestGenerator requests = new RequestGenerator(model, random);
        if (streams.isEmpty() || (streams.size() < STREAM_COUNT_MAX && random.nextBoolean(0.2))) {
            // With a token, a stream would also require a leader.
            Caller caller = random.nextBoolean(0.7)
                    ? Caller.ROOT
                    : new Caller(requests.caller().commonName(), "", false);
            streams.add(new WatchStreamCheck(
                    session, model, new ClientSession.Endpoint(random.pick(session.present()), caller)));
        }
        WatchStreamCheck stream = random.pick(streams);
        if (!stream.isLive()) {
            stream.setReading(true);
            return;
        }
        switch (random.between(0, 15)) {
            case 0, 1 -> stream.setReading(false);
            case 2, 3 -> stream.cancel(random.between(0, 5));
            case 4, 5 -> stream.requestProgress();
            case 6 -> stream.awaitProgressNotices();
            case 7 -> {
                stream.close();
                streams.remove(stream);
            }
            default -> stream.create(createRequest(requests, random));
        }
    }

    private static WatchCreateRequest createRequest(RequestGenerator requests, SimulationRandom random) {
        WatchCreateRequest.Builder request = WatchCreateRequest.newBuilder()
                .setKey(random.nextBoolean(0.2) ? bytes(random.pick(List.of("", "/"))) : requests.key())
                .setRangeEnd(requests.rangeEnd(0.7))
                .setStartRevision(random.nextBoolean(0.5) ? 0 : random.nextBoolean(0.05) ? -1 : requests.revision())
                .setWatchId(random.nextBoolean(0.6) ? 0 : random.between(1, 5))
                .setPrevKv(random.nextBoolean(0.5))
                .setProgressNotify(random.nextBoolean(0.4))
                .setFragment(random.nextBoolean(0.3));
        for (WatchCreateRequest.FilterType filter :
                List.of(WatchCreateRequest.FilterType.NOPUT, WatchCreateRequest.FilterType.NODELETE)) {
            if (random.nextBoolean(0.2)) {
                request.addFilters(filter);
            }
        }
        return request.build();
    }

    /**
     * Many watches of overlapping ranges share a stream, whose queue fills up while the client does not read. They are
     * cancelled in a random order, and the others keep their events.
     */
    void watchManyRanges(SimulationRandom random) {
        RequestGenerator requests = new RequestGenerator(model, random);
        ClientSession.Endpoint endpoint = session.rootAt(random);
        WatchStreamCheck stream = new WatchStreamCheck(session, model, endpoint);
        for (int i = 0; i < MANY_WATCH_COUNT; i++) {
            stream.create(createRequest(requests, random).toBuilder()
                    .clearStartRevision()
                    .clearWatchId()
                    .build());
        }
        stream.setReading(false);
        putSomeKeys(endpoint, requests);
        putSomeKeys(endpoint, requests);
        stream.cancelAndRead(random.nextInt(MANY_WATCH_COUNT));
        stream.check();
        for (int i = 0; i < MANY_WATCH_COUNT; i++) {
            stream.cancel(random.nextInt(MANY_WATCH_COUNT));
        }
        putSomeKeys(endpoint, requests);
        stream.check();
        stream.close();
    }

    private void putSomeKeys(ClientSession.Endpoint endpoint, RequestGenerator requests) {
        for (int i = 0; i < PUTS_PER_ROUND; i++) {
            new KeyValueSteps(session, model).put(endpoint, requests.put());
        }
    }

    /** One delete has more previous values than fit into a message, for a watch with fragments and one without. */
    void deleteLargeValues(SimulationRandom random) {
        ClientSession.Endpoint endpoint = session.rootAt(random);
        KeyValueSteps keys = new KeyValueSteps(session, model);
        keys.put(endpoint, "big", "x".repeat(KeyValueSteps.REQUEST_BYTES_MAX), 0);
        String value = "x".repeat(KeyValueSteps.REQUEST_BYTES_MAX - 200);
        for (int i = 0; i <= MESSAGE_BYTES_MAX / value.length(); i++) {
            keys.put(endpoint, "big/" + i, value, 0);
        }
        WatchStreamCheck stream = new WatchStreamCheck(session, model, endpoint);
        WatchCreateRequest.Builder request = WatchCreateRequest.newBuilder()
                .setKey(bytes("big/"))
                .setRangeEnd(bytes("big0"))
                .setPrevKv(true);
        stream.create(request.build());
        stream.create(request.setFragment(true).build());
        keys.delete(
                endpoint,
                DeleteRangeRequest.newBuilder()
                        .setKey(request.getKey())
                        .setRangeEnd(request.getRangeEnd())
                        .build());
        stream.check();
        stream.close();
        check();
        keys.compact(endpoint, model.keySpace().revision(), false);
    }

    void check() {
        streams.forEach(WatchStreamCheck::check);
    }

    void resumeAll() {
        streams.forEach(stream -> stream.setReading(true));
    }

    /** Before the member ends. */
    void closeOn(Machine machine) {
        streams.stream().filter(stream -> stream.machine() == machine).forEach(WatchStreamCheck::close);
        streams.removeIf(stream -> stream.machine() == machine);
    }
}

package dev.binnacle.testing.recording;

import dev.binnacle.checker.etcd.Watch;
import dev.binnacle.etcd.api.Event;
import dev.binnacle.etcd.api.WatchCreateRequest;
import dev.binnacle.etcd.api.WatchRequest;
import dev.binnacle.etcd.api.WatchResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

/** Translates the watches on a stream for the checker, except those with filters or fragments. */
final class WatchMapper {
    private WatchMapper() {}

    private record CreatedWatch(WatchCreateRequest request, List<Watch.Response> responses) {}

    static List<Watch> watches(RecordedCall call) {
        if (!call.method.equals("Watch/Watch")) {
            return List.of();
        }
        List<WatchResponse> responses = call.responses(WatchResponse.parser()); // first, so that each has its request
        Iterator<WatchCreateRequest> requests = call.requests(WatchRequest.parser()).stream()
                .filter(WatchRequest::hasCreateRequest)
                .map(WatchRequest::getCreateRequest)
                .iterator();
        List<CreatedWatch> all = new ArrayList<>();
        Map<Long, CreatedWatch> byId = new HashMap<>();
        for (WatchResponse response : responses) {
            if (response.getCreated()) { // in the order of the requests
                CreatedWatch created = new CreatedWatch(requests.next(), new ArrayList<>());
                if (!response.getCanceled()) {
                    all.add(created);
                    byId.put(response.getWatchId(), created);
                }
            }
            CreatedWatch watch = byId.get(response.getWatchId());
            if (watch != null && response.getEventsCount() > 0) {
                List<Watch.Event> events = response.getEventsList().stream()
                        .map(WatchMapper::event)
                        .toList();
                watch.responses.add(new Watch.Response(response.getHeader().getRevision(), events, false, 0));
            }
        }
        return all.stream()
                .filter(watch -> watch.request.getFiltersCount() == 0 && !watch.request.getFragment())
                .map(WatchMapper::watch)
                .toList();
    }

    /** Returns the number of watches that the member has accepted on the stream, whatever their options. */
    static int createdCount(RecordedCall call) {
        return !call.method.equals("Watch/Watch")
                ? 0
                : (int) call.responses(WatchResponse.parser()).stream()
                        .filter(response -> response.getCreated() && !response.getCanceled())
                        .count();
    }

    private static Watch watch(CreatedWatch watch) {
        WatchCreateRequest request = watch.request;
        String key = request.getKey().isEmpty() ? "\0" : ModelMapper.text(request.getKey());
        return new Watch(
                key,
                ModelMapper.text(request.getRangeEnd()),
                request.getStartRevision(),
                request.getPrevKv(),
                watch.responses);
    }

    private static Watch.Event event(Event event) {
        return new Watch.Event(
                event.getType() == Event.EventType.PUT,
                ModelMapper.keyValue(event.getKv()),
                null,
                event.hasPrevKv() ? ModelMapper.keyValue(event.getPrevKv()) : null);
    }
}

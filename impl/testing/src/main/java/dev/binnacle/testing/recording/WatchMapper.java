package dev.binnacle.testing.recording;

import dev.binnacle.checker.etcd.Watch;
import dev.binnacle.etcd.api.Event;
import dev.binnacle.etcd.api.WatchCreateRequest;
import dev.binnacle.etcd.api.WatchRequest;
import dev.binnacle.etcd.api.WatchResponse;
import dev.binnacle.translation.ProtoReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

/**
 * Translates the watches on a stream for the checker. Progress of a whole stream is left
 * out, because it does not say which of the watches existed when it was requested.
 */
final class WatchMapper {
    private WatchMapper() {}

    /** @param messages all that were sent to the watch, from its confirmation on */
    private record CreatedWatch(
            WatchCreateRequest request,
            List<WatchResponse> messages,
            List<Watch.Response> responses,
            List<Event> fragments) {
        void add(WatchResponse response) {
            messages.add(response);
            fragments.addAll(response.getEventsList());
            if (!response.getFragment()) {
                ProtoReader.BINARY
                        .response(response.toBuilder()
                                .clearEvents()
                                .addAllEvents(fragments)
                                .build())
                        .ifPresent(responses::add);
                fragments.clear();
            }
        }
    }

    /** Returns the watches without filters, which the checker's model has. */
    static List<Watch> watches(RecordedCall call) {
        return created(call).stream()
                .filter(each -> each.request.getFiltersCount() == 0)
                .map(WatchMapper::watch)
                .toList();
    }

    static List<ConfirmedWatch> filteredWatches(RecordedCall call) {
        return created(call).stream()
                .filter(each -> each.request.getFiltersCount() > 0)
                .map(WatchMapper::confirmed)
                .toList();
    }

    /** Returns the watches that are not canceled. */
    static List<ConfirmedWatch> liveWatches(RecordedCall call) {
        return created(call).stream()
                .filter(each -> each.messages.stream().noneMatch(WatchResponse::getCanceled))
                .map(WatchMapper::confirmed)
                .toList();
    }

    private static ConfirmedWatch confirmed(CreatedWatch watch) {
        long start = watch.request.getStartRevision();
        return new ConfirmedWatch(
                watch(watch),
                start > 0 ? start : watch.messages.get(0).getHeader().getRevision() + 1,
                watch.request.getFiltersList());
    }

    /** Whether the member has not answered some request to create a watch. */
    static boolean hasUnconfirmedWatch(RecordedCall call) {
        return call.requests(WatchRequest.parser()).stream()
                        .filter(WatchRequest::hasCreateRequest)
                        .count()
                > call.responses(WatchResponse.parser()).stream()
                        .filter(WatchResponse::getCreated)
                        .count();
    }

    private static List<CreatedWatch> created(RecordedCall call) {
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
                CreatedWatch created =
                        new CreatedWatch(requests.next(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
                if (!response.getCanceled()) {
                    all.add(created);
                    byId.put(response.getWatchId(), created);
                }
            }
            CreatedWatch watch = byId.get(response.getWatchId());
            if (watch != null) {
                watch.add(response);
            }
        }
        return List.copyOf(all);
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
        String key = request.getKey().isEmpty() ? "\0" : ProtoReader.BINARY.text(request.getKey());
        return new Watch(
                key,
                ProtoReader.BINARY.text(request.getRangeEnd()),
                request.getStartRevision(),
                request.getPrevKv(),
                watch.responses);
    }
}

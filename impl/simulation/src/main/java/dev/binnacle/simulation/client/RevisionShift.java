package dev.binnacle.simulation.client;

import dev.binnacle.checker.etcd.EtcdRequest;
import dev.binnacle.checker.etcd.EtcdResponse;
import dev.binnacle.checker.etcd.KeyValue;
import dev.binnacle.checker.etcd.Watch;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Lowers every revision in a history by the same offset, so that an aged cluster seems to begin empty. The
 * clients of the simulation filter no range by revisions, so these filters stay as they are.
 */
record RevisionShift(long offset) {
    /** 0 stands for no revision, and 1 for the empty store, which an emptied member may show to a stale read. */
    private long of(long revision) {
        return revision <= 1 ? revision : revision - offset;
    }

    EtcdRequest of(EtcdRequest request) {
        return switch (request) {
            case EtcdRequest.Range range ->
                new EtcdRequest.Range(
                        range.key(),
                        range.end(),
                        of(range.at()),
                        range.limit(),
                        range.isSerializable(),
                        range.content(),
                        range.selection());
            case EtcdRequest.Txn txn -> {
                List<EtcdRequest.Compare> compares =
                        txn.compares().stream().map(this::of).toList();
                yield new EtcdRequest.Txn(compares, txn.success(), txn.failure(), txn.isSerializable());
            }
            case EtcdRequest.Compact(var at) -> new EtcdRequest.Compact(of(at));
            case EtcdRequest.Grant _, EtcdRequest.Revoke _ -> request;
        };
    }

    private EtcdRequest.Compare of(EtcdRequest.Compare compare) {
        boolean isRevision =
                compare.target() == EtcdRequest.Target.CREATE || compare.target() == EtcdRequest.Target.MOD;
        long number = isRevision ? of(compare.number()) : compare.number();
        return new EtcdRequest.Compare(
                compare.key(), compare.target(), compare.relation(), number, compare.text(), compare.end());
    }

    EtcdResponse of(EtcdResponse response) {
        List<EtcdResponse.Result> results = response.results().stream()
                .map(result -> new EtcdResponse.Result(
                        result.keyValues().stream().map(this::of).toList(),
                        result.count(),
                        result.deleted(),
                        ofPrevious(result.previous()),
                        result.more()))
                .toList();
        return new EtcdResponse(of(response.revision()), response.succeeded(), results, response.error());
    }

    Watch of(Watch watch) {
        List<Watch.Response> responses = watch.responses().stream()
                .map(response -> new Watch.Response(
                        of(response.revision()),
                        response.events().stream().map(this::of).toList(),
                        response.isProgress(),
                        of(response.compacted())))
                .toList();
        return new Watch(watch.key(), watch.end(), of(watch.start()), watch.wantsPrevious(), responses);
    }

    private Watch.Event of(Watch.Event event) {
        return new Watch.Event(event.isPut(), of(event.keyValue()), event.isCreate(), ofPrevious(event.previous()));
    }

    private @Nullable KeyValue ofPrevious(@Nullable KeyValue key) {
        return key == null ? null : of(key);
    }

    private KeyValue of(KeyValue key) {
        return new KeyValue(key.key(), key.value(), of(key.create()), of(key.mod()), key.version(), key.lease());
    }
}

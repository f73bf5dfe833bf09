package dev.binnacle.testing.recording;

import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import dev.binnacle.checker.etcd.EtcdRequest;
import dev.binnacle.checker.etcd.EtcdResponse;
import dev.binnacle.etcd.api.CompactionRequest;
import dev.binnacle.etcd.api.CompactionResponse;
import dev.binnacle.etcd.api.DeleteRangeRequest;
import dev.binnacle.etcd.api.DeleteRangeResponse;
import dev.binnacle.etcd.api.LeaseGrantRequest;
import dev.binnacle.etcd.api.LeaseGrantResponse;
import dev.binnacle.etcd.api.LeaseRevokeRequest;
import dev.binnacle.etcd.api.LeaseRevokeResponse;
import dev.binnacle.etcd.api.PutRequest;
import dev.binnacle.etcd.api.PutResponse;
import dev.binnacle.etcd.api.RangeRequest;
import dev.binnacle.etcd.api.RangeResponse;
import dev.binnacle.etcd.api.RangeStreamResponse;
import dev.binnacle.etcd.api.TxnRequest;
import dev.binnacle.etcd.api.TxnResponse;
import dev.binnacle.translation.CallReader;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Decodes the recorded calls of keys, leases and compactions, and has them translated for the checker. */
record CallMapper(CallReader reader) {
    static final String GRANT = "Lease/LeaseGrant";
    static final String KEEP_ALIVE = "Lease/LeaseKeepAlive";
    static final String REVOKE = "Lease/LeaseRevoke";

    /** A request with its response. */
    record Exchange(int client, long callNs, long returnNs, EtcdRequest request, EtcdResponse response) {}

    private record Parsers(Parser<? extends Message> request, Parser<? extends Message> response) {}

    private static final Map<String, Parsers> METHODS = Map.of(
            "KV/Range",
            new Parsers(RangeRequest.parser(), RangeResponse.parser()),
            "KV/Put",
            new Parsers(PutRequest.parser(), PutResponse.parser()),
            "KV/DeleteRange",
            new Parsers(DeleteRangeRequest.parser(), DeleteRangeResponse.parser()),
            "KV/Txn",
            new Parsers(TxnRequest.parser(), TxnResponse.parser()),
            "KV/Compact",
            new Parsers(CompactionRequest.parser(), CompactionResponse.parser()),
            GRANT,
            new Parsers(LeaseGrantRequest.parser(), LeaseGrantResponse.parser()),
            REVOKE,
            new Parsers(LeaseRevokeRequest.parser(), LeaseRevokeResponse.parser()));

    /** Returns nothing for other calls, and for those whose outcome says nothing about the store. */
    List<Exchange> exchanges(RecordedCall call) {
        boolean isStream = call.method.equals("KV/RangeStream");
        Parsers parsers = METHODS.get(isStream ? "KV/Range" : call.method);
        if (parsers == null) {
            return List.of();
        }
        Optional<? extends Message> response = isStream ? mergedChunks(call) : call.response(parsers.response);
        if (isStream
                && response.isEmpty()
                && call.response(RangeStreamResponse.parser()).isPresent()) {
            return List.of(); // it was cut off
        }
        return call.request(parsers.request).stream()
                .flatMap(request -> (response.isPresent()
                                ? reader.answered(request, response.get())
                                : reader.refused(request, call.status()))
                        .stream())
                .map(each ->
                        new Exchange(call.connection, call.callNs, call.returnNs(), each.request(), each.response()))
                .toList();
    }

    /** Only the last chunk has a header, so a stream without one is incomplete. */
    private static Optional<RangeResponse> mergedChunks(RecordedCall call) {
        RangeResponse.Builder merged = RangeResponse.newBuilder();
        call.responses(RangeStreamResponse.parser()).forEach(chunk -> merged.mergeFrom(chunk.getRangeResponse()));
        return merged.hasHeader() || call.status().isOk() ? Optional.of(merged.build()) : Optional.empty();
    }

    /** Returns the request if it is a grant or a compaction. No revision shows whether these took effect. */
    Optional<EtcdRequest> grantOrCompaction(RecordedCall call) {
        return Optional.ofNullable(METHODS.get(call.method))
                .flatMap(parsers -> call.request(parsers.request))
                .flatMap(reader::request)
                .filter(request -> request instanceof EtcdRequest.Grant || request instanceof EtcdRequest.Compact);
    }
}

package dev.binnacle.etcd.differential;

import com.google.protobuf.ByteString;
import dev.binnacle.etcd.api.CompactionRequest;
import dev.binnacle.etcd.api.DeleteRangeRequest;
import dev.binnacle.etcd.api.HashKVRequest;
import dev.binnacle.etcd.api.KeyValue;
import dev.binnacle.etcd.api.LeaseGrantRequest;
import dev.binnacle.etcd.api.LeaseKeepAliveRequest;
import dev.binnacle.etcd.api.LeaseKeepAliveResponse;
import dev.binnacle.etcd.api.LeaseLeasesRequest;
import dev.binnacle.etcd.api.LeaseLeasesResponse;
import dev.binnacle.etcd.api.LeaseRevokeRequest;
import dev.binnacle.etcd.api.LeaseStatus;
import dev.binnacle.etcd.api.LeaseTimeToLiveRequest;
import dev.binnacle.etcd.api.LeaseTimeToLiveResponse;
import dev.binnacle.etcd.api.PutRequest;
import dev.binnacle.etcd.api.RangeRequest;
import dev.binnacle.etcd.api.RangeResponse;
import dev.binnacle.etcd.api.RangeStreamResponse;
import dev.binnacle.etcd.api.TxnRequest;
import dev.binnacle.etcd.api.WatchCreateRequest;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** One request. Its revisions count from the start of the run. */
sealed interface ApiStep {
    /** Sends the request and returns the normalized response or error. */
    String run(ComparedServer peer);

    record Range(RangeRequest request) implements ApiStep {
        @Override
        public String run(ComparedServer peer) {
            return peer.responseTo(() -> ordered(peer.kv().range(peer.toServer(request))));
        }

        /** Sorts keys with equal sort values, because their order is unspecified. */
        private RangeResponse ordered(RangeResponse response) {
            Comparator<KeyValue> order = switch (request.getSortTarget()) {
                case VERSION -> Comparator.comparingLong(KeyValue::getVersion);
                case CREATE -> Comparator.comparingLong(KeyValue::getCreateRevision);
                case MOD -> Comparator.comparingLong(KeyValue::getModRevision);
                case VALUE -> Comparator.comparing(KeyValue::getValue, ByteString.unsignedLexicographicalComparator());
                case KEY, UNRECOGNIZED -> null;
            };
            if (order == null || request.getKeysOnly()) {
                return response;
            }
            List<KeyValue> kvs = response.getKvsList();
            Comparator<KeyValue> wanted =
                    request.getSortOrder() == RangeRequest.SortOrder.DESCEND ? order.reversed() : order;
            for (int i = 1; i < kvs.size(); i++) {
                if (wanted.compare(kvs.get(i - 1), kvs.get(i)) > 0) {
                    return response; // wrongly sorted: keep the order, so that the difference is reported
                }
            }
            List<KeyValue> sorted = new ArrayList<>(kvs);
            sorted.sort(wanted.thenComparing(KeyValue::getKey, ByteString.unsignedLexicographicalComparator()));
            return response.toBuilder().clearKvs().addAllKvs(sorted).build();
        }
    }

    record RangeStream(RangeRequest request) implements ApiStep {
        @Override
        public String run(ComparedServer peer) {
            return peer.responseTo(() -> {
                RangeStreamResponse.Builder merged = RangeStreamResponse.newBuilder();
                peer.kv().rangeStream(peer.toServer(request)).forEachRemaining(merged::mergeFrom);
                return merged.build();
            });
        }
    }

    record Put(PutRequest request) implements ApiStep {
        @Override
        public String run(ComparedServer peer) {
            return peer.responseTo(() -> peer.kv().put(request));
        }
    }

    record DeleteRange(DeleteRangeRequest request) implements ApiStep {
        @Override
        public String run(ComparedServer peer) {
            return peer.responseTo(() -> peer.kv().deleteRange(request));
        }
    }

    record Txn(TxnRequest request) implements ApiStep {
        @Override
        public String run(ComparedServer peer) {
            return peer.responseTo(() -> peer.kv().txn(peer.toServer(request)));
        }
    }

    record Compact(CompactionRequest request) implements ApiStep {
        @Override
        public String run(ComparedServer peer) {
            return peer.responseTo(() -> peer.kv().compact(peer.toServer(request)));
        }
    }

    /** Hashes include absolute revisions, so they are compared only if both servers have the same revision. */
    record HashKv(HashKVRequest request) implements ApiStep {
        @Override
        public String run(ComparedServer peer) {
            return peer.responseTo(() -> peer.maintenance().hashKV(peer.toServer(request)));
        }
    }

    record LeaseGrant(LeaseGrantRequest request) implements ApiStep {
        @Override
        public String run(ComparedServer peer) {
            return peer.responseTo(() -> peer.lease().leaseGrant(request));
        }
    }

    record LeaseRevoke(LeaseRevokeRequest request) implements ApiStep {
        @Override
        public String run(ComparedServer peer) {
            return peer.responseTo(() -> peer.lease().leaseRevoke(request));
        }
    }

    record LeaseTimeToLive(LeaseTimeToLiveRequest request) implements ApiStep {
        @Override
        public String run(ComparedServer peer) {
            return peer.responseTo(() -> withoutTime(peer.lease().leaseTimeToLive(request)));
        }

        private static LeaseTimeToLiveResponse withoutTime(LeaseTimeToLiveResponse response) {
            List<ByteString> keys = new ArrayList<>(response.getKeysList());
            keys.sort(ByteString.unsignedLexicographicalComparator());
            return response.toBuilder()
                    .setTTL(Math.min(response.getTTL(), 1))
                    .clearKeys()
                    .addAllKeys(keys)
                    .build();
        }
    }

    record Leases() implements ApiStep {
        @Override
        public String run(ComparedServer peer) {
            return peer.responseTo(() -> {
                LeaseLeasesResponse response = peer.lease().leaseLeases(LeaseLeasesRequest.getDefaultInstance());
                List<LeaseStatus> leases = new ArrayList<>(response.getLeasesList());
                leases.sort(Comparator.comparingLong(LeaseStatus::getID));
                return response.toBuilder().clearLeases().addAllLeases(leases).build();
            });
        }
    }

    record KeepAlive(LeaseKeepAliveRequest request) implements ApiStep {
        @Override
        public String run(ComparedServer peer) {
            CompletableFuture<LeaseKeepAliveResponse> first = new CompletableFuture<>();
            StreamObserver<LeaseKeepAliveRequest> requests = peer.leaseStream().leaseKeepAlive(new StreamObserver<>() {
                @Override
                public void onNext(LeaseKeepAliveResponse response) {
                    first.complete(response);
                }

                @Override
                public void onError(Throwable error) {
                    first.completeExceptionally(Status.fromThrowable(error).asRuntimeException());
                }

                @Override
                public void onCompleted() {
                    first.completeExceptionally(
                            Status.OK.withDescription("ended early").asRuntimeException());
                }
            });
            requests.onNext(request);
            requests.onCompleted();
            return peer.responseTo(first::join);
        }
    }

    /** Opens a stream with these watches and waits for their past events. */
    record Watch(List<WatchCreateRequest> creates) implements ApiStep {
        @Override
        public String run(ComparedServer peer) {
            WatchTranscript stream = peer.openWatch();
            creates.forEach(create -> stream.create(peer.toServer(create)));
            catchUp(peer, stream);
            return stream.transcript();
        }
    }

    record CancelWatch(int stream, long watchId) implements ApiStep {
        @Override
        public String run(ComparedServer peer) {
            if (stream < peer.watches().size()) {
                catchUp(peer, peer.watches().get(stream));
                peer.watches().get(stream).cancel(watchId);
                return peer.watches().get(stream).transcript();
            }
            return "";
        }
    }

    /** Returns all events that the watches have received up to the current revision. */
    record Listen() implements ApiStep {
        @Override
        public String run(ComparedServer peer) {
            StringBuilder transcripts = new StringBuilder();
            for (WatchTranscript stream : peer.watches()) {
                catchUp(peer, stream);
                transcripts.append(stream.transcript()).append('\n');
            }
            return transcripts.toString();
        }
    }

    private static void catchUp(ComparedServer peer, WatchTranscript stream) {
        stream.awaitProgress(peer.base() + peer.revision());
    }
}

package dev.binnacle.testing;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.binnacle.cluster.EtcdClient;
import dev.binnacle.etcd.api.CompactionRequest;
import dev.binnacle.etcd.api.Compare;
import dev.binnacle.etcd.api.DeleteRangeRequest;
import dev.binnacle.etcd.api.LeaseGrantRequest;
import dev.binnacle.etcd.api.LeaseRevokeRequest;
import dev.binnacle.etcd.api.PutRequest;
import dev.binnacle.etcd.api.RangeRequest;
import dev.binnacle.etcd.api.RequestOp;
import dev.binnacle.etcd.api.ResponseHeader;
import dev.binnacle.etcd.api.TxnRequest;
import dev.binnacle.seeds.Seeds;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A correct member is not blamed, whatever options its clients use. Also runs on etcd, like {@link HistoryTest}. */
@Tag("full")
class RandomRequestsTest {
    private static final long SEED = Seeds.of(1);

    @RegisterExtension
    final Clients clients = new Clients();

    private final Random random = new Random(SEED);
    private long revision = 1;

    @Test
    void random_requests_and_their_refusals_pass() {
        Set<Status.Code> refusals = new HashSet<>();
        try (EtcdCluster etcd = EtcdCluster.ofMembers(1).withSeed(SEED).withDataInMemory()) {
            EtcdClient client = clients.of(etcd.leader());
            for (int count = 0; count < 1_000; count++) {
                try {
                    revision = send(client).getRevision();
                } catch (StatusRuntimeException e) {
                    refusals.add(e.getStatus().getCode());
                }
            }

            etcd.history().verify();
        }
        assertThat(refusals)
                .contains(
                        Status.Code.NOT_FOUND,
                        Status.Code.OUT_OF_RANGE,
                        Status.Code.FAILED_PRECONDITION,
                        Status.Code.INVALID_ARGUMENT);
    }

    private ResponseHeader send(EtcdClient client) {
        return switch (random.nextInt(14)) {
            case 0 ->
                client.lease()
                        .leaseGrant(LeaseGrantRequest.newBuilder()
                                .setID(random.nextInt(3))
                                .setTTL(3_600)
                                .build())
                        .getHeader();
            case 1 ->
                client.lease()
                        .leaseRevoke(LeaseRevokeRequest.newBuilder()
                                .setID(random.nextInt(1, 5))
                                .build())
                        .getHeader();
            case 2 ->
                client.kv()
                        .compact(CompactionRequest.newBuilder()
                                .setRevision(nearRevision())
                                .build())
                        .getHeader();
            case 3, 4, 5 -> client.kv().range(range()).getHeader();
            case 6, 7, 8 -> client.kv().put(put()).getHeader();
            default -> client.kv().txn(txn()).getHeader();
        };
    }

    private TxnRequest txn() {
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        if (!rarely()) {
            Compare.Builder compare =
                    Compare.newBuilder().setKey(key()).setRangeEnd(end()).setResultValue(random.nextInt(4));
            txn.addCompare(
                    random.nextBoolean()
                            ? compare.setVersion(random.nextInt(3))
                            : compare.setTarget(Compare.CompareTarget.VALUE).setValue(key()));
        }
        Stream.generate(this::step).limit(random.nextInt(3)).forEach(txn::addSuccess);
        Stream.generate(this::step).limit(random.nextInt(3)).forEach(txn::addFailure);
        return txn.build();
    }

    private RequestOp.Builder step() {
        RequestOp.Builder step = RequestOp.newBuilder();
        return switch (random.nextInt(8)) {
            case 0 -> step.setRequestTxn(txn());
            case 1 ->
                step.setRequestDeleteRange(
                        DeleteRangeRequest.newBuilder().setKey(key()).setPrevKv(random.nextBoolean()));
            case 2, 3, 4 -> step.setRequestPut(put());
            default -> step.setRequestRange(range());
        };
    }

    private PutRequest put() {
        PutRequest.Builder put = PutRequest.newBuilder()
                .setKey(key())
                .setPrevKv(random.nextBoolean())
                .setIgnoreValue(rarely())
                .setIgnoreLease(rarely());
        return put.setValue(put.getIgnoreValue() ? ByteString.EMPTY : key())
                .setLease(put.getIgnoreLease() ? 0 : random.nextInt(3))
                .build();
    }

    private RangeRequest range() {
        return RangeRequest.newBuilder()
                .setKey(key())
                .setRangeEnd(end())
                .setLimit(random.nextInt(3))
                .setRevision(rarely() ? nearRevision() : 0)
                .setSerializable(rarely())
                .setKeysOnly(rarely())
                .setCountOnly(rarely())
                .setSortTargetValue(random.nextInt(5))
                .setSortOrderValue(random.nextInt(3))
                .setMinModRevision(rarely() ? nearRevision() : 0)
                .setMaxCreateRevision(rarely() ? nearRevision() : 0)
                .build();
    }

    private long nearRevision() {
        return Math.max(1, revision + 1 - random.nextInt(8));
    }

    private ByteString key() {
        return copyFromUtf8(Character.toString('a' + random.nextInt(6)));
    }

    private ByteString end() {
        return copyFromUtf8(random.nextBoolean() ? "z" : "");
    }

    private boolean rarely() {
        return random.nextInt(5) == 0;
    }
}

package dev.binnacle.etcd.concurrency;

import static dev.binnacle.etcd.fixture.TestServer.rangeRequest;
import static dev.binnacle.etcd.fixture.TestServer.utf8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.etcd.api.ElectionGrpc;
import dev.binnacle.etcd.api.KVGrpc;
import dev.binnacle.etcd.api.KeyValue;
import dev.binnacle.etcd.api.LeaderKey;
import dev.binnacle.etcd.api.ProclaimRequest;
import dev.binnacle.etcd.api.ProclaimResponse;
import dev.binnacle.etcd.fixture.SteppedCall;
import dev.binnacle.etcd.fixture.SteppedServer;
import dev.binnacle.etcd.kv.WriteAdmission;
import dev.binnacle.store.command.Command;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a proclamation does to the key of the leader. */
class ProclamationTest {
    private final SteppedServer server = new SteppedServer();

    @BeforeEach
    void elect() {
        server.apply(new Command.LeaseGrant(1, 600));
        server.apply(new Command.LeaseGrant(2, 600));
        server.put("e/1", "old", 1);
    }

    private SteppedCall<ProclaimRequest, ProclaimResponse> proclaim(long leaseId, String value) {
        LeaderKey.Builder leader =
                LeaderKey.newBuilder().setKey(utf8("e/1")).setRev(2).setLease(leaseId);
        return server.call(
                ElectionGrpc.getProclaimMethod(),
                ProclaimRequest.newBuilder()
                        .setLeader(leader)
                        .setValue(utf8(value))
                        .build());
    }

    @ParameterizedTest
    @CsvSource({"0, 1", "2, 2"})
    void the_key_keeps_its_lease_unless_the_request_names_another(long leaseId, long expectedLeaseId) {
        assertThat(proclaim(leaseId, "new").response().getHeader().getRevision())
                .isEqualTo(3);

        KeyValue kv = server.call(KVGrpc.getRangeMethod(), rangeRequest("e/1"))
                .response()
                .getKvs(0);
        assertThat(kv.getValue()).isEqualTo(utf8("new"));
        assertThat(kv.getLease()).isEqualTo(expectedLeaseId);
    }

    @Test
    void the_value_needs_room() {
        server.member.roomBytes = WriteAdmission.putCost("e/1".length(), 2);

        assertThat(proclaim(1, "vvv").outcome()).isEqualTo(SteppedServer.NO_SPACE);
        assertThat(proclaim(1, "vv").outcome()).isEqualTo("OK");
    }
}

package dev.binnacle.etcd.kv;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.binnacle.etcd.api.LeaseGrantRequest;
import dev.binnacle.etcd.api.PutRequest;
import dev.binnacle.etcd.api.RangeRequest;
import dev.binnacle.etcd.fixture.TestServer;
import java.util.List;
import org.junit.jupiter.api.Test;

class KeysOnlyTest {
    /** Vitess recognizes a held lock by this field, which etcd 3.7 leaves out. */
    @Test
    void a_read_of_keys_shows_the_lease_that_the_key_had_at_its_revision() {
        try (TestServer server = new TestServer()) {
            PutRequest.Builder put = PutRequest.newBuilder().setKey(ByteString.copyFromUtf8("k"));
            RangeRequest.Builder read = TestServer.rangeRequest("k").toBuilder().setKeysOnly(true);
            List<Long> leases = List.of(grant(server), 0L, grant(server));

            List<Long> revisions = leases.stream()
                    .map(lease -> server.kv()
                            .put(put.setLease(lease).build())
                            .getHeader()
                            .getRevision())
                    .toList();

            assertThat(revisions)
                    .map(revision -> server.kv()
                            .range(read.setRevision(revision).build())
                            .getKvs(0)
                            .getLease())
                    .isEqualTo(leases);
        }
    }

    private static long grant(TestServer server) {
        return server.lease()
                .leaseGrant(LeaseGrantRequest.newBuilder().setTTL(600).build())
                .getID();
    }
}

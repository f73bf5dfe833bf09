package dev.binnacle.etcd.kv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.binnacle.etcd.api.LeaseGrpc;
import dev.binnacle.etcd.api.LeaseKeepAliveRequest;
import dev.binnacle.etcd.api.LeaseKeepAliveResponse;
import dev.binnacle.etcd.fixture.SteppedCall;
import dev.binnacle.etcd.fixture.SteppedServer;
import dev.binnacle.statemachine.request.RequestFailure;
import dev.binnacle.store.Permission;
import dev.binnacle.store.command.Command;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class KeepAliveStreamTest {
    private final SteppedServer server = new SteppedServer();

    @BeforeEach
    void grant() {
        server.apply(new Command.LeaseGrant(1, 10));
        server.apply(new Command.LeaseGrant(2, 20));
    }

    private SteppedCall<LeaseKeepAliveRequest, LeaseKeepAliveResponse> renew(long... leaseIds) {
        var call = server.open(LeaseGrpc.getLeaseKeepAliveMethod());
        for (long leaseId : leaseIds) {
            call.send(request(leaseId));
        }
        return call;
    }

    private static LeaseKeepAliveRequest request(long leaseId) {
        return LeaseKeepAliveRequest.newBuilder().setID(leaseId).build();
    }

    @Test
    void a_stream_has_at_most_128_renewals_in_progress() {
        server.requests.isPaused = true;
        var call = renew(new long[130]);
        assertThat(server.requests.waitingCount()).isEqualTo(128);

        server.step(server.requests);

        assertThat(server.requests.waitingCount()).isEqualTo(128);
        assertThat(call.unreadRequestCount()).isOne();
    }

    @Test
    void a_response_waits_for_those_of_earlier_requests() {
        List<Runnable> renewals = new ArrayList<>();
        server.member.keepAliveExecutor = renewals::add;
        var call = renew(1, 2);

        renewals.get(1).run();
        server.run();
        assertThat(call.responses()).isEmpty();
        renewals.get(0).run();
        server.run();

        assertThat(call.responses())
                .extracting(LeaseKeepAliveResponse::getID, LeaseKeepAliveResponse::getTTL)
                .containsExactly(tuple(1L, 10L), tuple(2L, 20L));
    }

    @Test
    void no_request_is_read_while_the_client_reads_no_responses() {
        var call = renew();
        call.receive(0);

        call.send(request(1));
        call.send(request(2));
        assertThat(call.unreadRequestCount()).isOne();
        call.receiveAll();

        assertThat(call.responses()).hasSize(2);
    }

    @Test
    void a_half_closed_stream_ends_after_its_last_response() {
        var idle = renew();
        server.requests.isPaused = true;
        var busy = renew(1);

        idle.halfClose();
        busy.halfClose();
        assertThat(idle.outcome()).isEqualTo("OK");
        assertThat(busy.outcome()).isEqualTo("open");
        server.resume(server.requests);

        assertThat(busy.response().getTTL()).isEqualTo(10);
    }

    @Test
    void a_failure_of_the_member_ends_the_stream() {
        server.member.injectedFailure = RequestFailure.TIMEOUT;

        assertThat(renew(1).outcome()).isEqualTo(SteppedServer.TIMED_OUT);
    }

    @Test
    void a_lease_with_a_forbidden_key_ends_the_stream_after_the_earlier_responses() {
        server.put("own", "", 1);
        server.put("other", "", 2);
        server.logInWith(Permission.Kind.WRITE, "own", "");
        server.requests.isPaused = true;

        var call = renew(1, 3, 2);
        server.resume(server.requests);

        assertThat(call.responses()).extracting(LeaseKeepAliveResponse::getTTL).containsExactly(10L, 0L);
        assertThat(call.outcome()).isEqualTo(SteppedServer.PERMISSION_DENIED);
    }

    @Test
    void an_invalid_token_ends_the_stream() {
        server.logInWith(Permission.Kind.WRITE, "own", "");
        server.token = "unknown";

        assertThat(renew(1).outcome()).endsWith("invalid auth token");
    }
}

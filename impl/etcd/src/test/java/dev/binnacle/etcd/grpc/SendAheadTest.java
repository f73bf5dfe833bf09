package dev.binnacle.etcd.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.etcd.fixture.TestServer;
import dev.binnacle.etcd.memory.ClientConnection;
import dev.binnacle.etcd.memory.ClientMemory;
import dev.binnacle.etcd.memory.Share;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SendAheadTest {
    private final ClientMemory share = TestServer.ampleMemory().of(Share.RESPONSES);
    private final SendAhead stalled = new SendAhead(share, new ClientConnection());

    private int goFarUntilRefused() {
        int count = 0;
        while (stalled.tryGoFar()) {
            count++;
        }
        return count;
    }

    @Test
    void streams_that_are_far_ahead_are_counted_and_leave_most_of_the_share_to_others() {
        long countedBytes = (goFarUntilRefused() - 1L) * SendAhead.FAR_BYTES;

        assertThat(share.usedBytes()).isEqualTo(countedBytes).isLessThan(share.sizeBytesMax() / 3);
    }

    @Test
    void one_stream_of_another_connection_still_may_go_far() {
        goFarUntilRefused();
        SendAhead other = new SendAhead(share, new ClientConnection());

        assertThat(List.of(other.tryGoFar(), other.tryGoFar())).containsExactly(true, false);
    }

    @Test
    void streams_that_have_come_back_hold_nothing() {
        IntStream.range(0, goFarUntilRefused()).forEach(_ -> stalled.comeBack());

        assertThat(share.usedBytes()).isZero();
    }
}

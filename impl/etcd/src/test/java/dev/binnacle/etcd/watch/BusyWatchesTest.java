package dev.binnacle.etcd.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.etcd.api.WatchGrpc;
import dev.binnacle.etcd.api.WatchRequest;
import dev.binnacle.etcd.api.WatchResponse;
import dev.binnacle.etcd.connection.EventLoopTurns;
import dev.binnacle.etcd.fixture.SteppedCall;
import dev.binnacle.etcd.fixture.SteppedServer;
import dev.binnacle.store.watch.WatchResponse.Progress;
import dev.binnacle.store.watch.WatchSink;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Three streams share an event loop, and each response takes a whole turn. */
class BusyWatchesTest {
    private final SteppedServer server = new SteppedServer();
    private final List<String> seen = new ArrayList<>();
    private final List<OpenStream> streams = List.of(open("a"), open("b"), open("c"));

    private record OpenStream(SteppedCall<WatchRequest, WatchResponse> client, WatchSink queue) {}

    private OpenStream open(String name) {
        SteppedCall<WatchRequest, WatchResponse> client = server.open(WatchGrpc.getWatchMethod());
        client.passResponsesTo(_ -> {
            seen.add(name);
            server.spendNs(EventLoopTurns.TURN_NS);
        });
        return new OpenStream(client, server.member.watchSink);
    }

    private void offerToAll() {
        streams.forEach(stream -> stream.queue.offer(new Progress(-1, 1)));
    }

    private void runRound() {
        server.inNextRound(() -> seen.add("input"));
        server.run();
    }

    @Test
    void a_busy_connection_gets_a_turn_for_its_input_after_each_turn_of_the_watches() {
        offerToAll();

        runRound();
        runRound();

        assertThat(seen).containsExactly("a", "input", "b", "input", "c");
    }

    @Test
    void a_client_that_becomes_ready_waits_for_its_turn_too() {
        streams.getFirst().client.receive(0);
        offerToAll();
        server.inNextRound(() -> seen.add("input"));

        streams.getFirst().client.receiveAll();
        runRound();

        assertThat(seen).containsExactly("a", "input", "b", "input", "c");
    }

    @Test
    void a_stream_that_ends_while_it_waits_for_its_turn_sends_nothing_and_holds_no_memory() {
        offerToAll();
        runRound();

        streams.reversed().forEach(stream -> stream.client.cancel());

        assertThat(server.reservedBytes()).isZero();
        assertThat(seen).containsExactly("a", "input", "b");
    }
}

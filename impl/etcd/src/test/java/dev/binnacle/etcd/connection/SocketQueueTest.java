package dev.binnacle.etcd.connection;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.etcd.memory.ClientMemory;
import org.junit.jupiter.api.Test;

class SocketQueueTest {
    private static final long PAUSE_MS_MAX = ClientMemory.STALL.toMillis() - SocketQueue.CHECK_INTERVAL_MS;

    @Test
    void a_connection_is_closed_and_its_buffers_are_freed_once_its_socket_takes_nothing() {
        FullSocket socket = new FullSocket();

        socket.advanceMs(SocketQueue.CHECK_INTERVAL_MS);

        assertThat(socket.isOpen()).isFalse();
        assertThat(socket.part.refCnt()).isZero();
    }

    @Test
    void a_connection_stays_for_as_long_as_its_socket_takes_something_now_and_then() {
        FullSocket socket = new FullSocket(0);

        for (int pause = 0; pause < 3; pause++) {
            socket.advanceMs(PAUSE_MS_MAX);
            socket.connection.unsafe().outboundBuffer().removeBytes(1);
            socket.advanceMs(SocketQueue.CHECK_INTERVAL_MS);
        }
        assertThat(socket.isOpen()).isTrue();

        socket.advanceMs(ClientMemory.STALL.toMillis());
        assertThat(socket.isOpen()).isFalse();
    }
}

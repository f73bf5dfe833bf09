package dev.binnacle.etcd.direct;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SocketQueueTest {
    @Test
    void a_connection_is_closed_and_its_buffers_are_freed_once_its_socket_takes_nothing() {
        FullSocket socket = new FullSocket();

        socket.connection.unsafe().outboundBuffer().removeBytes(1);
        socket.advanceMs(SocketQueue.CHECK_INTERVAL_MS);
        assertThat(socket.isOpen()).as("while it is only slow").isTrue();
        socket.advanceMs(SocketQueue.CHECK_INTERVAL_MS);

        assertThat(socket.isOpen()).isFalse();
        assertThat(socket.part.refCnt()).isZero();
    }
}

package dev.binnacle.harness.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.local.ConnectionOwners;
import dev.binnacle.local.FreePort;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Sends bytes through the proxy of n2; this process acts as the member n1. */
class TcpProxyTest {
    private static final Link REQUEST_LINK = new Link("n1", "n2");
    private static final Link RESPONSE_LINK = new Link("n2", "n1");
    private static final int SHORT_TIMEOUT_MS = 100;

    private final Map<Link, LinkImpairment> impairments = new ConcurrentHashMap<>();
    private ServerSocket member;
    private TcpProxy proxy;
    private Socket caller;
    private Socket called;

    @BeforeEach
    void connect() throws IOException {
        ConnectionOwners connectionOwners = new ConnectionOwners();
        connectionOwners.addMember("n1", ProcessHandle.current().pid());
        member = new ServerSocket(FreePort.next(), 1, InetAddress.getLoopbackAddress());
        proxy = new TcpProxy(
                "n2",
                (InetSocketAddress) member.getLocalSocketAddress(),
                connectionOwners::memberOf,
                impairments::get,
                new Random(1),
                true);
        caller = new Socket(InetAddress.getLoopbackAddress(), proxy.port());
        called = member.accept();
    }

    @AfterEach
    void close() throws IOException {
        caller.close();
        called.close();
        proxy.close();
        member.close();
    }

    @Test
    void without_impairment_both_directions_pass() throws IOException {
        caller.getOutputStream().write(7);
        called.getOutputStream().write(8);

        assertThat(called.getInputStream().read()).isEqualTo(7);
        assertThat(caller.getInputStream().read()).isEqualTo(8);
    }

    @Test
    void an_answer_still_arrives_after_a_half_close() throws IOException {
        caller.shutdownOutput();
        assertThat(called.getInputStream().read()).isEqualTo(-1);

        called.getOutputStream().write(8);

        assertThat(caller.getInputStream().read()).isEqualTo(8);
    }

    @Test
    void it_refuses_while_the_member_does() throws IOException {
        InetAddress host = InetAddress.getLoopbackAddress();
        int port = member.getLocalPort();
        member.close();
        proxy.follow(Set.of());
        assertThatThrownBy(() -> new Socket(host, proxy.port()).close()).isInstanceOf(ConnectException.class);

        member = new ServerSocket(port, 1, host);
        proxy.follow(Set.of(port));

        new Socket(host, proxy.port()).close();
    }

    @Test
    void a_cut_holds_one_direction_until_it_is_healed() throws IOException {
        impairments.put(REQUEST_LINK, new LinkImpairment.Cut());
        caller.getOutputStream().write(7);
        called.getOutputStream().write(8);
        called.setSoTimeout(SHORT_TIMEOUT_MS);

        assertThat(caller.getInputStream().read()).isEqualTo(8);
        assertThatThrownBy(() -> called.getInputStream().read()).isInstanceOf(SocketTimeoutException.class);

        impairments.clear();
        called.setSoTimeout(0);
        assertThat(called.getInputStream().read()).isEqualTo(7);
    }

    @Test
    void the_impairment_of_another_link_has_no_effect() throws IOException {
        impairments.put(new Link("n3", "n2"), new LinkImpairment.Cut());
        caller.getOutputStream().write(7);

        assertThat(called.getInputStream().read()).isEqualTo(7);
    }

    @Test
    void a_reset_ends_the_connection_at_the_next_byte() throws IOException {
        impairments.put(RESPONSE_LINK, new LinkImpairment.Reset());
        called.getOutputStream().write(8);

        assertThatThrownBy(() -> {
                    if (caller.getInputStream().read() < 0) {
                        throw new IOException("closed");
                    }
                })
                .isInstanceOf(IOException.class);
    }

    @Test
    void delayed_bytes_arrive_in_order() throws IOException {
        impairments.put(REQUEST_LINK, new LinkImpairment.Delay(5, 5));
        for (int value = 0; value < 20; value++) {
            caller.getOutputStream().write(value);
        }

        for (int value = 0; value < 20; value++) {
            assertThat(called.getInputStream().read()).isEqualTo(value);
        }
    }

    @Test
    void a_lost_packet_is_counted_and_arrives_when_the_loss_ends() throws IOException {
        impairments.put(REQUEST_LINK, new LinkImpairment.Loss(1));
        caller.getOutputStream().write(7);
        called.setSoTimeout(SHORT_TIMEOUT_MS);
        assertThatThrownBy(() -> called.getInputStream().read()).isInstanceOf(SocketTimeoutException.class);
        while (proxy.countImpairedPackets(REQUEST_LINK) == 0) {
            Thread.onSpinWait();
        }

        impairments.clear();

        called.setSoTimeout(0);
        assertThat(called.getInputStream().read()).isEqualTo(7);
    }

    @Test
    void a_packet_that_is_not_lost_is_no_evidence_of_a_loss() throws IOException {
        impairments.put(REQUEST_LINK, new LinkImpairment.Loss(0));

        caller.getOutputStream().write(7);

        assertThat(called.getInputStream().read()).isEqualTo(7);
        assertThat(proxy.countImpairedPackets(REQUEST_LINK)).isZero();
    }

    @Test
    void a_limit_of_the_bandwidth_holds_data_no_longer_than_it_lasts() throws IOException {
        impairments.put(REQUEST_LINK, new LinkImpairment.Bandwidth(1));
        caller.getOutputStream().write(new byte[10_000]);
        called.setSoTimeout(SHORT_TIMEOUT_MS);
        assertThatThrownBy(() -> called.getInputStream().read()).isInstanceOf(SocketTimeoutException.class);

        impairments.clear();

        called.setSoTimeout(0);
        assertThat(called.getInputStream().readNBytes(10_000)).hasSize(10_000);
    }

    @Test
    void a_link_that_drops_large_packets_passes_small_ones() throws IOException {
        impairments.put(REQUEST_LINK, new LinkImpairment.DropLarge(100));

        caller.getOutputStream().write(7);
        assertThat(called.getInputStream().read()).isEqualTo(7);

        caller.getOutputStream().write(new byte[101]);
        called.setSoTimeout(SHORT_TIMEOUT_MS);
        assertThatThrownBy(() -> called.getInputStream().read()).isInstanceOf(SocketTimeoutException.class);
    }

    @Test
    void a_new_connection_works_beside_one_that_hangs() throws IOException {
        impairments.put(REQUEST_LINK, new LinkImpairment.HangConnections());
        caller.getOutputStream().write(7);

        try (Socket second = new Socket(InetAddress.getLoopbackAddress(), proxy.port());
                Socket accepted = member.accept()) {
            second.getOutputStream().write(8);
            assertThat(accepted.getInputStream().read()).isEqualTo(8);
        }
        called.setSoTimeout(SHORT_TIMEOUT_MS);
        assertThatThrownBy(() -> called.getInputStream().read()).isInstanceOf(SocketTimeoutException.class);
    }
}

package dev.binnacle.etcd.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Value;
import dev.binnacle.etcd.connection.ClientConnections;
import dev.binnacle.etcd.memory.ClientConnection;
import dev.binnacle.etcd.memory.MemoryAccount;
import dev.binnacle.etcd.memory.Share;
import dev.binnacle.tls.ConnectionLimiter;
import io.netty.channel.Channel;
import io.netty.channel.embedded.EmbeddedChannel;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class ClientUsageTest {
    private final ConnectionLimiter limiter = ConnectionLimiter.forMetrics();
    private final EmbeddedChannel port = new EmbeddedChannel(limiter);
    private final MemoryAccount memory = new MemoryAccount(64 << 20, () -> 0, port.eventLoop(), () -> 0);
    private final ClientUsage usage = new ClientUsage(limiter, memory, () -> 0);

    private Channel connect(String address) {
        Channel channel = new EmbeddedChannel() {
            @Override
            protected SocketAddress remoteAddress0() {
                return new InetSocketAddress(address, 1);
            }
        };
        port.writeInbound(channel);
        return channel;
    }

    private void watch(Channel channel, String user, String prefix, int count) {
        ClientConnection connection = ClientConnections.of(channel);
        for (int i = 0; i < count; i++) {
            if (connection.usualWatch().countRequest()) {
                connection.usualWatch().addSample(user, ByteString.copyFromUtf8(prefix + i));
            }
        }
        memory.of(Share.WATCHES).newReservation(connection).tryAdd(1_000L * count);
    }

    private String metrics() throws IOException {
        PrometheusRegistry registry = new PrometheusRegistry();
        usage.register(registry, () -> 0);
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        PrometheusTextFormatWriter.create().write(text, registry.scrape());
        return text.toString(StandardCharsets.UTF_8);
    }

    @Test
    void the_connections_of_an_address_count_together_and_the_metrics_have_no_user_or_key() throws IOException {
        watch(connect("127.0.0.2"), "other", "/other/", 900);
        for (int i = 0; i < 2; i++) {
            Channel leaking = connect("127.0.0.3");
            watch(leaking, "worker", "/settings/", 1);
            watch(leaking, "worker", "/jobs/", 499);
        }

        assertThat(usage.describeHolders()
                        .getFieldsOrThrow("watches")
                        .getStructValue()
                        .getFieldsMap()
                        .values())
                .extracting(Value::getStringValue)
                .containsExactlyInAnyOrder("127.0.0.3", "worker", "/jobs/");
        assertThat(metrics())
                .contains("held{address=\"127.0.0.3\",resource=\"watches\"} 1000000.0")
                .doesNotContain("worker", "/jobs/");
    }

    @Test
    void nobody_is_named_among_equal_clients() {
        watch(connect("127.0.0.2"), "a", "/a/", 900);
        watch(connect("127.0.0.3"), "b", "/b/", 900);

        assertThat(usage.describeHolders().getFieldsMap()).isEmpty();
    }

    @Test
    void refused_connections_and_watches_are_counted() throws IOException {
        watch(connect("127.0.0.2"), "a", "/a/", 100_000);
        for (int i = 0; i < limiter.countMax(); i++) {
            connect("127.0.0.2");
        }

        assertThat(metrics())
                .contains("refusals_total{resource=\"connections\"} 1.0", "refusals_total{resource=\"watches\"} 1.0");
    }
}

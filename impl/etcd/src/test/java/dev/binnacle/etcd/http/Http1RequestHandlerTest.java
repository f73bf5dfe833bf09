package dev.binnacle.etcd.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.etcd.connection.EventLoopTurns;
import dev.binnacle.etcd.connection.InputGate;
import dev.binnacle.etcd.connection.SocketQueue;
import dev.binnacle.etcd.fixture.TestServer;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A connection whose first request has no response yet. */
class Http1RequestHandlerTest {
    private final List<HttpExchange> exchanges = new ArrayList<>();
    private final EmbeddedChannel connection = new EmbeddedChannel();
    private final LimitedHttpService service =
            new LimitedHttpService((request, exchange) -> exchanges.add(exchange), 1000, TestServer.ampleMemory());
    private final InputGate input = InputGate.forHttp1(new EventLoopTurns(connection.eventLoop(), () -> 0));

    Http1RequestHandlerTest() {
        connection
                .pipeline()
                .addLast(
                        input,
                        new HttpRequestDecoder(),
                        new HttpObjectAggregator(1000),
                        new Http1RequestHandler(
                                service,
                                new HttpClientIdentity(false, false, Optional.empty(), null),
                                input,
                                new Http1BodyLimiter(service)));
    }

    @BeforeEach
    void sendRequest() {
        connection.freezeTime();
        send("GET / HTTP/1.1\r\n\r\n");
    }

    private void send(String text) {
        connection.writeInbound(Unpooled.copiedBuffer(text, StandardCharsets.US_ASCII));
    }

    @Test
    void a_pending_request_is_answered_before_the_connection_closes() {
        var _ = connection.close();
        assertThat(connection.isOpen()).isTrue();

        exchanges.get(0).respond(HttpResponse.text(200, "done"));
        connection.runPendingTasks();

        FullHttpResponse response = connection.readOutbound();
        assertThat(response.status()).isEqualTo(HttpResponseStatus.OK);
        assertThat(connection.isOpen()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"1000, 0", "20, 600"})
    void pipelined_requests_wait_unread_beyond_a_limit_and_are_all_answered(int count, int bodyBytes) {
        send(("POST / HTTP/1.1\r\nContent-Length: " + bodyBytes + "\r\n\r\n" + "x".repeat(bodyBytes)).repeat(count));
        connection.pipeline().fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);
        assertThat(connection.config().isAutoRead()).isFalse();

        for (int i = 0; i <= count; i++) {
            exchanges.get(i).respond(HttpResponse.text(200, "done"));
            connection.runPendingTasks();
        }

        assertThat(connection.outboundMessages())
                .filteredOn(FullHttpResponse.class::isInstance)
                .hasSize(count + 1);
        assertThat(connection.isOpen()).isFalse();
    }

    @Test
    void a_forced_close_does_not_wait() {
        var _ = connection.close();
        SocketQueue.closeNow(connection);
        connection.runPendingTasks();

        assertThat(connection.isOpen()).isFalse();
        assertThat(exchanges.get(0).isComplete()).isTrue();
    }
}

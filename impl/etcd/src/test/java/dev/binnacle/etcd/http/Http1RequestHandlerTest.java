package dev.binnacle.etcd.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.etcd.fixture.TestServer;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** gRPC closes a connection during a request. */
class Http1RequestHandlerTest {
    private final List<HttpExchange> exchanges = new ArrayList<>();
    private final EmbeddedChannel connection = new EmbeddedChannel(new Http1RequestHandler(
            new LimitedHttpService((request, exchange) -> exchanges.add(exchange), 1000, TestServer.ampleMemory()),
            new HttpClientIdentity(false, Optional.empty(), null)));

    @BeforeEach
    void sendRequest() {
        connection.writeInbound(new DefaultFullHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.GET, "/"));
    }

    @Test
    void a_pending_request_is_answered_before_the_connection_closes() {
        var unused = connection.close();
        assertThat(connection.isOpen()).isTrue();

        exchanges.get(0).respond(HttpResponse.text(200, "done"));
        connection.runPendingTasks();

        FullHttpResponse response = connection.readOutbound();
        assertThat(response.status()).isEqualTo(HttpResponseStatus.OK);
        assertThat(connection.isOpen()).isFalse();
    }

    @Test
    void pipelined_requests_are_buffered_up_to_a_limit() {
        for (int i = 0; i < 3; i++) {
            connection.writeInbound(new DefaultFullHttpRequest(
                    HttpVersion.HTTP_1_1, HttpMethod.POST, "/", Unpooled.wrappedBuffer(new byte[600])));
        }

        FullHttpResponse response = connection.readOutbound();
        assertThat(response.status()).isEqualTo(HttpResponseStatus.BAD_REQUEST);
    }

    @Test
    void a_forced_close_does_not_wait() {
        var unused = connection.close();
        connection.writeOutbound("now");

        assertThat(connection.isOpen()).isFalse();
        assertThat(exchanges.get(0).isComplete()).isTrue();
    }
}

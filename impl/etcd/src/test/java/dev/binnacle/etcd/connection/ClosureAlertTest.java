package dev.binnacle.etcd.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.HexFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClosureAlertTest {
    private static final String HANDSHAKE = "16030300021515";
    private static final String DATA = "1703030000" + "1703030101" + "15".repeat(257);
    private static final String ALERT = "15030300020100";

    /** Returns what passes, in hex, and a dot for the end of the input. */
    private static String pass(String hex, int readBytes) {
        StringBuilder passed = new StringBuilder();
        EmbeddedChannel channel = new EmbeddedChannel(new ClosureAlert(), new ChannelInboundHandlerAdapter() {
            @Override
            public void channelRead(ChannelHandlerContext context, Object bytes) {
                passed.append(ByteBufUtil.hexDump((ByteBuf) bytes));
            }

            @Override
            public void userEventTriggered(ChannelHandlerContext context, Object event) {
                passed.append(InputGate.isEndOfInput(event) ? "." : "");
            }
        });
        ByteBuf input = Unpooled.wrappedBuffer(HexFormat.of().parseHex(hex));
        while (input.isReadable()) {
            channel.writeInbound(input.readRetainedSlice(Math.min(readBytes, input.readableBytes())));
        }
        return passed.toString();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 5, 7, 100, 1000})
    void an_alert_after_data_ends_the_input_however_the_records_are_read(int readBytes) {
        assertThat(pass(HANDSHAKE + DATA + ALERT + DATA, readBytes)).isEqualTo(HANDSHAKE + DATA + ".");
    }

    @ParameterizedTest
    @ValueSource(strings = {HANDSHAKE + ALERT, "47030300001703030000" + ALERT})
    void a_failed_handshake_and_a_connection_without_tls_pass_unchanged(String hex) {
        assertThat(pass(hex, 4)).isEqualTo(hex);
    }
}

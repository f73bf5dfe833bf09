package dev.binnacle.transport.codec;

import dev.binnacle.transport.HandshakeRefusal;
import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;

/**
 * The server's reply to a {@link Hello}.
 *
 * @param refusal null if the server accepts the connection
 * @param clusterId cluster of the server; 0 if it has none yet
 * @param memberId id of the server; 0 if it has none yet
 * @param introduction as in {@link Hello}
 */
public record HelloReply(@Nullable HandshakeRefusal refusal, long clusterId, long memberId, byte[] introduction) {
    private static final HandshakeRefusal[] REFUSALS = HandshakeRefusal.values();

    public void write(ByteBuf out) {
        out.writeByte(refusal == null ? 0 : 1 + refusal.ordinal());
        VarintCodec.writeFixed64(out, clusterId);
        VarintCodec.writeFixed64(out, memberId);
        out.writeBytes(introduction);
    }

    public static HelloReply read(ByteBuf in) throws FrameException {
        int code = VarintCodec.readByte(in);
        HandshakeRefusal refusal = code == 0 ? null : VarintCodec.enumConstant(REFUSALS, code - 1);
        return new HelloReply(
                refusal, VarintCodec.readFixed64(in), VarintCodec.readFixed64(in), VarintCodec.readRemaining(in));
    }
}

package dev.binnacle.transport.netty;

import dev.binnacle.raft.Message;
import dev.binnacle.transport.codec.FrameEncoder;
import dev.binnacle.transport.codec.FrameType;
import dev.binnacle.transport.codec.MessageCodec;
import dev.binnacle.transport.codec.VarintCodec;
import io.netty.buffer.ByteBuf;

/** A message or request in the queue of a {@link PeerChannel}. */
interface OutboundFrame {
    /** Returns the approximate size of the encoded frame. */
    long sizeBytes();

    /** Appends the encoded frame to {@code out}. Runs on the event loop of {@code connection}. */
    void encode(OutboundConnection connection, ByteBuf out);

    /** Called if the frame is not sent. */
    void onDropped(String reason);

    /** A Raft message. It may be dropped without notice, since Raft sends again what is still relevant. */
    record MessageFrame(Message message, byte[] stamp, long sizeBytes) implements OutboundFrame {
        MessageFrame(Message message, byte[] stamp) {
            this(message, stamp, stamp.length + MessageCodec.sizeBytes(message) + FrameEncoder.OVERHEAD_BYTES);
        }

        @Override
        public void encode(OutboundConnection connection, ByteBuf out) {
            boolean isStamped = stamp.length > 0;
            int start = connection.encoder.beginFrame(out, isStamped ? FrameType.STAMPED_MESSAGE : FrameType.MESSAGE);
            if (isStamped) {
                VarintCodec.writeBytes(out, stamp);
            }
            MessageCodec.encode(message, out);
            connection.encoder.endFrame(out, start);
        }

        @Override
        public void onDropped(String reason) {}
    }
}

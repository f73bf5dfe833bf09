package dev.binnacle.transport.codec;

import dev.binnacle.raft.ConfigurationChange;
import dev.binnacle.raft.Entry;
import dev.binnacle.raft.EntryKind;
import dev.binnacle.raft.Membership;
import dev.binnacle.raft.Message;
import dev.binnacle.raft.Message.AckedIndexNotice;
import dev.binnacle.raft.Message.AppendReply;
import dev.binnacle.raft.Message.AppendRequest;
import dev.binnacle.raft.Message.ForwardedChange;
import dev.binnacle.raft.Message.ForwardedProposals;
import dev.binnacle.raft.Message.Header;
import dev.binnacle.raft.Message.ReadIndexReply;
import dev.binnacle.raft.Message.ReadIndexRequest;
import dev.binnacle.raft.Message.SnapshotChunk;
import dev.binnacle.raft.Message.SnapshotReply;
import dev.binnacle.raft.Message.TimeoutNow;
import dev.binnacle.raft.Message.VoteReply;
import dev.binnacle.raft.Message.VoteRequest;
import dev.binnacle.raft.SnapshotMeta;
import io.netty.buffer.ByteBuf;
import java.util.ArrayList;
import java.util.List;

/**
 * Encodes and decodes {@link Message}s. Payloads are copied only once, between the message and the buffer.
 *
 * <p>Any input results in a message or a {@link FrameException}: the decoder compares each length with the available
 * bytes before it allocates memory, and checks the constraints of each message's constructor.
 */
public final class MessageCodec {
    private static final int ENTRY_BYTES_MIN = 4;
    /** Upper bound for the size of a message without payloads. */
    private static final int FIELDS_BYTES = 128;

    private static final EntryKind[] ENTRY_KINDS = EntryKind.values();
    private static final ConfigurationChange.Kind[] CHANGE_KINDS = ConfigurationChange.Kind.values();

    private MessageCodec() {}

    /** Appends {@code message} to {@code out}. */
    public static void encode(Message message, ByteBuf out) {
        message.deliver(new MessageEncoder(out));
    }

    /** Returns the approximate size of the encoded message. */
    public static long sizeBytes(Message message) {
        return FIELDS_BYTES + message.payloadBytes();
    }

    /** Decodes a message that must take up all of {@code in}. */
    public static Message decode(ByteBuf in) throws FrameException {
        MessageType type = MessageType.fromCode(VarintCodec.readByte(in));
        Header header = new Header(term(in), VarintCodec.readFixed64(in), VarintCodec.readFixed64(in));
        Message message = switch (type) {
            case VOTE_REQUEST -> readVoteRequest(header, in);
            case VOTE_REPLY -> readVoteReply(header, in);
            case APPEND_REQUEST -> readAppendRequest(header, in);
            case APPEND_REPLY -> readAppendReply(header, in);
            case SNAPSHOT_CHUNK -> readSnapshotChunk(header, in);
            case SNAPSHOT_REPLY -> readSnapshotReply(header, in);
            case ACKED_INDEX_NOTICE -> new AckedIndexNotice(header, index(in));
            case TIMEOUT_NOW -> new TimeoutNow(header);
            case FORWARDED_PROPOSALS -> readForwardedProposals(header, in);
            case FORWARDED_CHANGE -> readForwardedChange(header, in);
            case READ_INDEX_REQUEST -> readReadIndexRequest(header, in);
            case READ_INDEX_REPLY -> readReadIndexReply(header, in);
        };
        VarintCodec.requireEnd(in);
        return message;
    }

    private static VoteRequest readVoteRequest(Header header, ByteBuf in) throws FrameException {
        return new VoteRequest(header, index(in), term(in), VarintCodec.readFlag(in), VarintCodec.readFlag(in));
    }

    private static VoteReply readVoteReply(Header header, ByteBuf in) throws FrameException {
        return new VoteReply(header, VarintCodec.readFlag(in), VarintCodec.readFlag(in), index(in), term(in));
    }

    private static AppendRequest readAppendRequest(Header header, ByteBuf in) throws FrameException {
        long previousIndex = index(in);
        long previousTerm = term(in);
        int count = VarintCodec.readCount(in, ENTRY_BYTES_MIN);
        List<Entry> entries = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            long index = VarintCodec.readVarint(in, 1, "the index of an entry");
            long term = VarintCodec.readVarint(in, 1, "the term of an entry");
            EntryKind kind = VarintCodec.enumConstant(ENTRY_KINDS, VarintCodec.readByte(in));
            entries.add(new Entry(index, term, kind, VarintCodec.readBytes(in)));
        }
        return new AppendRequest(header, previousIndex, previousTerm, entries, index(in), VarintCodec.readVarint(in));
    }

    private static AppendReply readAppendReply(Header header, ByteBuf in) throws FrameException {
        return new AppendReply(
                header, VarintCodec.readFlag(in), index(in), index(in), term(in), VarintCodec.readVarint(in));
    }

    private static SnapshotChunk readSnapshotChunk(Header header, ByteBuf in) throws FrameException {
        long index = index(in);
        long term = term(in);
        List<Long> voters = readIds(in);
        List<Long> learners = readIds(in);
        for (long learner : learners) {
            if (voters.contains(learner)) {
                throw new FrameException("member " + Long.toHexString(learner) + " is both voter and learner");
            }
        }
        SnapshotMeta meta = new SnapshotMeta(index, term, new Membership(voters, learners));
        long offset = VarintCodec.readVarint(in, 0, "the offset of a chunk");
        return new SnapshotChunk(header, meta, offset, VarintCodec.readBytes(in), VarintCodec.readFlag(in));
    }

    private static List<Long> readIds(ByteBuf in) throws FrameException {
        int count = VarintCodec.readCount(in, Long.BYTES);
        List<Long> ids = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            ids.add(VarintCodec.readFixed64(in));
        }
        return ids;
    }

    private static SnapshotReply readSnapshotReply(Header header, ByteBuf in) throws FrameException {
        return new SnapshotReply(
                header, index(in), VarintCodec.readVarint(in, 0, "an offset"), VarintCodec.readFlag(in));
    }

    private static ForwardedProposals readForwardedProposals(Header header, ByteBuf in) throws FrameException {
        int count = VarintCodec.readCount(in, 1);
        List<byte[]> payloads = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            payloads.add(VarintCodec.readBytes(in));
        }
        return new ForwardedProposals(header, payloads);
    }

    private static ForwardedChange readForwardedChange(Header header, ByteBuf in) throws FrameException {
        ConfigurationChange.Kind kind = VarintCodec.enumConstant(CHANGE_KINDS, VarintCodec.readByte(in));
        return new ForwardedChange(
                header, new ConfigurationChange(kind, VarintCodec.readFixed64(in), VarintCodec.readBytes(in)));
    }

    private static ReadIndexRequest readReadIndexRequest(Header header, ByteBuf in) throws FrameException {
        return new ReadIndexRequest(header, VarintCodec.readVarint(in));
    }

    private static ReadIndexReply readReadIndexReply(Header header, ByteBuf in) throws FrameException {
        return new ReadIndexReply(
                header,
                VarintCodec.readVarint(in),
                VarintCodec.readVarint(in, ReadIndexReply.NO_INDEX, "a read index"));
    }

    private static long index(ByteBuf in) throws FrameException {
        return VarintCodec.readVarint(in, 0, "an index");
    }

    private static long term(ByteBuf in) throws FrameException {
        return VarintCodec.readVarint(in, 0, "a term");
    }
}

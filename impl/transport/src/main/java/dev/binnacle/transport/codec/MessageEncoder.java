package dev.binnacle.transport.codec;

import dev.binnacle.raft.Entry;
import dev.binnacle.raft.Message;
import dev.binnacle.raft.Message.AckedIndexNotice;
import dev.binnacle.raft.Message.AppendReply;
import dev.binnacle.raft.Message.AppendRequest;
import dev.binnacle.raft.Message.ForwardedChange;
import dev.binnacle.raft.Message.ForwardedProposals;
import dev.binnacle.raft.Message.ReadIndexReply;
import dev.binnacle.raft.Message.ReadIndexRequest;
import dev.binnacle.raft.Message.SnapshotChunk;
import dev.binnacle.raft.Message.SnapshotReply;
import dev.binnacle.raft.Message.TimeoutNow;
import dev.binnacle.raft.Message.VoteReply;
import dev.binnacle.raft.Message.VoteRequest;
import dev.binnacle.raft.SnapshotMeta;
import io.netty.buffer.ByteBuf;
import java.util.List;

/** Appends messages to a buffer: the type, the header, then the fields in the order of the record's components. */
record MessageEncoder(ByteBuf out) implements Message.Handler {
    private void writeHeader(MessageType type, Message message) {
        out.writeByte(type.ordinal());
        VarintCodec.writeVarint(out, message.term());
        VarintCodec.writeFixed64(out, message.from());
        VarintCodec.writeFixed64(out, message.to());
    }

    @Override
    public void onVoteRequest(VoteRequest message) {
        writeHeader(MessageType.VOTE_REQUEST, message);
        VarintCodec.writeVarint(out, message.lastIndex());
        VarintCodec.writeVarint(out, message.lastTerm());
        VarintCodec.writeFlag(out, message.isPreVote());
        VarintCodec.writeFlag(out, message.isTransfer());
    }

    @Override
    public void onVoteReply(VoteReply message) {
        writeHeader(MessageType.VOTE_REPLY, message);
        VarintCodec.writeFlag(out, message.isGranted());
        VarintCodec.writeFlag(out, message.isPreVote());
        VarintCodec.writeVarint(out, message.commitIndex());
        VarintCodec.writeVarint(out, message.commitTerm());
    }

    @Override
    public void onAppendRequest(AppendRequest message) {
        writeHeader(MessageType.APPEND_REQUEST, message);
        VarintCodec.writeVarint(out, message.previousIndex());
        VarintCodec.writeVarint(out, message.previousTerm());
        VarintCodec.writeVarint(out, message.entries().size());
        for (Entry entry : message.entries()) {
            VarintCodec.writeVarint(out, entry.index());
            VarintCodec.writeVarint(out, entry.term());
            out.writeByte(entry.kind().ordinal());
            VarintCodec.writeBytes(out, entry.payload());
        }
        VarintCodec.writeVarint(out, message.commitIndex());
        VarintCodec.writeVarint(out, message.readRound());
    }

    @Override
    public void onAppendReply(AppendReply message) {
        writeHeader(MessageType.APPEND_REPLY, message);
        VarintCodec.writeFlag(out, message.isAccepted());
        VarintCodec.writeVarint(out, message.index());
        VarintCodec.writeVarint(out, message.hintIndex());
        VarintCodec.writeVarint(out, message.hintTerm());
        VarintCodec.writeVarint(out, message.readRound());
    }

    @Override
    public void onSnapshotChunk(SnapshotChunk message) {
        writeHeader(MessageType.SNAPSHOT_CHUNK, message);
        SnapshotMeta meta = message.meta();
        VarintCodec.writeVarint(out, meta.index());
        VarintCodec.writeVarint(out, meta.term());
        writeIds(meta.membership().voters());
        writeIds(meta.membership().learners());
        VarintCodec.writeVarint(out, message.offset());
        VarintCodec.writeBytes(out, message.bytes());
        VarintCodec.writeFlag(out, message.isLast());
    }

    private void writeIds(List<Long> ids) {
        VarintCodec.writeVarint(out, ids.size());
        for (long id : ids) {
            VarintCodec.writeFixed64(out, id);
        }
    }

    @Override
    public void onSnapshotReply(SnapshotReply message) {
        writeHeader(MessageType.SNAPSHOT_REPLY, message);
        VarintCodec.writeVarint(out, message.snapshotIndex());
        VarintCodec.writeVarint(out, message.nextOffset());
        VarintCodec.writeFlag(out, message.isRestored());
    }

    @Override
    public void onAckedIndexNotice(AckedIndexNotice message) {
        writeHeader(MessageType.ACKED_INDEX_NOTICE, message);
        VarintCodec.writeVarint(out, message.ackedIndex());
    }

    @Override
    public void onTimeoutNow(TimeoutNow message) {
        writeHeader(MessageType.TIMEOUT_NOW, message);
    }

    @Override
    public void onForwardedProposals(ForwardedProposals message) {
        writeHeader(MessageType.FORWARDED_PROPOSALS, message);
        VarintCodec.writeVarint(out, message.payloads().size());
        for (byte[] payload : message.payloads()) {
            VarintCodec.writeBytes(out, payload);
        }
    }

    @Override
    public void onForwardedChange(ForwardedChange message) {
        writeHeader(MessageType.FORWARDED_CHANGE, message);
        out.writeByte(message.change().kind().ordinal());
        VarintCodec.writeFixed64(out, message.change().memberId());
        VarintCodec.writeBytes(out, message.change().context());
    }

    @Override
    public void onReadIndexRequest(ReadIndexRequest message) {
        writeHeader(MessageType.READ_INDEX_REQUEST, message);
        VarintCodec.writeVarint(out, message.readId());
    }

    @Override
    public void onReadIndexReply(ReadIndexReply message) {
        writeHeader(MessageType.READ_INDEX_REPLY, message);
        VarintCodec.writeVarint(out, message.readId());
        VarintCodec.writeVarint(out, message.index());
    }
}

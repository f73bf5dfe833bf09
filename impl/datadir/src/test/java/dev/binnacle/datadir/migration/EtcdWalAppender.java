package dev.binnacle.datadir.migration;

import com.google.protobuf.ByteString;
import dev.binnacle.etcd.api.PutRequest;
import dev.binnacle.etcd.datadir.RaftRequest;
import dev.binnacle.etcd.datadir.RequestHeader;
import dev.binnacle.etcd.datadir.WalEntry;
import dev.binnacle.etcd.datadir.WalHardState;
import dev.binnacle.etcd.datadir.WalRecord;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/** Continues the log of a recorded member, as etcd would have. */
final class EtcdWalAppender implements Closeable {
    private final RollingCrc32c checksum = new RollingCrc32c();
    private final DataOutputStream out;
    private long lastIndex;

    EtcdWalAppender(Path file) throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(file)).order(ByteOrder.LITTLE_ENDIAN);
        int end = 0;
        while (end < bytes.limit() && bytes.getLong(end) != 0) {
            int length = bytes.getInt(end);
            WalRecord record = WalRecord.parseFrom(bytes.slice(end + Long.BYTES, length));
            checksum.continueFrom(record.getCrc());
            if (record.getType() == EtcdWalReader.ENTRY) {
                lastIndex = WalEntry.parseFrom(record.getData()).getIndex();
            }
            end += Long.BYTES + ((length + 7) & ~7);
        }
        out = new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(file)));
        byte[] kept = new byte[end];
        bytes.get(0, kept);
        out.write(kept);
    }

    long lastIndex() {
        return lastIndex;
    }

    /** Appends an entry in which root puts a value of this size. */
    void put(long index, long term, int valueBytes) throws IOException {
        byte[] value = new byte[valueBytes];
        Arrays.fill(value, (byte) 1); // zeros would look like sectors that were never written
        RaftRequest request = RaftRequest.newBuilder()
                .setHeader(RequestHeader.newBuilder().setUsername("root").setAuthRevision(100))
                .setPut(PutRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8("added" + index))
                        .setValue(ByteString.copyFrom(value)))
                .build();
        var entry = WalEntry.newBuilder().setIndex(index).setTerm(term).setData(request.toByteString());
        EtcdMemberWriter.writeRecord(
                out, checksum, EtcdWalReader.ENTRY, entry.build().toByteString());
        lastIndex = index;
    }

    void commit(long index, long term) throws IOException {
        var state = WalHardState.newBuilder().setTerm(term).setCommit(index);
        EtcdMemberWriter.writeRecord(
                out, checksum, EtcdWalReader.HARD_STATE, state.build().toByteString());
    }

    @Override
    public void close() throws IOException {
        out.close();
    }
}

package dev.binnacle.replication.healing;

import dev.binnacle.raft.ServerIds;
import dev.binnacle.replication.config.Release;
import dev.binnacle.replication.lineage.Lineage;
import dev.binnacle.replication.storage.DataDirRecord.KnownDataDir;
import dev.binnacle.transport.PeerUrl;
import java.net.URI;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/**
 * What a member tells another one in a handshake. Later releases may append fields.
 *
 * @param own the data dir of the sender
 * @param isNew whether the sender began without data or was restored, and has never had contact with another member
 * @param expected the data dir with which the sender knows the receiver; its id is 0 if it knows none
 * @param hasReceiverStarted whether the sender's data says that the receiver has run before
 * @param peerUrl of the sender
 * @param restoreId of the sender's cluster
 * @param release of the sender
 * @param lineage of the sender's log
 */
record Introduction(
        KnownDataDir own,
        boolean isNew,
        KnownDataDir expected,
        boolean hasReceiverStarted,
        String peerUrl,
        long restoreId,
        Release release,
        Lineage lineage) {
    private static final int URL_BYTES_MAX = 400;
    private static final int FIXED_BYTES = 2 * (Integer.BYTES + Long.BYTES + 1) + Short.BYTES + Long.BYTES + 2;

    long serverIdOf(long memberId) {
        return ServerIds.of(memberId, own.generation());
    }

    /** None if the URL of the sender is not valid. */
    List<URI> urls() {
        try {
            URI url = URI.create(peerUrl);
            PeerUrl.requireValid(url);
            return List.of(url);
        } catch (IllegalArgumentException e) {
            return List.of();
        }
    }

    byte[] encode() {
        byte[] terms = lineage.encode();
        byte[] url = peerUrl.length() <= URL_BYTES_MAX ? peerUrl.getBytes(StandardCharsets.US_ASCII) : new byte[0];
        byte[] version = release.version().getBytes(StandardCharsets.US_ASCII);
        byte[] commit = release.commit().getBytes(StandardCharsets.US_ASCII);
        var out = ByteBuffer.allocate(FIXED_BYTES + url.length + version.length + commit.length + terms.length);
        out.putInt(own.generation()).putLong(own.id()).put((byte) (isNew ? 1 : 0));
        out.putInt(expected.generation()).putLong(expected.id()).put((byte) (hasReceiverStarted ? 1 : 0));
        out.putShort((short) url.length).put(url).putLong(restoreId);
        out.put((byte) version.length).put(version).put((byte) commit.length).put(commit);
        return out.put(terms).array();
    }

    /** Returns nothing if the bytes are malformed. */
    static Optional<Introduction> decode(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        try {
            KnownDataDir own = new KnownDataDir(in.getInt(), in.getLong());
            boolean isNew = in.get() != 0;
            KnownDataDir expected = new KnownDataDir(in.getInt(), in.getLong());
            boolean hasStarted = in.get() != 0;
            String url = text(in, Short.toUnsignedInt(in.getShort()));
            long restoreId = in.getLong();
            Release release =
                    new Release(text(in, Byte.toUnsignedInt(in.get())), text(in, Byte.toUnsignedInt(in.get())));
            return Lineage.decode(bytes, in.position())
                    .map(lineage ->
                            new Introduction(own, isNew, expected, hasStarted, url, restoreId, release, lineage));
        } catch (BufferUnderflowException e) {
            return Optional.empty();
        }
    }

    private static String text(ByteBuffer in, int length) {
        byte[] text = new byte[length];
        in.get(text);
        return new String(text, StandardCharsets.US_ASCII);
    }
}

package dev.binnacle.replication.healing;

import dev.binnacle.raft.ServerIds;
import dev.binnacle.replication.config.Release;
import dev.binnacle.replication.lineage.Lineage;
import dev.binnacle.replication.storage.DataDirRecord.KnownDataDir;
import dev.binnacle.statemachine.codec.CommandReader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What a member tells another one in a handshake. Later releases may append fields.
 *
 * @param own the data dir of the sender
 * @param isNew whether the sender began without data or was restored, and has never had contact with another member
 * @param expected the data dir with which the sender knows the receiver; its id is 0 if it knows none
 * @param hasReceiverStarted whether the sender's data says that the receiver has run before
 * @param peerUrl of the sender
 * @param history the restore id of the sender's cluster; 0 if its release sends none
 * @param release of the sender; unknown if it sends none
 * @param lineage of the sender's log; null from a release that neither sends nor reads stamps
 * @param checksLengths whether the sender knows frames with a checksum of their length; it needs a lineage
 */
record Introduction(
        KnownDataDir own,
        boolean isNew,
        KnownDataDir expected,
        boolean hasReceiverStarted,
        String peerUrl,
        long history,
        Release release,
        @Nullable Lineage lineage,
        boolean checksLengths) {
    private static final int URL_BYTES_MAX = 400;
    private static final byte CHECKS_LENGTHS = 1; // a bit of the byte after the lineage
    private static final int FIXED_BYTES = 2 * (Integer.BYTES + Long.BYTES + 1) + Short.BYTES;

    /** Stands for the empty introduction of a release whose data dirs have no id. */
    private static final Introduction OF_EARLIER_RELEASE = new Introduction(
            new KnownDataDir(0, 0), false, new KnownDataDir(0, 0), false, "", 0, Release.UNKNOWN, null, false);

    long serverIdOf(long memberId) {
        return ServerIds.of(memberId, own.generation());
    }

    byte[] encode() {
        byte[] terms = lineage == null ? new byte[0] : lineage.encode();
        byte[] features = checksLengths ? new byte[] {CHECKS_LENGTHS} : new byte[0];
        byte[] url = peerUrl.length() <= URL_BYTES_MAX ? peerUrl.getBytes(StandardCharsets.US_ASCII) : new byte[0];
        byte[] version = release.version().getBytes(StandardCharsets.US_ASCII);
        byte[] commit = release.commit().getBytes(StandardCharsets.US_ASCII);
        return ByteBuffer.allocate(FIXED_BYTES
                        + url.length
                        + Long.BYTES
                        + 2
                        + version.length
                        + commit.length
                        + terms.length
                        + features.length)
                .putInt(own.generation())
                .putLong(own.id())
                .put((byte) (isNew ? 1 : 0))
                .putInt(expected.generation())
                .putLong(expected.id())
                .put((byte) (hasReceiverStarted ? 1 : 0))
                .putShort((short) url.length)
                .put(url)
                .putLong(history)
                .put((byte) version.length)
                .put(version)
                .put((byte) commit.length)
                .put(commit)
                .put(terms)
                .put(features)
                .array();
    }

    /** Returns nothing if the bytes are malformed. */
    static Optional<Introduction> decode(byte[] bytes) {
        if (bytes.length == 0) {
            return Optional.of(OF_EARLIER_RELEASE);
        }
        ByteBuffer in = ByteBuffer.wrap(bytes);
        int urlBytes = bytes.length < FIXED_BYTES ? -1 : in.getShort(FIXED_BYTES - Short.BYTES);
        int restBytes = bytes.length - FIXED_BYTES - urlBytes;
        if (urlBytes < 0 || (restBytes != 0 && restBytes < Long.BYTES)) {
            return Optional.empty();
        }
        ByteBuffer names = ByteBuffer.wrap(bytes).position(Math.min(bytes.length, FIXED_BYTES + urlBytes + Long.BYTES));
        Release release = new Release(nextText(names), nextText(names));
        CommandReader rest = new CommandReader(bytes, names.position());
        Lineage lineage = Lineage.read(rest).orElse(null);
        boolean checksLengths = lineage != null && !rest.isAtEnd() && (rest.rawByte() & CHECKS_LENGTHS) != 0;
        return Optional.of(new Introduction(
                new KnownDataDir(in.getInt(), in.getLong()),
                in.get() != 0,
                new KnownDataDir(in.getInt(), in.getLong()),
                in.get() != 0,
                new String(bytes, FIXED_BYTES, urlBytes, StandardCharsets.US_ASCII),
                restBytes == 0 ? 0 : in.getLong(FIXED_BYTES + urlBytes),
                release,
                lineage,
                checksLengths));
    }

    /** Reads a byte with a length, and the text. Returns an empty text if it is missing or cut off. */
    private static String nextText(ByteBuffer in) {
        int length = in.hasRemaining() ? Byte.toUnsignedInt(in.get()) : 0;
        byte[] text = new byte[Math.min(length, in.remaining())];
        in.get(text);
        return text.length == length ? new String(text, StandardCharsets.US_ASCII) : "";
    }
}

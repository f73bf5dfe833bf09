package dev.binnacle.node.healing;

import dev.binnacle.datadir.DataDirRecord.KnownDataDir;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * What a member tells another one in a handshake. Later releases may append fields.
 *
 * @param own the data dir of the sender
 * @param isNew whether the sender began without data and has never had contact with another member
 * @param expected the data dir with which the sender knows the receiver; its id is 0 if it knows none
 * @param hasReceiverStarted whether the sender's data says that the receiver has run before
 * @param peerUrl of the sender
 */
record Introduction(
        KnownDataDir own, boolean isNew, KnownDataDir expected, boolean hasReceiverStarted, String peerUrl) {
    private static final int URL_BYTES_MAX = 400;
    private static final int FIXED_BYTES = 2 * (Integer.BYTES + Long.BYTES + 1) + Short.BYTES;

    /** Stands for the empty introduction of a release whose data dirs have no id. */
    private static final Introduction OF_EARLIER_RELEASE =
            new Introduction(new KnownDataDir(0, 0), false, new KnownDataDir(0, 0), false, "");

    byte[] encode() {
        byte[] url = peerUrl.length() <= URL_BYTES_MAX ? peerUrl.getBytes(StandardCharsets.US_ASCII) : new byte[0];
        return ByteBuffer.allocate(FIXED_BYTES + url.length)
                .putInt(own.generation())
                .putLong(own.id())
                .put((byte) (isNew ? 1 : 0))
                .putInt(expected.generation())
                .putLong(expected.id())
                .put((byte) (hasReceiverStarted ? 1 : 0))
                .putShort((short) url.length)
                .put(url)
                .array();
    }

    /** Returns nothing if the bytes are malformed. */
    static Optional<Introduction> decode(byte[] bytes) {
        if (bytes.length == 0) {
            return Optional.of(OF_EARLIER_RELEASE);
        }
        ByteBuffer in = ByteBuffer.wrap(bytes);
        int urlBytes = bytes.length < FIXED_BYTES ? -1 : in.getShort(FIXED_BYTES - Short.BYTES);
        if (urlBytes < 0 || FIXED_BYTES + urlBytes > bytes.length) {
            return Optional.empty();
        }
        return Optional.of(new Introduction(
                new KnownDataDir(in.getInt(), in.getLong()),
                in.get() != 0,
                new KnownDataDir(in.getInt(), in.getLong()),
                in.get() != 0,
                new String(bytes, FIXED_BYTES, urlBytes, StandardCharsets.US_ASCII)));
    }
}

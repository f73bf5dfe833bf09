package dev.binnacle.backup.format;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.airlift.compress.MalformedInputException;
import io.airlift.compress.zstd.ZstdCompressor;
import io.airlift.compress.zstd.ZstdDecompressor;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.ProviderException;
import java.util.Arrays;
import java.util.random.RandomGenerator;
import java.util.zip.CRC32C;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * What every file has around its content: its name, compression, encryption and a checksum. Big-endian:
 *
 * <pre>
 * magic:8 | version:1 | nameSize:2 | name | contentSize:4 | saltSize:1 | salt | payload | crc32c:4
 * </pre>
 */
final class Envelope {
    static final int SALT_BYTES = 16;

    private static final long MAGIC = 0x42494E4E_424B5550L; // BINNBKUP
    private static final byte VERSION = 1;
    private static final int FIXED_BYTES = Long.BYTES + 1 + Short.BYTES + Integer.BYTES + 1;
    private static final int TAG_BYTES = 16;

    /** A part ends with the first record that makes it too large, and no record has half of this. */
    private static final int CONTENT_BYTES_MAX = 256 << 20;

    private Envelope() {}

    /** @param content backed by an array */
    static byte[] seal(String name, ByteBuffer content, BackupKey key, RandomGenerator random) {
        byte[] nameBytes = name.getBytes(UTF_8);
        byte[] salt = new byte[key.encrypts() ? SALT_BYTES : 0];
        random.nextBytes(salt);
        int headerBytes = FIXED_BYTES + nameBytes.length + salt.length;
        ZstdCompressor compressor = new ZstdCompressor();
        int payloadBytesMax = compressor.maxCompressedLength(content.remaining());
        byte[] file = new byte[headerBytes + payloadBytesMax + TAG_BYTES + Integer.BYTES];
        ByteBuffer.wrap(file)
                .putLong(MAGIC)
                .put(VERSION)
                .putShort((short) nameBytes.length)
                .put(nameBytes)
                .putInt(content.remaining())
                .put((byte) salt.length)
                .put(salt);
        int end = headerBytes
                + compressor.compress(
                        content.array(),
                        content.arrayOffset() + content.position(),
                        content.remaining(),
                        file,
                        headerBytes,
                        payloadBytesMax);
        if (key.encrypts()) {
            try {
                end = crypt(Cipher.ENCRYPT_MODE, key.keyOfFile(salt), file, headerBytes, end);
            } catch (GeneralSecurityException e) {
                throw new AssertionError("every Java platform has AES-GCM", e);
            }
        }
        ByteBuffer.wrap(file).putInt(end, checksum(file, end));
        return Arrays.copyOf(file, end + Integer.BYTES);
    }

    /** Works in place, and returns the new end. Each file has a key of its own, so the nonce can be constant. */
    private static int crypt(int mode, SecretKeySpec key, byte[] file, int headerBytes, int end)
            throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, key, new GCMParameterSpec(TAG_BYTES * Byte.SIZE, new byte[12]));
        cipher.updateAAD(file, 0, headerBytes);
        return headerBytes + cipher.doFinal(file, headerBytes, end - headerBytes, file, headerBytes);
    }

    /** @throws DamagedBackupException unless these bytes were sealed under this name and with this key */
    static ByteBuffer open(String name, byte[] file, BackupKey key) throws IOException {
        int end = file.length - Integer.BYTES;
        if (end < FIXED_BYTES || ByteBuffer.wrap(file).getInt(end) != checksum(file, end)) {
            throw new DamagedBackupException(name, "is damaged or truncated: its checksum is wrong");
        }
        ByteBuffer header = ByteBuffer.wrap(file, 0, end);
        if (header.getLong() != MAGIC) {
            throw new DamagedBackupException(name, "is no file of a backup");
        }
        byte version = header.get();
        if (version != VERSION) {
            throw new IOException(name + " has format " + version + ", and this release reads format " + VERSION
                    + "; use the release that wrote it, or a newer one");
        }
        try {
            String writtenName = new String(get(header, Short.toUnsignedInt(header.getShort())), UTF_8);
            if (!writtenName.equals(name)) {
                throw new DamagedBackupException(
                        name, "is in the wrong place: it was written as " + writtenName.replaceAll("\\P{Graph}", "?"));
            }
            int contentBytes = header.getInt();
            byte[] salt = get(header, Byte.toUnsignedInt(header.get()));
            if (salt.length == 0 && !key.encrypts()) {
                return decompress(file, header.position(), end, contentBytes);
            }
            byte[] plain = file.clone();
            int plainEnd = crypt(Cipher.DECRYPT_MODE, key.keyOfFile(salt), plain, header.position(), end);
            return decompress(plain, header.position(), plainEnd, contentBytes);
        } catch (GeneralSecurityException | ProviderException e) {
            throw new DamagedBackupException(name, "was changed, or not written with the key of its timeline");
        } catch (BufferUnderflowException
                | MalformedInputException
                | IllegalArgumentException
                | IndexOutOfBoundsException
                | IllegalStateException e) {
            throw new DamagedBackupException(name, "is damaged: its content cannot be decompressed");
        }
    }

    private static ByteBuffer decompress(byte[] file, int from, int end, int contentBytes) {
        if (contentBytes < 0 || contentBytes > CONTENT_BYTES_MAX) {
            throw new IllegalArgumentException("invalid size");
        }
        byte[] content = new byte[contentBytes];
        if (new ZstdDecompressor().decompress(file, from, end - from, content, 0, contentBytes) != contentBytes) {
            throw new IllegalArgumentException("wrong size");
        }
        return ByteBuffer.wrap(content);
    }

    private static byte[] get(ByteBuffer bytes, int sizeBytes) {
        byte[] result = new byte[sizeBytes];
        bytes.get(result);
        return result;
    }

    private static int checksum(byte[] file, int end) {
        CRC32C crc = new CRC32C();
        crc.update(file, 0, end);
        return (int) crc.getValue();
    }
}

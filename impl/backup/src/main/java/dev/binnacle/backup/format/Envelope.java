package dev.binnacle.backup.format;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.airlift.compress.v3.MalformedInputException;
import io.airlift.compress.v3.zstd.ZstdJavaCompressor;
import io.airlift.compress.v3.zstd.ZstdJavaDecompressor;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.ProviderException;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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
    private static final byte VERSION = 2;

    /** In place of the size of the content: the payload is a sequence of {@code size:4 | file}. */
    private static final int MERGED = -1;

    private static final int FIXED_BYTES = Long.BYTES + 1 + Short.BYTES + Integer.BYTES + 1;
    private static final int TAG_BYTES = 16;

    /** A part ends with the first record that makes it too large, and no record has half of this. */
    private static final int CONTENT_BYTES_MAX = 256 << 20;

    private Envelope() {}

    /** Seals a file that has no secret. */
    static byte[] sealNote(String name, ByteBuffer content) {
        return seal(name, content, BackupKey.NONE, new byte[0]);
    }

    /** @param content backed by an array */
    static byte[] seal(String name, ByteBuffer content, BackupKey key, RandomGenerator random) {
        byte[] salt = new byte[key.encrypts() ? SALT_BYTES : 0];
        random.nextBytes(salt);
        return seal(name, content, key, salt);
    }

    private static ByteBuffer putHeader(byte[] file, byte[] name, int contentBytes, byte[] salt) {
        return ByteBuffer.wrap(file)
                .putLong(MAGIC)
                .put(VERSION)
                .putShort((short) name.length)
                .put(name)
                .putInt(contentBytes)
                .put((byte) salt.length)
                .put(salt);
    }

    private static byte[] seal(String name, ByteBuffer content, BackupKey key, byte[] salt) {
        byte[] nameBytes = name.getBytes(UTF_8);
        int headerBytes = FIXED_BYTES + nameBytes.length + salt.length;
        ZstdJavaCompressor compressor = new ZstdJavaCompressor();
        int payloadBytesMax = compressor.maxCompressedLength(content.remaining());
        byte[] file = new byte[headerBytes + payloadBytesMax + TAG_BYTES + Integer.BYTES];
        putHeader(file, nameBytes, content.remaining(), salt);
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

    /** Puts sealed files into one, as they are. */
    static byte[] merge(String name, List<byte[]> files) {
        byte[] nameBytes = name.getBytes(UTF_8);
        int payloadBytes =
                files.stream().mapToInt(each -> Integer.BYTES + each.length).sum();
        byte[] file = new byte[FIXED_BYTES + nameBytes.length + payloadBytes + Integer.BYTES];
        ByteBuffer bytes = putHeader(file, nameBytes, MERGED, new byte[0]);
        files.forEach(each -> bytes.putInt(each.length).put(each));
        bytes.putInt(checksum(file, bytes.position()));
        return file;
    }

    /** The files in a merged one, by the names under which they were sealed and in their order. */
    static Map<String, byte[]> split(String name, byte[] file) throws IOException {
        ByteBuffer bytes = afterName(name, file);
        Map<String, byte[]> files = new LinkedHashMap<>();
        try {
            if (bytes.getInt() != MERGED || bytes.get() != 0) {
                throw new DamagedBackupException(name, "is no merged file");
            }
            while (bytes.hasRemaining()) {
                byte[] each = get(bytes, bytes.getInt());
                files.put(getName(ByteBuffer.wrap(each).position(Long.BYTES + 1)), each);
            }
        } catch (BufferUnderflowException | IllegalArgumentException e) {
            throw new DamagedBackupException(name, "ends within one of its files");
        }
        return files;
    }

    /** Works in place, and returns the new end. Each file has a key of its own, so the nonce can be constant. */
    private static int crypt(int mode, SecretKeySpec key, byte[] file, int headerBytes, int end)
            throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, key, new GCMParameterSpec(TAG_BYTES * Byte.SIZE, new byte[12]));
        cipher.updateAAD(file, 0, headerBytes);
        return headerBytes + cipher.doFinal(file, headerBytes, end - headerBytes, file, headerBytes);
    }

    /**
     * Checks what needs no key, and returns the bytes between the name and the checksum.
     *
     * @throws DamagedBackupException unless these bytes were sealed under this name
     */
    static ByteBuffer afterName(String name, byte[] file) throws IOException {
        int end = file.length - Integer.BYTES;
        if (end < FIXED_BYTES || ByteBuffer.wrap(file).getInt(end) != checksum(file, end)) {
            throw new DamagedBackupException(name, "is damaged or truncated: its checksum is wrong");
        }
        ByteBuffer header = ByteBuffer.wrap(file, 0, end);
        if (header.getLong() != MAGIC) {
            throw new DamagedBackupException(name, "is no file of a backup");
        }
        byte version = header.get();
        if (version < 1 || version > VERSION) {
            throw new IOException(name + " has format " + version + ", and this release reads the formats up to "
                    + VERSION + "; use the release that wrote it, or a newer one");
        }
        if (Short.toUnsignedInt(header.getShort(header.position())) > end - FIXED_BYTES) {
            throw new DamagedBackupException(name, "ends within its header");
        }
        String writtenName = getName(header);
        if (!writtenName.equals(name)) {
            throw new DamagedBackupException(
                    name, "is in the wrong place: it was written as " + writtenName.replaceAll("\\P{Graph}", "?"));
        }
        return header;
    }

    private static String getName(ByteBuffer header) {
        return new String(get(header, Short.toUnsignedInt(header.getShort())), UTF_8);
    }

    static boolean isEncrypted(String name, byte[] file) throws IOException {
        ByteBuffer header = afterName(name, file);
        return header.get(header.position() + Integer.BYTES) != 0;
    }

    /** @throws DamagedBackupException unless these bytes were sealed under this name and with this key */
    static ByteBuffer open(String name, byte[] file, BackupKey key) throws IOException {
        ByteBuffer header = afterName(name, file);
        int end = header.limit();
        try {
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
        if (new ZstdJavaDecompressor().decompress(file, from, end - from, content, 0, contentBytes) != contentBytes) {
            throw new IllegalArgumentException("wrong size");
        }
        return ByteBuffer.wrap(content);
    }

    private static byte[] get(ByteBuffer bytes, int sizeBytes) {
        if (sizeBytes < 0 || sizeBytes > bytes.remaining()) {
            throw new BufferUnderflowException();
        }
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

package dev.binnacle.backup.format;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.storage.EtcdRecordCodec;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** The secret from which the key of each file is derived. Thread-safe. */
public final class BackupKey {
    /** For a backup that is not encrypted. */
    public static final BackupKey NONE = new BackupKey(new byte[1]);

    private static final int SECRET_BYTES_MIN = 32;
    private static final int FILE_BYTES_MAX = 64 << 10;
    private static final String HMAC = "HmacSHA256";
    private static final String REMEDY = "; create one with 'openssl rand -base64 32'";

    private final SecretKeySpec secret;

    private BackupKey(byte[] secret) {
        this.secret = new SecretKeySpec(secret, HMAC);
    }

    /** @param file empty for {@link #NONE} */
    public static BackupKey read(String file) throws IOException {
        if (file.isEmpty()) {
            return NONE;
        }
        byte[] bytes;
        try (InputStream in = Files.newInputStream(Path.of(file))) {
            bytes = in.readNBytes(FILE_BYTES_MAX + 1);
        } catch (NoSuchFileException e) {
            throw new IOException("there is no key file " + file + REMEDY, e);
        } catch (IOException e) {
            throw new IOException(
                    "cannot read the key file " + file + ": "
                            + (e instanceof AccessDeniedException ? "permission denied" : e.getMessage()),
                    e);
        }
        try {
            return of(bytes);
        } catch (IllegalArgumentException e) {
            throw new IOException("the key file " + file + " " + e.getMessage() + REMEDY, e);
        }
    }

    /** A key that is text stays the same if an editor changes its white space, line ends or encoding. */
    public static BackupKey of(byte[] content) {
        boolean isUtf16 = content.length > 1 && (content[0] ^ content[1]) == 1 && (content[0] | 1) == (byte) 0xff;
        String text = new String(content, isUtf16 ? UTF_16 : UTF_8).replaceAll("[\\s\\uFEFF]", "");
        byte[] secret = text.matches("\\p{Graph}*") ? text.getBytes(UTF_8) : content;
        if (secret.length < SECRET_BYTES_MIN || content.length > FILE_BYTES_MAX) {
            throw new IllegalArgumentException(
                    "has " + secret.length + " bytes, and needs " + SECRET_BYTES_MIN + " to " + FILE_BYTES_MAX);
        }
        return new BackupKey(secret);
    }

    public boolean encrypts() {
        return !equals(NONE);
    }

    /** Tells keys apart without telling anything about them; 0 for {@link #NONE}. */
    public long id() {
        return encrypts() ? ByteBuffer.wrap(derive("id", new byte[0])).getLong() | 1 : 0;
    }

    /** Tells two records apart; never 0. Without the secret, it tells nothing about the record. */
    public long fingerprint(MvccKeyValue record) {
        return ByteBuffer.wrap(derive("record", EtcdRecordCodec.encodeKeyValue(record)))
                                .getLong()
                        >>> 16
                | 1;
    }

    SecretKeySpec keyOfFile(byte[] salt) {
        return new SecretKeySpec(derive("file", salt), "AES");
    }

    private byte[] derive(String purpose, byte[] input) {
        try {
            Mac mac = Mac.getInstance(HMAC);
            mac.init(secret);
            mac.update((purpose + ":").getBytes(UTF_8));
            return mac.doFinal(input);
        } catch (GeneralSecurityException e) {
            throw new AssertionError("every Java platform has " + HMAC, e);
        }
    }
}

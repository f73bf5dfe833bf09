package dev.binnacle.store.auth;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32;

/**
 * Shows from two bcrypt hashes that a password was set again. Each hash has its own salt, so only the member that gets
 * the password can know that. It records the fact in the new salt, which every release and etcd store as it is: eight
 * bytes of the earlier hash's tag, four random bytes, and a checksum of these twelve.
 *
 * <p>The tag of any other hash is a digest of all of it. So hashes that an administrator has made with one salt for
 * several passwords have different tags. A tag depends on a random salt, and is of no use for guessing a password.
 */
public final class PasswordTag {
    private static final Pattern BCRYPT = Pattern.compile("\\$2[abxy]\\$[0-9]{2}\\$([./A-Za-z0-9]{22}).{31}");
    private static final String BCRYPT_DIGITS = "./ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789";
    private static final String BASE64_DIGITS = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
    private static final int CHECKED_BYTES = 12;

    private PasswordTag() {}

    /** Two hashes with equal tags are of the same password. Nothing follows from different tags. */
    public static long of(byte[] hash) {
        Matcher parts = BCRYPT.matcher(new String(hash, StandardCharsets.ISO_8859_1));
        if (parts.matches()) {
            ByteBuffer salt = ByteBuffer.wrap(decode(parts.group(1)));
            if (salt.getInt(CHECKED_BYTES) == checksum(salt.array())) {
                return salt.getLong(0);
            }
        }
        try {
            return ByteBuffer.wrap(MessageDigest.getInstance("SHA-256").digest(hash))
                    .getLong();
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every Java platform has SHA-256", e);
        }
    }

    /** Changes a random salt of 16 bytes for a further hash of the password of {@code earlierHash}. */
    public static void copy(byte[] earlierHash, byte[] salt) {
        ByteBuffer.wrap(salt).putLong(0, of(earlierHash)).putInt(CHECKED_BYTES, checksum(salt));
    }

    private static int checksum(byte[] salt) {
        CRC32 checksum = new CRC32();
        checksum.update(salt, 0, CHECKED_BYTES);
        return (int) checksum.getValue();
    }

    private static byte[] decode(String salt) {
        StringBuilder digits = new StringBuilder();
        salt.chars().forEach(digit -> digits.append(BASE64_DIGITS.charAt(BCRYPT_DIGITS.indexOf(digit))));
        return Base64.getDecoder().decode(digits.toString());
    }
}

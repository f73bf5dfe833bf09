package dev.binnacle.store.auth;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;

/**
 * Shows from two bcrypt hashes that a password was set again. Each hash has its own salt, so only the member that gets
 * the password can know that. It records the fact in the new salt, which every release and etcd store as it is: eight
 * bytes of the earlier hash's tag, four random bytes, and a checksum of these twelve.
 *
 * <p>The tag of any other hash consists of two checksums of all of it. So hashes that were made with one salt for
 * several passwords have different tags. A tag depends on a random salt, and is of no use for guessing a password.
 */
public final class PasswordTag {
    // A hash has 60 characters: its version and cost, as in "$2a$10$", the salt, and the digest.
    private static final int HASH_LENGTH = 60;
    private static final int SALT_START = 7;
    private static final int SALT_END = 29;

    private static final String BCRYPT_DIGITS = "./ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789";
    private static final String BASE64_DIGITS = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
    private static final int CHECKED_BYTES = 12;

    private PasswordTag() {}

    /** Two hashes with equal tags are of the same password. Nothing follows from different tags. */
    public static long of(byte[] hash) {
        String text = new String(hash, StandardCharsets.ISO_8859_1);
        String digits =
                text.length() == HASH_LENGTH && text.startsWith("$2") ? text.substring(SALT_START, SALT_END) : "";
        if (!digits.isEmpty() && digits.chars().allMatch(digit -> BCRYPT_DIGITS.indexOf(digit) >= 0)) {
            ByteBuffer salt = ByteBuffer.wrap(decode(digits));
            if (salt.getInt(CHECKED_BYTES) == checksum(salt.array())) {
                return salt.getLong(0);
            }
        }
        CRC32 high = new CRC32();
        CRC32C low = new CRC32C();
        high.update(hash);
        low.update(hash);
        return high.getValue() << Integer.SIZE | low.getValue();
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

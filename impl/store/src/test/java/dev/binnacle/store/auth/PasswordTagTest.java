package dev.binnacle.store.auth;

import static dev.binnacle.store.TestCommands.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.HexFormat;
import org.junit.jupiter.api.Test;

/** Stored hashes contain tags, so the numbers here must not change. They were computed without this code. */
class PasswordTagTest {
    private static final byte[] FIRST = hash("abcdefghijklmnopqrstuu");
    private static final long FIRST_TAG = 0x0315924a1807d0e3L;

    /** The salt with the tag of the first hash and the random bytes 0, in the digits of bcrypt. */
    private static final String NEXT_SALT = ".vUQQfeFyMK.....QpqWYu";

    private static byte[] hash(String salt) {
        return bytes("$2a$10$" + salt + "x".repeat(31));
    }

    @Test
    void the_tag_of_a_first_hash_is_its_crc32_and_its_crc32c() {
        assertThat(PasswordTag.of(FIRST)).isEqualTo(FIRST_TAG);
    }

    @Test
    void a_further_salt_has_the_tag_and_a_checksum() {
        byte[] salt = new byte[16];

        PasswordTag.copy(FIRST, salt);

        assertThat(HexFormat.of().formatHex(salt)).isEqualTo("0315924a1807d0e3000000004abb186b");
        assertThat(PasswordTag.of(hash(NEXT_SALT))).isEqualTo(FIRST_TAG);
    }

    @Test
    void a_salt_whose_checksum_does_not_fit_carries_no_tag() {
        String otherRandomBytes = NEXT_SALT.substring(0, 13) + "Z" + NEXT_SALT.substring(14);

        assertThat(PasswordTag.of(hash(otherRandomBytes))).isNotEqualTo(FIRST_TAG);
    }
}

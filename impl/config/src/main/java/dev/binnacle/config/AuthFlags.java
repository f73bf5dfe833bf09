package dev.binnacle.config;

import dev.binnacle.cli.GoDuration;
import dev.binnacle.config.MemberConfig.AuthSettings;
import dev.binnacle.config.MemberConfig.AuthSettings.SignedTokens;
import dev.binnacle.etcd.auth.PasswordHasher;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The flags {@code --auth-token}, {@code --auth-token-ttl}, {@code --bcrypt-cost} and {@code --root-password}. */
final class AuthFlags {
    private static final int BCRYPT_COST_MIN = 4;
    private static final int BCRYPT_COST_MAX = 31;
    private static final int BCRYPT_COST_DEFAULT = 10;
    private static final int PASSWORD_FILE_BYTES_MAX = 1 << 20;
    private static final String SIMPLE = "simple";
    private static final String JWT = "jwt";
    private static final List<String> OPTIONS = List.of("sign-method", "pub-key", "priv-key", "ttl");

    private AuthFlags() {}

    static AuthSettings read(FlagValues values) throws ConfigException {
        int cost = values.intFrom(0, "bcrypt-cost");
        boolean isPossible = cost >= BCRYPT_COST_MIN && cost <= BCRYPT_COST_MAX;
        return new AuthSettings(
                signedTokens(values.text("auth-token")),
                values.intOrDefault("auth-token-ttl"),
                isPossible ? cost : BCRYPT_COST_DEFAULT,
                rootPassword(values));
    }

    /** As in Bitnami's image, the file wins, and line breaks at its end do not count. */
    private static String rootPassword(FlagValues values) throws ConfigException {
        String file = values.text("root-password-file");
        String password;
        try {
            password = file.isEmpty() ? values.text("root-password") : readPassword(Path.of(file));
        } catch (IOException e) {
            throw ConfigException.invalid("--root-password-file: cannot read " + file + " ("
                    + e.getClass().getSimpleName() + ")");
        }
        if (password.isEmpty() && !file.isEmpty()) {
            throw ConfigException.invalid("--root-password-file: " + file + " is empty");
        }
        if (password.getBytes(StandardCharsets.UTF_8).length > PasswordHasher.BYTES_MAX) {
            throw ConfigException.invalid("the password of root is longer than " + PasswordHasher.BYTES_MAX + " bytes");
        }
        return password;
    }

    private static String readPassword(Path file) throws IOException, ConfigException {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(PASSWORD_FILE_BYTES_MAX + 1);
            if (bytes.length > PASSWORD_FILE_BYTES_MAX) {
                throw ConfigException.invalid("--root-password-file: " + file + " is larger than the limit of "
                        + (PASSWORD_FILE_BYTES_MAX >> 20) + " MiB");
            }
            int length = bytes.length;
            while (length > 0 && (bytes[length - 1] == '\n' || bytes[length - 1] == '\r')) {
                length--;
            }
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes, 0, length))
                    .toString();
        }
    }

    /** Returns nothing for simple tokens. */
    private static Optional<SignedTokens> signedTokens(String text) throws ConfigException {
        String[] parts = text.split(",", -1);
        if (text.equals(SIMPLE)) {
            return Optional.empty();
        }
        if (!parts[0].equals(JWT)) {
            throw invalidToken("it must be " + SIMPLE + " or start with " + JWT);
        }
        Map<String, String> options = new HashMap<>();
        for (String part : Arrays.asList(parts).subList(1, parts.length)) {
            String[] pair = part.split("=", 2);
            if (pair.length < 2 || !OPTIONS.contains(pair[0]) || options.put(pair[0], pair[1]) != null) {
                throw invalidToken("its options are " + String.join("=, ", OPTIONS) + "=, each given at most once");
            }
        }
        long ttlNs = GoDuration.parseNs(options.getOrDefault("ttl", "5m"))
                .filter(ns -> ns > 0)
                .orElseThrow(() -> invalidToken("ttl must be a duration such as 10m"));
        if (!options.containsKey("sign-method")) {
            throw invalidToken("sign-method is missing, such as sign-method=RS256");
        }
        return Optional.of(new SignedTokens(
                options.get("sign-method"),
                options.getOrDefault("pub-key", ""),
                options.getOrDefault("priv-key", ""),
                ttlNs / 1_000_000));
    }

    private static ConfigException invalidToken(String reason) {
        return ConfigException.invalid("--auth-token: " + reason);
    }
}

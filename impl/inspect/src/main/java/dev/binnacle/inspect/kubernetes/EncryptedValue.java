package dev.binnacle.inspect.kubernetes;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A value that the API server encrypted: {@code k8s:enc:PROVIDER:VERSION:KEY:} and the encrypted bytes.
 *
 * @param provider such as {@code aescbc}
 * @param keyName name of the key in the configuration of the API server, or of the KMS plugin
 */
record EncryptedValue(String provider, String version, String keyName, byte[] data) {
    private static final byte[] PREFIX = "k8s:enc:".getBytes(ISO_8859_1);
    private static final int HEADER_BYTES_MAX = 1024;
    /** k3s and RKE2 end the name of a key with the time of its rotation. */
    private static final Pattern HEADER =
            Pattern.compile("k8s:enc:([^:]*):([^:]*):([^:]*(?::\\d\\d:\\d\\d(?:Z|[+-]\\d\\d:\\d\\d))?):");

    static boolean isEncrypted(byte[] value) {
        return StoredValue.startsWith(value, PREFIX);
    }

    /** A name may contain colons, so those in {@code keys} are tried first. */
    static EncryptedValue of(byte[] value, EncryptionKeys keys) {
        String header = new String(value, 0, Math.min(value.length, HEADER_BYTES_MAX), ISO_8859_1);
        Matcher parts = HEADER.matcher(header);
        if (!parts.lookingAt()) {
            return new EncryptedValue("unknown", "", "", new byte[0]);
        }
        int nameStart = parts.start(3);
        int nameEnd = parts.end(3);
        for (int colon = header.indexOf(':', nameStart); colon >= 0; colon = header.indexOf(':', colon + 1)) {
            if (keys.has(parts.group(1), new String(value, nameStart, colon - nameStart, UTF_8))) {
                nameEnd = colon;
            }
        }
        String name = new String(value, nameStart, nameEnd - nameStart, UTF_8);
        return new EncryptedValue(
                parts.group(1), parts.group(2), name, Arrays.copyOfRange(value, nameEnd + 1, value.length));
    }

    /** Describes how the value is encrypted, and why {@code keys} do not open it. */
    String describe(EncryptionKeys keys) {
        if (provider.equals("kms")) {
            return "encrypted by the KMS " + version + " plugin '" + keyName
                    + "': only the API server can open it, through the plugin";
        }
        String reason = keys.has(provider, keyName)
                ? "the key of that name in the encryption configuration does not open it"
                : keys.isEmpty()
                        ? "--encryption-provider-config opens it"
                        : "the encryption configuration has no such key";
        return "encrypted with " + provider + ", key '" + keyName + "': " + reason;
    }
}

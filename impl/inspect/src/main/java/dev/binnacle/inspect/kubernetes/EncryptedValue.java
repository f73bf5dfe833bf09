package dev.binnacle.inspect.kubernetes;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.Arrays;

/**
 * A value that the API server encrypted: {@code k8s:enc:PROVIDER:VERSION:KEY:} and the encrypted bytes.
 *
 * @param provider such as {@code aescbc}
 * @param keyName name of the key in the configuration of the API server, or of the KMS plugin
 */
record EncryptedValue(String provider, String version, String keyName, byte[] data) {
    private static final byte[] PREFIX = "k8s:enc:".getBytes(ISO_8859_1);
    private static final int HEADER_BYTES_MAX = 1024;
    private static final int PARTS = 6;

    static boolean isEncrypted(byte[] value) {
        return StoredValue.startsWith(value, PREFIX);
    }

    static EncryptedValue of(byte[] value) {
        String header = new String(value, 0, Math.min(value.length, HEADER_BYTES_MAX), ISO_8859_1);
        String[] parts = header.split(":", PARTS);
        if (parts.length < PARTS) {
            return new EncryptedValue("unknown", "", "", new byte[0]);
        }
        int dataOffset = header.length() - parts[PARTS - 1].length();
        return new EncryptedValue(parts[2], parts[3], parts[4], Arrays.copyOfRange(value, dataOffset, value.length));
    }

    /** Describes how the value is encrypted, and why {@code keys} do not open it. */
    String describe(EncryptionKeys keys) {
        if (provider.equals("kms")) {
            return "encrypted by the KMS " + version + " plugin '" + keyName
                    + "': only the API server can open it, through the plugin";
        }
        String reason = keys.has(this)
                ? "the key of that name in the encryption configuration does not open it"
                : keys.isEmpty()
                        ? "--encryption-provider-config opens it"
                        : "the encryption configuration has no such key";
        return "encrypted with " + provider + ", key '" + keyName + "': " + reason;
    }
}

package dev.binnacle.backup.location;

import java.util.stream.Stream;

/**
 * How S3 is asked to encrypt each file.
 *
 * @param algorithm empty for the default of the bucket
 * @param kmsKeyId empty for the default key of the account
 */
public record ServerSideEncryption(String algorithm, String kmsKeyId) {
    public static final ServerSideEncryption NONE = new ServerSideEncryption("", "");

    private static final String KMS = "aws:kms";

    /**
     * Reads the values of {@code --backup-sse} and {@code --backup-sse-kms-key-id}. A key alone implies KMS.
     *
     * @throws IllegalArgumentException with the flag, the cause and the remedy
     */
    public static ServerSideEncryption parse(String algorithm, String kmsKeyId) {
        String key = kmsKeyId.strip();
        String wanted = algorithm.isBlank() && !key.isEmpty() ? KMS : algorithm.strip();
        String known = Stream.of("", "AES256", KMS, "aws:kms:dsse")
                .filter(wanted::equalsIgnoreCase)
                .findFirst()
                .orElseThrow(
                        () -> new IllegalArgumentException("--backup-sse must be AES256, aws:kms or aws:kms:dsse"));
        if (!key.isEmpty() && !known.startsWith(KMS)) {
            throw new IllegalArgumentException(
                    "AES256 uses no key of KMS; remove --backup-sse or --backup-sse-kms-key-id");
        }
        if (!key.matches("\\p{Graph}*")) {
            throw new IllegalArgumentException(
                    "--backup-sse-kms-key-id must be the id, the ARN or the alias of one key");
        }
        return new ServerSideEncryption(known, key);
    }

    boolean usesKms() {
        return algorithm.startsWith(KMS);
    }
}

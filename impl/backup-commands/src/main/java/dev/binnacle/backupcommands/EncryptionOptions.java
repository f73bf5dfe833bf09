package dev.binnacle.backupcommands;

import dev.binnacle.backup.location.BackupUrl;
import dev.binnacle.backup.location.ServerSideEncryption;
import java.io.IOException;
import picocli.CommandLine.Option;

/** The options for server-side encryption, for the commands that write to a backup. */
final class EncryptionOptions {
    @Option(
            names = "--backup-sse",
            paramLabel = "<algorithm>",
            description = "Server-side encryption in S3: AES256, aws:kms or aws:kms:dsse (default: $ETCD_BACKUP_SSE).")
    private String algorithm = System.getenv().getOrDefault("ETCD_BACKUP_SSE", "");

    @Option(
            names = "--backup-sse-kms-key-id",
            paramLabel = "<key>",
            description = "Key of KMS for that encryption (default: $ETCD_BACKUP_SSE_KMS_KEY_ID).")
    private String kmsKeyId = System.getenv().getOrDefault("ETCD_BACKUP_SSE_KMS_KEY_ID", "");

    BackupUrl applyTo(BackupUrl url) throws IOException {
        try {
            return url.with(ServerSideEncryption.parse(algorithm, kmsKeyId));
        } catch (IllegalArgumentException e) {
            throw new IOException(e.getMessage(), e);
        }
    }
}

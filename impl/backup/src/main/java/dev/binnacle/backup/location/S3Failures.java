package dev.binnacle.backup.location;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.security.cert.CertificateException;
import java.util.Set;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkException;

/** Explains the exceptions of the SDK, and tells those that may pass from those that need an operator. */
final class S3Failures {
    private static final Set<String> TRANSIENT_CODES = Set.of(
            "InternalError",
            "RequestTimeout",
            "OperationAborted",
            "BadDigest",
            "IncompleteBody",
            "KMS.ThrottlingException");
    private static final Set<String> UNSUPPORTED_CODES = Set.of("NotImplemented", "InvalidRequest", "InvalidArgument");

    private S3Failures() {}

    static String codeOf(AwsServiceException refusal) {
        AwsErrorDetails details = refusal.awsErrorDetails();
        return details == null || details.errorCode() == null ? "an error" : details.errorCode();
    }

    /** The text of an error of S3 can quote the request with its token, so only the code is passed on. */
    static IOException ofRefusal(AwsServiceException refusal, String action, BackupUrl url) {
        String code = codeOf(refusal);
        int status = refusal.statusCode();
        String message =
                "S3 answers " + action + " with " + code + " (HTTP " + status + ")" + remedy(code, action, url);
        if ((status >= 500 && status != 501)
                || status == 408
                || refusal.isThrottlingException()
                || TRANSIENT_CODES.contains(code)) {
            return new TransientTargetException(message, false);
        }
        return UNSUPPORTED_CODES.contains(code)
                ? new S3Listing.UnsupportedRequestException(message)
                : new IOException(message);
    }

    /** @param hasAnswered whether the server has answered before, which shows that the settings are right */
    static IOException ofClient(RuntimeException failure, boolean hasAnswered) {
        String message = "cannot reach S3: " + failure.getMessage();
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof AwsLogin.FailedException) {
                String reason = String.valueOf(cause.getMessage());
                return hasAnswered ? new TransientTargetException(reason, false) : new IOException(reason);
            }
            if (cause instanceof CertificateException) {
                return new IOException(
                        message + "; if a private authority has signed its certificate, name that in AWS_CA_BUNDLE");
            }
        }
        return failure instanceof SdkException || failure instanceof UncheckedIOException
                ? new TransientTargetException(message, !hasAnswered)
                : new IOException(message);
    }

    static String remedy(String code, String action, BackupUrl url) {
        return switch (code) {
            case "NoSuchBucket" -> "; create the bucket " + url.bucket();
            case "AccessDenied" ->
                "; allow s3:" + action + " for these credentials" + remedyOfEncryption(action, url.encryption());
            case "InvalidAccessKeyId", "SignatureDoesNotMatch", "ExpiredToken", "InvalidToken" ->
                "; check the credentials";
            case "RequestTimeTooSkewed" -> "; set the clock of this machine";
            case "PermanentRedirect", "AuthorizationHeaderMalformed" -> "; set AWS_REGION to that of the bucket";
            case "InvalidObjectState" -> "; bring the files back from the archive storage class";
            case "SecondLevelDomainForbidden", "PathStyleDomainForbidden" ->
                "; run 'aws configure set s3.addressing_style virtual'";
            case "KMS.NotFoundException", "KMS.DisabledException", "KMS.KMSInvalidStateException" ->
                "; the key of KMS must be enabled, and in the region of the bucket";
            default -> "";
        };
    }

    private static String remedyOfEncryption(String action, ServerSideEncryption encryption) {
        return switch (action) {
            case "GetObject" -> ", and kms:Decrypt if the bucket uses KMS";
            case "PutObject" ->
                (encryption.usesKms() ? ", and kms:GenerateDataKey" : "")
                        + "; if the policy of the bucket requires server-side encryption, set --backup-sse and"
                        + " --backup-sse-kms-key-id to what it requires";
            default -> "";
        };
    }
}

package dev.binnacle.backup.location;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.regions.providers.DefaultAwsRegionProviderChain;
import software.amazon.awssdk.services.s3.LegacyMd5Plugin;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;
import software.amazon.awssdk.services.s3.model.DeleteObjectsResponse;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.services.s3.model.ObjectIdentifier;
import software.amazon.awssdk.services.s3.model.S3Error;
import software.amazon.awssdk.services.s3.model.S3Object;

/**
 * A prefix in a bucket of S3. Credentials, region, endpoint and retries are those of the AWS SDK, from its variables
 * and files. Every file is small enough for one request, and nothing depends on conditional writes, so that other
 * servers with this API work, too.
 */
final class S3Target implements BackupTarget {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration SILENCE_MAX = Duration.ofSeconds(10);
    private static final Duration ATTEMPT_TIMEOUT = Duration.ofSeconds(45);

    private final BackupUrl url;
    private final String prefix;
    private volatile @Nullable S3Client client;

    private S3Target(BackupUrl url) {
        this.url = url;
        this.prefix = url.path().isEmpty() ? "" : url.path() + "/";
    }

    /** Its result type keeps the JVM from loading this class for a directory. */
    static BackupTarget at(BackupUrl url) {
        return new S3Target(url);
    }

    /** The SDK takes a second to load, and may ask the network for its region. */
    private synchronized S3Client client() {
        S3Client known = client;
        if (known == null) {
            Region region = region();
            known = builder(region).crossRegionAccessEnabled(true).build();
            if (known.serviceClientConfiguration().endpointOverride().isPresent()) {
                known.close(); // other servers seldom have a host name for each bucket
                known = builder(region).forcePathStyle(true).build();
            }
            client = known;
        }
        return known;
    }

    private static Region region() {
        try {
            return new DefaultAwsRegionProviderChain().getRegion();
        } catch (SdkClientException noneIsSet) {
            return Region.US_EAST_1; // other servers accept it, and AWS redirects to the region of the bucket
        }
    }

    /** Many other servers know only Content-MD5, and not the checksums that the SDK sends by default. */
    private static S3ClientBuilder builder(Region region) {
        return S3Client.builder()
                .region(region)
                .httpClientBuilder(UrlConnectionHttpClient.builder()
                        .connectionTimeout(CONNECT_TIMEOUT)
                        .socketTimeout(SILENCE_MAX))
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .serviceConfiguration(settings -> settings.chunkedEncodingEnabled(false))
                .addPlugin(LegacyMd5Plugin.create())
                .overrideConfiguration(settings -> settings.apiCallAttemptTimeout(ATTEMPT_TIMEOUT));
    }

    @Override
    public String url() {
        return url.toString();
    }

    /** A bucket with Object Lock requires the checksum. */
    @Override
    public void put(String name, byte[] bytes) throws IOException {
        try {
            String md5 = Base64.getEncoder()
                    .encodeToString(MessageDigest.getInstance("MD5").digest(bytes));
            client().putObject(
                            request -> request.bucket(url.bucket())
                                    .key(prefix + name)
                                    .contentMD5(md5),
                            RequestBody.fromBytes(bytes));
        } catch (SdkException | UncheckedIOException e) {
            throw explain("PutObject", e);
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every Java platform has MD5", e);
        }
    }

    @Override
    public byte[] get(String name) throws IOException {
        try {
            return client().getObjectAsBytes(
                            request -> request.bucket(url.bucket()).key(prefix + name))
                    .asByteArrayUnsafe();
        } catch (NoSuchKeyException e) {
            throw new NoSuchFileException(name);
        } catch (SdkException | UncheckedIOException e) {
            throw explain("GetObject", e);
        }
    }

    @Override
    public List<String> list(String folder, String startAfter) throws IOException {
        List<String> names = new ArrayList<>();
        try {
            for (S3Object file : client().listObjectsV2Paginator(request -> request.bucket(url.bucket())
                            .prefix(prefix + folder)
                            .startAfter(startAfter.isEmpty() ? null : prefix + startAfter))
                    .contents()) {
                String name = file.key().substring(prefix.length());
                if (name.compareTo(startAfter) > 0 && !name.endsWith("/")) {
                    names.add(name);
                }
            }
        } catch (SdkException | UncheckedIOException e) {
            throw explain("ListBucket", e);
        }
        names.sort(null);
        return names;
    }

    /** S3 answers with success also if it has refused some of the keys. */
    @Override
    public void delete(List<String> names) throws IOException {
        for (int from = 0; from < names.size(); from += PAGE_SIZE) {
            List<ObjectIdentifier> page = names.subList(from, Math.min(names.size(), from + PAGE_SIZE)).stream()
                    .map(name -> ObjectIdentifier.builder().key(prefix + name).build())
                    .toList();
            DeleteObjectsResponse response;
            try {
                response = client().deleteObjects(request -> request.bucket(url.bucket())
                        .delete(keys -> keys.objects(page).quiet(true)));
            } catch (SdkException | UncheckedIOException e) {
                throw explain("DeleteObject", e);
            }
            for (S3Error error : response.errors()) {
                if (!"NoSuchKey".equals(error.code())) {
                    throw new IOException("S3 does not delete " + error.key() + ": " + error.code());
                }
            }
        }
    }

    /** The text of an error of S3 can quote the request with its token, so only the code is passed on. */
    private IOException explain(String action, RuntimeException cause) {
        if (cause instanceof AwsServiceException refusal) {
            AwsErrorDetails details = refusal.awsErrorDetails();
            String code = details == null || details.errorCode() == null ? "an error" : details.errorCode();
            return new IOException("S3 answers " + action + " with " + code + " (HTTP " + refusal.statusCode() + ")"
                    + remedy(code, action));
        }
        String message = String.valueOf(cause.getMessage());
        return new IOException(
                message.contains("Unable to load credentials")
                        ? "there are no credentials for S3; set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or a"
                                + " profile or role of AWS"
                        : "cannot reach S3: " + message);
    }

    private String remedy(String code, String action) {
        return switch (code) {
            case "NoSuchBucket" -> "; create the bucket " + url.bucket();
            case "AccessDenied" -> "; allow s3:" + action + " for these credentials";
            case "InvalidAccessKeyId", "SignatureDoesNotMatch", "ExpiredToken", "InvalidToken" ->
                "; check the credentials";
            case "RequestTimeTooSkewed" -> "; set the clock of this machine";
            case "PermanentRedirect", "AuthorizationHeaderMalformed" -> "; set AWS_REGION to that of the bucket";
            case "InvalidObjectState" -> "; bring the files back from the archive storage class";
            default -> "";
        };
    }

    @Override
    public void close() {
        S3Client known = client;
        if (known != null) {
            known.close();
        }
    }
}

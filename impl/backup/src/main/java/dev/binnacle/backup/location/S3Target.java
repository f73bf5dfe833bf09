package dev.binnacle.backup.location;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.SdkHttpResponse;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.LegacyMd5Plugin;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;
import software.amazon.awssdk.services.s3.model.GetObjectRequest;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Request;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.services.s3.model.ObjectIdentifier;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.S3Error;

/**
 * A prefix in a bucket of S3, with the settings of the AWS command line. Every file is small enough for one request,
 * and nothing depends on conditional writes or on batch deletes, so that other servers with this API work, too.
 */
final class S3Target implements BackupTarget {
    private static final Duration ATTEMPT_TIMEOUT = Duration.ofSeconds(45);

    /** The statuses with which servers refuse a request that they do not know. */
    private static final Set<Integer> UNSUPPORTED = Set.of(400, 403, 404, 405, 411, 501);

    private final BackupUrl url;
    private final String prefix;
    private final Map<String, String> variables;
    private final Retries retries;
    private final S3Listing listing;
    private volatile @Nullable S3Client client;
    private volatile boolean hasAnswered;
    private volatile boolean hasBatchDelete = true;

    /** A request, and the checks of its response. */
    private interface S3Call<T> {
        T send(S3Client s3) throws IOException;
    }

    private S3Target(BackupUrl url, Map<String, String> variables, Retries retries) {
        this.url = url;
        this.prefix = url.path().isEmpty() ? "" : url.path() + "/";
        this.variables = variables;
        this.retries = retries;
        this.listing = new S3Listing(prefix, this::fetchPage);
    }

    /** Its result type keeps the JVM from loading this class for a directory. */
    static BackupTarget at(BackupUrl url, Map<String, String> variables, Retries retries) {
        return new S3Target(url, variables, retries);
    }

    /** The SDK takes a second to load, and may ask the network for its region. */
    private synchronized S3Client client() throws IOException {
        S3Client known = client;
        if (known == null) {
            AwsSettings settings = AwsSettings.read(variables);
            AwsHttpService.install(settings);
            Region region = settings.region();
            String style = settings.addressingStyle();
            known = builder(settings, region)
                    .forcePathStyle(style.equals("path"))
                    .accelerate(settings.isOn("use_accelerate_endpoint"))
                    .crossRegionAccessEnabled(true)
                    .build();
            if (known.serviceClientConfiguration().endpointOverride().isPresent()) {
                known.close(); // other servers seldom have a host name for each bucket
                known = builder(settings, region)
                        .forcePathStyle(!style.equals("virtual"))
                        .build();
            }
            client = known;
        }
        return known;
    }

    /** Many other servers know only Content-MD5, and not the checksums that the SDK sends by default. */
    private static S3ClientBuilder builder(AwsSettings settings, Region region) throws IOException {
        S3ClientBuilder builder = S3Client.builder()
                .region(region)
                .credentialsProvider(new AwsLogin(settings))
                .httpClient(AwsHttpService.clientFor(settings))
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .serviceConfiguration(service -> service.chunkedEncodingEnabled(false))
                .addPlugin(LegacyMd5Plugin.create())
                .overrideConfiguration(override -> override.apiCallAttemptTimeout(ATTEMPT_TIMEOUT));
        settings.endpoint().ifPresent(builder::endpointOverride);
        return settings.isOn("use_dualstack_endpoint") ? builder.dualstackEnabled(true) : builder;
    }

    /** @param action as a policy of AWS names it */
    private <T> T call(String action, S3Call<T> request) throws IOException {
        return retries.run(() -> {
            try {
                T response = request.send(client());
                hasAnswered = true;
                return response;
            } catch (NoSuchKeyException e) {
                throw new NoSuchFileException(url());
            } catch (AwsServiceException e) {
                hasAnswered = true;
                throw S3Failures.ofRefusal(e, action, url);
            } catch (SdkException | UncheckedIOException | IllegalArgumentException | IllegalStateException e) {
                throw S3Failures.ofClient(e, hasAnswered);
            }
        });
    }

    @Override
    public String url() {
        return url.toString();
    }

    @Override
    public boolean isBilled() {
        return true;
    }

    /** A bucket with Object Lock requires the checksum. */
    @Override
    public long put(String name, byte[] bytes) throws IOException {
        ServerSideEncryption encryption = url.encryption();
        PutObjectRequest request = PutObjectRequest.builder()
                .bucket(url.bucket())
                .key(prefix + name)
                .contentMD5(md5Of(bytes))
                .serverSideEncryption(encryption.algorithm().isEmpty() ? null : encryption.algorithm())
                .ssekmsKeyId(encryption.kmsKeyId().isEmpty() ? null : encryption.kmsKeyId())
                .build();
        RequestBody body = RequestBody.fromContentProvider(
                () -> new ByteArrayInputStream(bytes), bytes.length, "application/octet-stream");
        return timeOf(call("PutObject", s3 -> s3.putObject(request, body)).sdkHttpResponse());
    }

    private static String md5Of(byte[] bytes) {
        try {
            return Base64.getEncoder()
                    .encodeToString(MessageDigest.getInstance("MD5").digest(bytes));
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every Java platform has MD5", e);
        }
    }

    private static long timeOf(SdkHttpResponse response) {
        try {
            return response.firstMatchingHeader("Date")
                    .map(date -> DateTimeFormatter.RFC_1123_DATE_TIME.parse(date, Instant::from))
                    .map(Instant::toEpochMilli)
                    .orElse(UNKNOWN_TIME);
        } catch (DateTimeParseException e) {
            return UNKNOWN_TIME;
        }
    }

    @Override
    public byte[] get(String name) throws IOException {
        GetObjectRequest request = GetObjectRequest.builder()
                .bucket(url.bucket())
                .key(prefix + name)
                .build();
        return call("GetObject", s3 -> s3.getObjectAsBytes(request).asByteArrayUnsafe());
    }

    private ListObjectsV2Response fetchPage(ListObjectsV2Request request) throws IOException {
        ListObjectsV2Request inBucket = request.copy(next -> next.bucket(url.bucket()));
        return call("ListBucket", s3 -> S3Listing.requireComplete(s3.listObjectsV2(inBucket)));
    }

    @Override
    public void list(String folder, String startAfter, NameVisitor visitor) throws IOException {
        listing.list(folder, startAfter, visitor);
    }

    @Override
    public void listInAnyOrder(String folder, Consumer<String> visitor) throws IOException {
        listing.listInAnyOrder(folder, visitor);
    }

    @Override
    public List<String> topFolders(String start) throws IOException {
        return listing.topFolders(start);
    }

    @Override
    public void delete(List<String> names) throws IOException {
        for (int from = 0; from < names.size(); from += PAGE_SIZE) {
            List<String> page = names.subList(from, Math.min(names.size(), from + PAGE_SIZE));
            if (!hasBatchDelete || !deleteBatch(page)) {
                for (String name : page) {
                    deleteOne(name);
                }
                hasBatchDelete = false; // only now it is known that the refusal was about the kind of request
            }
        }
    }

    /** Returns false if the server refuses the request as a whole. It may also refuse single keys, with a success. */
    private boolean deleteBatch(List<String> names) throws IOException {
        List<ObjectIdentifier> keys = names.stream()
                .map(name -> ObjectIdentifier.builder().key(prefix + name).build())
                .toList();
        List<S3Error> errors = new ArrayList<>();
        boolean isSupported = call("DeleteObject", s3 -> {
            try {
                errors.addAll(s3.deleteObjects(request -> request.bucket(url.bucket())
                                .delete(batch -> batch.objects(keys).quiet(true)))
                        .errors());
                return true;
            } catch (AwsServiceException e) {
                if (UNSUPPORTED.contains(e.statusCode())) {
                    return false;
                }
                throw e;
            }
        });
        for (S3Error error : errors) {
            if (!"NoSuchKey".equals(error.code())) {
                throw new IOException("S3 does not delete " + error.key() + ": " + error.code()
                        + S3Failures.remedy(String.valueOf(error.code()), "DeleteObject", url));
            }
        }
        return isSupported;
    }

    /** Unlike AWS, Google Cloud Storage reports a key that does not exist. */
    private boolean deleteOne(String name) throws IOException {
        return call("DeleteObject", s3 -> {
            try {
                s3.deleteObject(request -> request.bucket(url.bucket()).key(prefix + name));
                return true;
            } catch (AwsServiceException e) {
                if (S3Failures.codeOf(e).equals("NoSuchKey")) {
                    return false;
                }
                throw e;
            }
        });
    }

    @Override
    public void close() {
        S3Client known = client;
        if (known != null) {
            known.close();
        }
    }
}

package dev.binnacle.backup.location;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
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
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.services.s3.model.ObjectIdentifier;
import software.amazon.awssdk.services.s3.model.S3Error;
import software.amazon.awssdk.services.s3.model.S3Object;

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
    private volatile @Nullable S3Client client;
    private volatile boolean hasBatchDelete = true;

    private S3Target(BackupUrl url, Map<String, String> variables) {
        this.url = url;
        this.prefix = url.path().isEmpty() ? "" : url.path() + "/";
        this.variables = variables;
    }

    /** Its result type keeps the JVM from loading this class for a directory. */
    static BackupTarget at(BackupUrl url, Map<String, String> variables) {
        return new S3Target(url, variables);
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
    private <T> T call(String action, Function<S3Client, T> request) throws IOException {
        try {
            return request.apply(client());
        } catch (NoSuchKeyException e) {
            throw new NoSuchFileException(url());
        } catch (SdkException | UncheckedIOException | IllegalArgumentException | IllegalStateException e) {
            throw explain(action, e);
        }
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
        String md5 = md5Of(bytes);
        return timeOf(call(
                        "PutObject",
                        s3 -> s3.putObject(
                                request -> request.bucket(url.bucket())
                                        .key(prefix + name)
                                        .contentMD5(md5),
                                RequestBody.fromContentProvider(
                                        () -> new ByteArrayInputStream(bytes),
                                        bytes.length,
                                        "application/octet-stream")))
                .sdkHttpResponse());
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
        return call(
                        "GetObject",
                        s3 -> s3.getObjectAsBytes(
                                request -> request.bucket(url.bucket()).key(prefix + name)))
                .asByteArrayUnsafe();
    }

    @Override
    public void list(String folder, String startAfter, NameVisitor visitor) throws IOException {
        String nextPage = null;
        do {
            String page = nextPage;
            ListObjectsV2Response response = call(
                    "ListBucket",
                    s3 -> s3.listObjectsV2(request -> request.bucket(url.bucket())
                            .prefix(prefix + folder)
                            .startAfter(startAfter.isEmpty() || page != null ? null : prefix + startAfter)
                            .continuationToken(page)));
            for (S3Object file : response.contents()) {
                String name = file.key().substring(prefix.length());
                if (name.compareTo(startAfter) > 0 && !name.endsWith("/") && !visitor.visit(name)) {
                    return;
                }
            }
            nextPage = Boolean.TRUE.equals(response.isTruncated()) ? response.nextContinuationToken() : null;
        } while (nextPage != null);
    }

    /** A page may have fewer entries than it could, also none. */
    @Override
    public List<String> topFolders(String start) throws IOException {
        List<String> folders = new ArrayList<>();
        return call("ListBucket", s3 -> {
            s3
                    .listObjectsV2Paginator(request ->
                            request.bucket(url.bucket()).prefix(prefix + start).delimiter("/"))
                    .commonPrefixes()
                    .stream()
                    .limit(PAGE_SIZE)
                    .forEach(folder -> folders.add(folder.prefix()
                            .substring(prefix.length(), folder.prefix().length() - 1)));
            return folders;
        });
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
                        + remedy(String.valueOf(error.code()), "DeleteObject"));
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
                if (codeOf(e).equals("NoSuchKey")) {
                    return false;
                }
                throw e;
            }
        });
    }

    private static String codeOf(AwsServiceException refusal) {
        AwsErrorDetails details = refusal.awsErrorDetails();
        return details == null || details.errorCode() == null ? "an error" : details.errorCode();
    }

    /** The text of an error of S3 can quote the request with its token, so only the code is passed on. */
    private IOException explain(String action, RuntimeException failure) {
        if (failure instanceof AwsServiceException refusal) {
            return new IOException("S3 answers " + action + " with " + codeOf(refusal) + " (HTTP "
                    + refusal.statusCode() + ")" + remedy(codeOf(refusal), action));
        }
        String remedy = "";
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof AwsLogin.FailedException) {
                return new IOException(cause.getMessage());
            }
            if (cause instanceof CertificateException) {
                remedy = "; if a private authority has signed its certificate, name that in AWS_CA_BUNDLE";
            }
        }
        return new IOException("cannot reach S3: " + failure.getMessage() + remedy);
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
            case "SecondLevelDomainForbidden", "PathStyleDomainForbidden" ->
                "; run 'aws configure set s3.addressing_style virtual'";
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

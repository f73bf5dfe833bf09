package dev.binnacle.backup.location;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The URL of a backup, {@code s3://BUCKET/PREFIX} or {@code file:///DIRECTORY}.
 *
 * @param bucket empty for a directory
 * @param path of the directory, or the prefix without a slash at either end
 * @param encryption of the files that are written there; it is no part of the text
 */
public record BackupUrl(String bucket, String path, ServerSideEncryption encryption) {
    private static final Pattern SCHEME = Pattern.compile("(?i)(s3://|file:/).*", Pattern.DOTALL);
    private static final Pattern BUCKET = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{1,254}");
    private static final Pattern ESCAPE = Pattern.compile("%[0-9A-Fa-f]{2}");

    /** S3 limits a key to 1,024 bytes, and the names of a backup need some of them. */
    private static final int PREFIX_BYTES_MAX = 800;

    public BackupUrl(String bucket, String path) {
        this(bucket, path, ServerSideEncryption.NONE);
    }

    /** Whether the text is meant as such a URL, valid or not. */
    public static boolean isUrl(String text) {
        return SCHEME.matcher(text.strip()).matches();
    }

    /**
     * Also takes the absolute path of a directory.
     *
     * @throws IllegalArgumentException with the cause and the remedy, but not the text, which may contain a secret
     */
    public static BackupUrl parse(String text) {
        String url = text.strip();
        String lowerCase = url.toLowerCase(Locale.ROOT);
        if (lowerCase.startsWith("s3://")) {
            return ofBucket(url.substring("s3://".length()));
        }
        if (url.startsWith("/")) {
            return ofDirectory(url);
        }
        if (!lowerCase.startsWith("file:/")) {
            throw new IllegalArgumentException("the URL of a backup is s3://BUCKET/PREFIX or file:///DIRECTORY; for"
                    + " another server than AWS, set the variable AWS_ENDPOINT_URL");
        }
        String path = url.substring("file:".length()).replaceFirst("^//(localhost)?(?=/)", "");
        if (path.startsWith("//")) {
            throw new IllegalArgumentException(
                    "the URL of a directory has three slashes and an absolute path, as in file:///mnt/backup");
        }
        boolean isEscaped = ESCAPE.matcher(path).replaceAll("").indexOf('%') < 0;
        return ofDirectory(isEscaped ? URLDecoder.decode(path.replace("+", "%2B"), UTF_8) : path);
    }

    private static BackupUrl ofDirectory(String path) {
        return new BackupUrl("", Path.of(path).normalize().toString());
    }

    private static BackupUrl ofBucket(String location) {
        String bucket = location.split("/", 2)[0];
        if (bucket.contains("@") || bucket.contains(":") || location.contains("?")) {
            throw new IllegalArgumentException("the URL of a backup has only a bucket and a prefix; credentials,"
                    + " region and server come from variables such as AWS_ACCESS_KEY_ID, AWS_REGION and"
                    + " AWS_ENDPOINT_URL");
        }
        if (!BUCKET.matcher(bucket).matches()) {
            throw new IllegalArgumentException("the URL of a backup needs the name of a bucket, as in s3://bucket/a");
        }
        String prefix =
                location.substring(bucket.length()).replaceAll("/+", "/").replaceAll("^/|/$", "");
        if (prefix.getBytes(UTF_8).length > PREFIX_BYTES_MAX) {
            throw new IllegalArgumentException(
                    "the prefix of a backup may have at most " + PREFIX_BYTES_MAX + " bytes");
        }
        return new BackupUrl(bucket, prefix);
    }

    /** @throws IllegalArgumentException for a directory, whose files would stay unencrypted */
    public BackupUrl with(ServerSideEncryption wanted) {
        if (bucket.isEmpty() && !wanted.equals(ServerSideEncryption.NONE)) {
            throw new IllegalArgumentException("--backup-sse and --backup-sse-kms-key-id work only with S3; to encrypt"
                    + " a backup in a directory, use --backup-key-file");
        }
        return new BackupUrl(bucket, path, wanted);
    }

    /** Returns at once: the first request connects. */
    public BackupTarget open() {
        return open(System.getenv());
    }

    BackupTarget open(Map<String, String> variables) {
        return open(variables, Retries.NONE);
    }

    /** @param variables of the environment; the SDK of AWS reads those that it knows from the process */
    public BackupTarget open(Map<String, String> variables, Retries retries) {
        return bucket.isEmpty() ? new DirectoryTarget(this, retries) : S3Target.at(this, variables, retries);
    }

    @Override
    public String toString() {
        return bucket.isEmpty() ? "file://" + path : "s3://" + bucket + (path.isEmpty() ? "" : "/" + path);
    }
}

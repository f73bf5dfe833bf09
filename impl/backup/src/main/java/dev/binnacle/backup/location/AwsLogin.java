package dev.binnacle.backup.location;

import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.ContainerCredentialsProvider;
import software.amazon.awssdk.auth.credentials.InstanceProfileCredentialsProvider;
import software.amazon.awssdk.auth.credentials.ProfileCredentialsProvider;
import software.amazon.awssdk.auth.credentials.SystemPropertyCredentialsProvider;
import software.amazon.awssdk.auth.credentials.WebIdentityTokenFileCredentialsProvider;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.utils.SdkAutoCloseable;

/**
 * Logs in as the AWS command line does: the first source of credentials that is configured counts. If it fails, its
 * reason is reported, whereas the default chain of the SDK would go on to another identity. Thread-safe.
 */
final class AwsLogin implements AwsCredentialsProvider, SdkAutoCloseable {
    /** Keys and tokens are longer than the words of a message, and paths begin with a slash. */
    private static final Pattern SECRET = Pattern.compile("(?<![\\w+/=.-])[\\w+=-][\\w+/=-]{31,}");

    private static final int REASON_CHARS_MAX = 600;
    private static final long PROFILE_CHECK_NS = 10_000_000_000L;

    private final AwsSettings settings;
    private @Nullable Source source;
    private @Nullable ProfileFile profiles;
    private long profilesReadNs;

    /** @param failure begins the message if it has no credentials */
    private record Source(String failure, AwsCredentialsProvider provider) {}

    /** The message has the source of the credentials and the reason, without secrets. */
    static final class FailedException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        FailedException(String message) {
            super(message);
        }
    }

    AwsLogin(AwsSettings settings) {
        this.settings = settings;
    }

    @Override
    public AwsCredentials resolveCredentials() {
        Source chosen = source();
        try {
            return chosen.provider.resolveCredentials();
        } catch (RuntimeException e) {
            close(); // the next attempt finds a profile that was created or repaired meanwhile
            throw new FailedException(chosen.failure + ": " + reasonOf(e));
        }
    }

    private synchronized Source source() {
        if (source == null) {
            source = choose();
        }
        return source;
    }

    private Source choose() {
        if (System.getProperty("aws.accessKeyId") != null) {
            return new Source(with("the system properties"), SystemPropertyCredentialsProvider.create());
        }
        if (settings.variable("AWS_ACCESS_KEY_ID").isPresent()) {
            return new Source(with("AWS_ACCESS_KEY_ID"), this::fromVariables);
        }
        if (settings.variable("AWS_WEB_IDENTITY_TOKEN_FILE").isPresent()) {
            return new Source(with("AWS_WEB_IDENTITY_TOKEN_FILE"), WebIdentityTokenFileCredentialsProvider.create());
        }
        if (Stream.of("aws_access_key_id", "role_arn", "sso_account_id", "login_session", "credential_process")
                .anyMatch(name -> settings.setting(name).isPresent())) {
            return new Source(
                    with("the profile '" + settings.profileName() + "'"),
                    ProfileCredentialsProvider.builder()
                            .profileFile(this::currentProfiles)
                            .profileName(settings.profileName())
                            .build());
        }
        if (settings.variable("AWS_CONTAINER_CREDENTIALS_RELATIVE_URI", "AWS_CONTAINER_CREDENTIALS_FULL_URI")
                .isPresent()) {
            return new Source(with("the role of the container"), ContainerCredentialsProvider.create());
        }
        return new Source(
                "there are no credentials for S3; set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or a profile or"
                        + " role of AWS. The role of this machine",
                InstanceProfileCredentialsProvider.create());
    }

    private static String with(String source) {
        return "cannot log in to S3 with " + source;
    }

    private AwsCredentials fromVariables() {
        String id = settings.variable("AWS_ACCESS_KEY_ID").orElseThrow();
        String secret = settings.variable("AWS_SECRET_ACCESS_KEY")
                .orElseThrow(() -> new IllegalStateException("AWS_SECRET_ACCESS_KEY is not set"));
        Optional<String> token = settings.variable("AWS_SESSION_TOKEN", "AWS_SECURITY_TOKEN");
        return token.isPresent()
                ? AwsSessionCredentials.create(id, secret, token.get())
                : AwsBasicCredentials.create(id, secret);
    }

    /** The SDK logs in again when it gets files that differ. */
    private synchronized ProfileFile currentProfiles() {
        if (profiles == null || System.nanoTime() - profilesReadNs > PROFILE_CHECK_NS) {
            profiles = settings.profiles();
            profilesReadNs = System.nanoTime();
        }
        return profiles;
    }

    private static String reasonOf(Throwable failure) {
        Set<String> messages = new LinkedHashSet<>();
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            String message = cause.getMessage() == null ? cause.getClass().getSimpleName() : cause.getMessage();
            if (messages.stream().noneMatch(earlier -> earlier.contains(message))) {
                messages.add(message);
            }
        }
        String reason = SECRET.matcher(String.join(": ", messages).replaceAll("\\s+", " "))
                .replaceAll("[hidden]");
        return reason.substring(0, Math.min(reason.length(), REASON_CHARS_MAX));
    }

    @Override
    public synchronized void close() {
        if (source != null && source.provider instanceof SdkAutoCloseable provider) {
            provider.close();
        }
        source = null;
        profiles = null;
    }
}

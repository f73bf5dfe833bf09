package dev.binnacle.backup.location;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.profiles.Profile;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.profiles.ProfileFileLocation;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.regions.providers.InstanceProfileRegionProvider;

/** The variables and the profile of the AWS command line, as far as the SDK for Java reads them otherwise or not. */
final class AwsSettings {
    private static final Set<String> ADDRESSING_STYLES = Set.of("auto", "path", "virtual");

    private final Map<String, String> variables;
    private final String profileName;

    private AwsSettings(Map<String, String> variables) {
        this.variables = variables;
        this.profileName = variable("AWS_PROFILE", "AWS_DEFAULT_PROFILE").orElse("default");
    }

    /**
     * Also passes two settings on to the SDK, which knows them by other names, for its endpoints and its logins.
     *
     * @throws IOException if the profile that a variable names does not exist
     */
    static AwsSettings read(Map<String, String> variables) throws IOException {
        AwsSettings settings = new AwsSettings(variables);
        settings.passOn("AWS_DEFAULT_PROFILE", "AWS_PROFILE", "aws.profile");
        settings.passOn("AWS_DEFAULT_REGION", "AWS_REGION", "aws.region");
        if (!settings.profileName.equals("default")
                && settings.profile().isEmpty()
                && settings.variable("AWS_ACCESS_KEY_ID").isEmpty()) {
            throw new IOException(
                    "there is no profile '" + settings.profileName + "' of AWS in " + settings.configPath() + " or "
                            + settings.credentialsPath() + "; correct AWS_PROFILE, or create the profile");
        }
        return settings;
    }

    private void passOn(String name, String nameInSdk, String property) {
        if (variable(nameInSdk).isEmpty()) {
            variable(name).ifPresent(value -> System.getProperties().putIfAbsent(property, value));
        }
    }

    /** The first of these variables that is set and not empty. */
    Optional<String> variable(String... names) {
        return Arrays.stream(names)
                .map(name -> variables.getOrDefault(name, "").strip())
                .filter(value -> !value.isEmpty())
                .findFirst();
    }

    String profileName() {
        return profileName;
    }

    private Path configPath() {
        return variable("AWS_CONFIG_FILE").map(this::pathOf).orElseGet(ProfileFileLocation::configurationFilePath);
    }

    private Path credentialsPath() {
        return variable("AWS_SHARED_CREDENTIALS_FILE")
                .map(this::pathOf)
                .orElseGet(ProfileFileLocation::credentialsFilePath);
    }

    Path pathOf(String text) {
        return text.startsWith("~/")
                ? Path.of(variable("HOME").orElse(System.getProperty("user.home")), text.substring(2))
                : Path.of(text);
    }

    /** Reads the files again, because their credentials may be replaced while a member runs. */
    ProfileFile profiles() {
        ProfileFile.Aggregator files = ProfileFile.aggregator();
        addIfPresent(files, credentialsPath(), ProfileFile.Type.CREDENTIALS);
        addIfPresent(files, configPath(), ProfileFile.Type.CONFIGURATION);
        return files.build();
    }

    private static void addIfPresent(ProfileFile.Aggregator files, Path file, ProfileFile.Type type) {
        if (Files.isRegularFile(file) && Files.isReadable(file)) {
            files.addFile(ProfileFile.builder().content(file).type(type).build());
        }
    }

    private Optional<Profile> profile() {
        return profiles().profile(profileName);
    }

    Optional<String> setting(String name) {
        return profile().flatMap(profile -> profile.property(name)).filter(value -> !value.isBlank());
    }

    /** One of the indented settings below {@code s3 =}. */
    private Optional<String> settingOfS3(String name) {
        return setting("s3." + name)
                .or(() -> setting("s3").stream()
                        .flatMap(String::lines)
                        .map(line -> line.split("=", 2))
                        .filter(words -> words.length == 2 && words[0].strip().equals(name))
                        .map(words -> words[1])
                        .findFirst())
                .map(value -> value.strip().toLowerCase(Locale.ROOT));
    }

    boolean isOn(String settingOfS3) {
        return settingOfS3(settingOfS3).equals(Optional.of("true"));
    }

    /** {@code auto}, {@code path} or {@code virtual}. */
    String addressingStyle() throws IOException {
        String style = settingOfS3("addressing_style").orElse("auto");
        if (!ADDRESSING_STYLES.contains(style)) {
            throw new IOException("addressing_style in the profile '" + profileName + "' of AWS is '" + style
                    + "'; write auto, path or virtual");
        }
        return style;
    }

    /** The SDK finds those of the profile itself. */
    Optional<URI> endpoint() throws IOException {
        Optional<String> url = variable("AWS_ENDPOINT_URL_S3", "AWS_ENDPOINT_URL");
        if (url.isPresent() && !url.get().matches("(?i)https?://\\S+")) {
            throw new IOException("AWS_ENDPOINT_URL must have the form https://HOST[:PORT] or http://HOST[:PORT]");
        }
        return url.map(URI::create);
    }

    Region region() {
        return variable("AWS_REGION", "AWS_DEFAULT_REGION")
                .or(() -> setting("region"))
                .or(() -> Optional.ofNullable(System.getProperty("aws.region")))
                .map(Region::of)
                .orElseGet(AwsSettings::regionOfMachine);
    }

    private static Region regionOfMachine() {
        try {
            return new InstanceProfileRegionProvider().getRegion();
        } catch (SdkClientException notAtAws) {
            return Region.US_EAST_1; // other servers accept it, and AWS redirects to the region of the bucket
        }
    }
}

package dev.binnacle.backup.location;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.regions.Region;

/** What {@link AwsSettings} reads from variables and files. */
@Isolated
class AwsProfileTest {
    private final SdkEnvironment environment = new SdkEnvironment();

    @TempDir
    Path directory = Path.of("set by JUnit");

    @AfterEach
    void restoreProperties() {
        environment.close();
    }

    /** @param variables as {@code NAME=VALUE}, with spaces between them */
    private AwsSettings read(String config, String variables) throws IOException {
        Files.writeString(directory.resolve("config"), config.replace(';', '\n'));
        Map<String, String> all = new HashMap<>(Map.of(
                "HOME",
                directory.toString(),
                "AWS_CONFIG_FILE",
                "~/config",
                "AWS_SHARED_CREDENTIALS_FILE",
                directory + "/credentials"));
        Pattern.compile("(\\S+)=(\\S*)")
                .matcher(variables)
                .results()
                .forEach(each -> all.put(each.group(1), each.group(2)));
        return AwsSettings.read(all);
    }

    @ParameterizedTest
    @CsvSource({
        "region = eu-west-3, AWS_REGION=eu-west-1 AWS_DEFAULT_REGION=eu-west-2, eu-west-1,",
        "region = eu-west-3, AWS_REGION= AWS_DEFAULT_REGION=eu-west-2, eu-west-2, eu-west-2",
        "region = eu-west-3, '', eu-west-3,",
        "region =, '', us-east-1,"
    })
    void the_region_is_that_of_a_variable_or_of_the_profile_and_the_sdk_learns_its_older_name(
            String setting, String variables, String region, @Nullable String passedOn) throws IOException {
        assertThat(read("[default];" + setting, variables).region()).isEqualTo(Region.of(region));
        assertThat(System.getProperty("aws.region")).isEqualTo(passedOn);
    }

    @Test
    void a_system_property_names_the_region_if_nothing_else_does() throws IOException {
        System.setProperty("aws.region", "eu-north-1");

        assertThat(read("", "").region()).isEqualTo(Region.EU_NORTH_1);
    }

    @Test
    void a_profile_has_the_settings_of_both_files_and_the_sdk_learns_its_name() throws IOException {
        Files.writeString(directory.resolve("credentials"), "[backup]\naws_access_key_id = a");

        AwsSettings settings = read("[profile backup];region = b", "AWS_DEFAULT_PROFILE=backup");

        assertThat(settings.setting("aws_access_key_id")).contains("a");
        assertThat(settings.setting("region")).contains("b");
        assertThat(System.getProperty("aws.profile")).isEqualTo("backup");
    }

    @Test
    void a_profile_that_does_not_exist_is_refused_unless_variables_have_the_credentials() throws IOException {
        assertThat(read("", "AWS_PROFILE=backup AWS_ACCESS_KEY_ID=a").profileName())
                .isEqualTo("backup");
        assertThatIOException()
                .isThrownBy(() -> read("", "AWS_PROFILE=backup"))
                .withMessageStartingWith("there is no profile 'backup' of AWS in " + directory + "/config or "
                        + directory + "/credentials;");
    }

    @ParameterizedTest
    @CsvSource({
        "s3 =;  other = 1;  use_accelerate_endpoint = True, true",
        "s3 =;  use_accelerate_endpoint = false;  other = true, false",
        "s3 =;  other = true, false",
        "s3 = use_accelerate_endpoint = true, true",
        "use_accelerate_endpoint = true, false"
    })
    void a_switch_is_on_only_below_the_settings_of_s3(String settings, boolean isOn) throws IOException {
        assertThat(read("[default];" + settings, "").isOn("use_accelerate_endpoint"))
                .isEqualTo(isOn);
    }

    @Test
    void an_unknown_addressing_style_is_refused() throws IOException {
        assertThat(read("", "").addressingStyle()).isEqualTo("auto");
        assertThatIOException()
                .isThrownBy(() ->
                        read("[default];s3 =;  addressing_style = dns", "").addressingStyle())
                .withMessage("addressing_style in the profile 'default' of AWS is 'dns'; write auto, path or virtual");
    }

    @Test
    void the_endpoint_of_s3_comes_before_that_of_all_services() throws IOException {
        assertThat(read("", "").endpoint()).isEmpty();
        assertThat(read("", "AWS_ENDPOINT_URL=http://a AWS_ENDPOINT_URL_S3=http://b")
                        .endpoint())
                .contains(URI.create("http://b"));
    }

    @ParameterizedTest
    @CsvSource({
        "ca_bundle = ~/b, AWS_CA_BUNDLE=~/a REQUESTS_CA_BUNDLE=~/c, a: there is no such file",
        "ca_bundle = ~/b, REQUESTS_CA_BUNDLE=~/c, b: there is no such file",
        "'', REQUESTS_CA_BUNDLE=~/empty SSL_CERT_FILE=~/config, empty: it has no certificate"
    })
    void the_first_bundle_of_authorities_that_is_named_must_have_one(String setting, String variables, String problem)
            throws IOException {
        Files.createFile(directory.resolve("empty"));
        AwsSettings settings = read("[default];" + setting, variables);

        assertThatIOException()
                .isThrownBy(() -> AwsHttpService.clientFor(settings))
                .withMessageStartingWith("cannot read the authorities for S3 from " + directory + "/" + problem);
    }

    @ParameterizedTest
    @ValueSource(strings = {"missing", "empty"})
    void the_authorities_of_other_programs_only_add_to_those_of_the_jdk(String file) throws IOException {
        Files.createFile(directory.resolve("empty"));

        assertThat(AwsHttpService.clientFor(read("", "SSL_CERT_FILE=~/" + file)))
                .isNotNull();
    }
}

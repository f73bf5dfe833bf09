package dev.binnacle.backup.location;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;

/** Every endpoint that the SDK could ask for credentials is a server of the test, or turned off. */
@Isolated
class AwsLoginTest {
    private final SdkEnvironment environment = new SdkEnvironment();
    private final FakeS3 server;
    private final Map<String, String> variables;

    @TempDir
    Path directory = Path.of("set by JUnit");

    AwsLoginTest() throws IOException {
        server = new FakeS3(null);
        variables = server.variables();
        System.setProperty("aws.region", "us-east-1");
        System.setProperty("aws.endpointUrl", server.endpoint());
        System.setProperty("aws.containerServiceEndpoint", server.endpoint());
        System.setProperty("aws.containerCredentialsFullUri", server.endpoint() + "/role");
    }

    @AfterEach
    void stop() {
        server.close();
        environment.close();
    }

    private AwsCredentials credentials() throws IOException {
        try (AwsLogin login = new AwsLogin(AwsSettings.read(variables))) {
            return login.resolveCredentials();
        }
    }

    private void writeProfile(String settings) throws IOException {
        variables.remove("AWS_ACCESS_KEY_ID");
        variables.put(
                "AWS_CONFIG_FILE",
                Files.writeString(directory.resolve("config"), "[default]\n" + settings)
                        .toString());
    }

    @Test
    void system_properties_come_before_variables_and_these_may_have_a_session() throws IOException {
        assertThat(credentials()).isEqualTo(AwsBasicCredentials.create("key-of-variable", "secret"));

        variables.put("AWS_SECURITY_TOKEN", "token");
        assertThat(credentials()).isEqualTo(AwsSessionCredentials.create("key-of-variable", "secret", "token"));

        System.setProperty("aws.accessKeyId", "key-of-property");
        System.setProperty("aws.secretAccessKey", "secret");
        assertThat(credentials().accessKeyId()).isEqualTo("key-of-property");
    }

    @ParameterizedTest
    @CsvSource({
        "AWS_WEB_IDENTITY_TOKEN_FILE, cannot log in to S3 with AWS_WEB_IDENTITY_TOKEN_FILE: ",
        "AWS_CONTAINER_CREDENTIALS_FULL_URI, cannot log in to S3 with the role of the container: ",
        "OTHER, there are no credentials for S3; set AWS_ACCESS_KEY_ID"
    })
    void the_failure_of_the_first_configured_source_is_reported(String variable, String message) {
        variables.remove("AWS_ACCESS_KEY_ID");
        variables.put(variable, "/role");
        System.setProperty("aws.webIdentityTokenFile", directory + "/missing");

        assertThatThrownBy(this::credentials)
                .isInstanceOf(AwsLogin.FailedException.class)
                .hasMessageStartingWith(message);
    }

    @Test
    void a_profile_that_is_repaired_after_a_failure_is_used() throws IOException {
        writeProfile("aws_access_key_id = a");
        try (AwsLogin login = new AwsLogin(AwsSettings.read(variables))) {
            assertThatThrownBy(login::resolveCredentials).hasMessageContaining("with the profile 'default'");

            writeProfile("aws_access_key_id = b\naws_secret_access_key = c");
            assertThat(login.resolveCredentials().accessKeyId()).isEqualTo("b");

            writeProfile("");
            assertThat(login.resolveCredentials().accessKeyId())
                    .as("the files are not read each time")
                    .isEqualTo("b");
        }
    }

    @Test
    void a_reason_has_each_cause_once_and_hides_what_may_be_a_secret() throws IOException {
        writeProfile("credential_process = sh -c 'echo refused " + "x".repeat(32) + " >&2 && false'");

        assertThatThrownBy(this::credentials)
                .hasMessageContaining("Failed to refresh process-based credentials.: Command returned")
                .hasMessageContaining("refused [hidden]")
                .hasMessageNotContaining("xxx");
    }

    @Test
    void a_long_reason_is_cut() throws IOException {
        writeProfile("credential_process = sh -c 'echo " + "word ".repeat(200) + " >&2 && false'");

        assertThatThrownBy(this::credentials)
                .message()
                .hasSize("cannot log in to S3 with the profile 'default': ".length() + 600);
    }
}

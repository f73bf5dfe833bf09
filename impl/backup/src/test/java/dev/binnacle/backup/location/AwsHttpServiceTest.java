package dev.binnacle.backup.location;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated
class AwsHttpServiceTest {
    private final SdkEnvironment environment = new SdkEnvironment();
    private final FakeS3 server;

    AwsHttpServiceTest() throws IOException {
        server = new FakeS3(null);
    }

    @AfterEach
    void stop() throws IOException {
        AwsHttpService.install(AwsSettings.read(server.variables()));
        server.close();
        environment.close();
    }

    @Test
    void no_connection_waits_for_ever() throws IOException {
        ProxyVariables proxies = new ProxyVariables(AwsSettings.read(server.variables()));

        HttpURLConnection connection = AwsHttpService.connect(URI.create(server.endpoint()), proxies, Optional.empty());

        assertThat(connection.getConnectTimeout()).isEqualTo(3_000);
        assertThat(connection.getReadTimeout()).isEqualTo(10_000);
    }

    @Test
    void the_clients_with_which_the_sdk_logs_in_get_the_settings_of_the_target() throws IOException {
        AwsHttpService.install(AwsSettings.read(server.variables()));
        assertThat(new AwsHttpService().createHttpClientBuilder().build()).isNotNull();
        Map<String, String> variables = server.variables();
        variables.put("AWS_CA_BUNDLE", "/no/such/file");

        try (BackupTarget target = BackupUrl.parse("s3://bucket/a").open(variables)) {
            assertThatIOException().isThrownBy(() -> target.get("file")).withMessageContaining("/no/such/file");
        }

        assertThatThrownBy(new AwsHttpService().createHttpClientBuilder()::build)
                .hasMessageContaining("/no/such/file");
        assertThat(System.getProperty("software.amazon.awssdk.http.service.impl"))
                .isEqualTo(AwsHttpService.class.getName());
    }
}

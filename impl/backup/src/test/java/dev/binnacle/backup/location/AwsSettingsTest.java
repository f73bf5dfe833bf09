package dev.binnacle.backup.location;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The variables and the profile of the AWS command line. Every request goes to a server of the test. */
class AwsSettingsTest {
    private static final String PASSWORD = "password";

    @TempDir
    Path directory = Path.of("set by JUnit");

    private final List<FakeS3> servers = new ArrayList<>();

    @AfterEach
    void stopServers() {
        servers.forEach(FakeS3::close);
    }

    private FakeS3 server(@Nullable SSLContext tls) throws IOException {
        servers.add(new FakeS3(tls));
        return servers.getLast();
    }

    private static void write(Map<String, String> variables) throws IOException {
        try (BackupTarget target = BackupUrl.parse("s3://bucket/a").open(variables)) {
            target.put("file", new byte[1]);
        }
    }

    private Map<String, String> withProfile(FakeS3 server, String settings) throws IOException {
        Map<String, String> variables = server.variables();
        variables.remove("AWS_ACCESS_KEY_ID");
        variables.put("AWS_PROFILE", "backup");
        variables.put(
                "AWS_CONFIG_FILE",
                Files.writeString(directory.resolve("config"), "[profile backup]\n" + settings)
                        .toString());
        return variables;
    }

    /** Writes the certificate to the file {@code authority}. */
    private SSLContext privateCertificate() throws IOException, InterruptedException, GeneralSecurityException {
        Path file = directory.resolve("keys.p12");
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString(), "-keystore", file.toString()));
        command.addAll(
                List.of(("-genkeypair -alias s3 -keyalg EC -dname CN=s3 -ext san=ip:127.0.0.1 -storepass " + PASSWORD)
                        .split(" ", -1)));
        assertThat(new ProcessBuilder(command).start().waitFor()).isZero();
        KeyStore keys = KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
        Files.writeString(
                directory.resolve("authority"),
                "-----BEGIN CERTIFICATE-----\n"
                        + Base64.getMimeEncoder()
                                .encodeToString(keys.getCertificate("s3").getEncoded())
                        + "\n-----END CERTIFICATE-----\n");
        KeyManagerFactory managers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        managers.init(keys, PASSWORD.toCharArray());
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(managers.getKeyManagers(), null, null);
        return context;
    }

    @Test
    @Tag("full")
    void a_private_authority_is_trusted_only_if_it_is_named()
            throws IOException, InterruptedException, GeneralSecurityException {
        FakeS3 server = server(privateCertificate());
        String authority = directory.resolve("authority").toString();
        assertThatThrownBy(() -> write(server.variables())).hasMessageContaining("name that in AWS_CA_BUNDLE");

        for (String name : List.of("AWS_CA_BUNDLE", "SSL_CERT_FILE")) {
            Map<String, String> variables = server.variables();
            variables.put(name, authority);
            write(variables);
        }
        write(withProfile(server, "aws_access_key_id = a\naws_secret_access_key = b\nca_bundle = " + authority));

        assertThat(server.requests()).hasSize(3);
    }

    @Test
    void the_proxy_of_the_scheme_is_used_unless_the_host_is_an_exception() throws IOException {
        FakeS3 server = server(null);
        FakeS3 proxy = server(null);
        Map<String, String> variables = server.variables();

        variables.put("HTTPS_PROXY", proxy.endpoint());
        write(variables);
        variables.put("HTTP_PROXY", proxy.endpoint());
        write(variables);
        variables.put("no_proxy", "localhost, 127.0.0.1");
        write(variables);

        assertThat(proxy.requests()).hasSize(1);
        assertThat(server.requests()).hasSize(2);
    }

    @Test
    void a_connection_for_https_goes_through_its_proxy() throws IOException {
        FakeS3 proxy = server(null);
        AwsSettings settings = AwsSettings.read(Map.of("HTTPS_PROXY", proxy.endpoint()));

        // This proxy has no tunnels, and the JDK reports that.
        assertThatThrownBy(() -> new ProxyVariables(settings)
                        .open(URI.create(server(null).endpoint().replace("http", "https")))
                        .connect())
                .hasMessageContaining("Unable to tunnel through proxy");
    }

    /** The proxy keeps the name of the bucket from being looked up. */
    @ParameterizedTest
    @CsvSource({"virtual, PUT bucket.localhost/a/file", "auto, PUT localhost/bucket/a/file"})
    void the_addressing_style_of_the_profile_applies(String style, String request) throws IOException {
        FakeS3 proxy = server(null);
        Map<String, String> variables = withProfile(
                proxy,
                "aws_access_key_id = key-of-profile\naws_secret_access_key = b\ns3 =\n  addressing_style = " + style);
        variables.put("HTTP_PROXY", proxy.endpoint());
        variables.put("AWS_ENDPOINT_URL", proxy.endpoint().replace("127.0.0.1", "localhost"));

        write(variables);

        assertThat(proxy.requests().get(0).replaceFirst(":[0-9]+", ""))
                .startsWith(request)
                .contains("key-of-profile/");
    }

    @Test
    void a_process_of_the_profile_gives_credentials_and_its_failure_is_reported() throws IOException {
        FakeS3 server = server(null);
        Path answer = Files.writeString(
                directory.resolve("answer"),
                "{\"Version\": 1, \"AccessKeyId\": \"key-of-process\", \"SecretAccessKey\": \"b\"}");
        Map<String, String> variables = withProfile(server, "region = eu-west-3\ncredential_process = cat " + answer);
        variables.remove("AWS_REGION");

        write(variables);
        assertThat(server.requests().get(0)).contains("key-of-process/").contains("/eu-west-3/");

        Files.delete(answer);
        assertThatThrownBy(() -> write(variables))
                .hasMessageContaining("cannot log in to S3 with the profile 'backup'")
                .hasMessageContaining("exit value");
    }

    @ParameterizedTest
    @CsvSource({
        "AWS_SECRET_ACCESS_KEY, '', AWS_SECRET_ACCESS_KEY is not set",
        "AWS_CA_BUNDLE, /no/such/file, there is no such file",
        "HTTPS_PROXY, socks5://user:hunter2@127.0.0.1:1, HTTPS_PROXY must have the form",
        "AWS_ENDPOINT_URL, 127.0.0.1:9000, AWS_ENDPOINT_URL must have the form"
    })
    void a_wrong_variable_is_named(String name, String value, String message) throws IOException {
        Map<String, String> variables = server(null).variables();
        variables.put(name, value);

        assertThatThrownBy(() -> write(variables)).hasMessageContaining(message).hasMessageNotContaining("hunter2");
    }
}

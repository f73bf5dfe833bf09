package dev.binnacle.backup.location;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpService;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.utils.AttributeMap;

/**
 * Connects to AWS through the proxy and with the authorities that the AWS command line would use. It is public because
 * the SDK creates an instance by its name, for the clients with which it logs in.
 */
public final class AwsHttpService implements SdkHttpService {
    private static final String PROPERTY = "software.amazon.awssdk.http.service.impl";
    private static final int CONNECT_TIMEOUT_MS = 3_000;
    private static final int SILENCE_MS_MAX = 10_000;

    private static volatile @Nullable AwsSettings installed;

    /** Makes the SDK use these settings for the clients that it creates itself. */
    static void install(AwsSettings settings) {
        installed = settings;
        System.setProperty(PROPERTY, AwsHttpService.class.getName());
    }

    @Override
    public SdkHttpClient.Builder<?> createHttpClientBuilder() {
        return new ClientBuilder();
    }

    private static final class ClientBuilder implements SdkHttpClient.Builder<ClientBuilder> {
        @Override
        public SdkHttpClient buildWithDefaults(AttributeMap defaults) {
            try {
                AwsSettings settings = installed;
                return clientFor(settings != null ? settings : AwsSettings.read(System.getenv()));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** The client keeps nothing that must be closed. */
    static SdkHttpClient clientFor(AwsSettings settings) throws IOException {
        ProxyVariables proxies = new ProxyVariables(settings);
        Optional<SSLSocketFactory> sockets = socketsFor(settings);
        return UrlConnectionHttpClient.create(uri -> connect(uri, proxies, sockets));
    }

    static HttpURLConnection connect(URI uri, ProxyVariables proxies, Optional<SSLSocketFactory> sockets) {
        try {
            HttpURLConnection connection = proxies.open(uri);
            connection.setConnectTimeout(CONNECT_TIMEOUT_MS);
            connection.setReadTimeout(SILENCE_MS_MAX);
            if (connection instanceof HttpsURLConnection secure) {
                sockets.ifPresent(secure::setSSLSocketFactory);
            }
            return connection;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * A bundle replaces the authorities of the JDK. {@code SSL_CERT_FILE} is also for other programs, and adds some.
     */
    private static Optional<SSLSocketFactory> socketsFor(AwsSettings settings) throws IOException {
        Optional<Path> bundle = settings.variable("AWS_CA_BUNDLE")
                .or(() -> settings.setting("ca_bundle"))
                .or(() -> settings.variable("REQUESTS_CA_BUNDLE"))
                .map(settings::pathOf);
        Optional<Path> file = bundle.or(
                () -> settings.variable("SSL_CERT_FILE").map(settings::pathOf).filter(Files::isReadable));
        if (file.isEmpty()) {
            return Optional.empty();
        }
        try (InputStream in = Files.newInputStream(file.get())) {
            List<Certificate> authorities =
                    new ArrayList<>(CertificateFactory.getInstance("X.509").generateCertificates(in));
            if (bundle.isEmpty()) {
                authorities.addAll(
                        List.of(((X509TrustManager) trusting(null).getTrustManagers()[0]).getAcceptedIssuers()));
            }
            return Optional.of(socketsTrusting(authorities));
        } catch (IOException | GeneralSecurityException e) {
            throw new IOException("cannot read the authorities for S3 from " + file.get() + ": "
                    + (Files.exists(file.get()) ? e.getMessage() : "there is no such file")
                    + "; name a file with certificates in PEM format in AWS_CA_BUNDLE");
        }
    }

    private static SSLSocketFactory socketsTrusting(List<Certificate> authorities)
            throws IOException, GeneralSecurityException {
        if (authorities.isEmpty()) {
            throw new IOException("it has no certificate");
        }
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        for (int i = 0; i < authorities.size(); i++) {
            store.setCertificateEntry("authority-" + i, authorities.get(i));
        }
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trusting(store).getTrustManagers(), null);
        return context.getSocketFactory();
    }

    /** @param store null for the authorities of the JDK */
    private static TrustManagerFactory trusting(@Nullable KeyStore store) throws GeneralSecurityException {
        TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(store);
        return factory;
    }
}

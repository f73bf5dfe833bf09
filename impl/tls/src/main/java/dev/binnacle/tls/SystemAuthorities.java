package dev.binnacle.tls;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/** The authorities that the machine trusts. They are found where Go and OpenSSL find them, not in Java's own store. */
final class SystemAuthorities {
    /** Those of Debian, Red Hat, SUSE and Alpine. The first that exists is read. */
    private static final List<String> BUNDLES = List.of(
            "/etc/ssl/certs/ca-certificates.crt",
            "/etc/pki/tls/certs/ca-bundle.crt",
            "/etc/ssl/ca-bundle.pem",
            "/etc/pki/tls/cacert.pem",
            "/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem",
            "/etc/ssl/cert.pem");

    private static final List<String> FOLDERS = List.of("/etc/ssl/certs", "/etc/pki/tls/certs");

    private SystemAuthorities() {}

    /** Java's store is used if the user has named one, or if the machine has no authorities and none are named. */
    static List<X509Certificate> read(Map<String, String> environment) throws IOException {
        if (System.getProperty("javax.net.ssl.trustStore") != null) {
            return ofJava();
        }
        String bundle = environment.getOrDefault("SSL_CERT_FILE", "");
        String folders = environment.getOrDefault("SSL_CERT_DIR", "");
        List<Path> files = new ArrayList<>();
        (bundle.isEmpty() ? BUNDLES : List.of(bundle))
                .stream().map(Path::of).filter(Files::isReadable).findFirst().ifPresent(files::add);
        for (String folder : folders.isEmpty() ? FOLDERS : List.of(folders.split(":", -1))) {
            files.addAll(filesIn(folder));
        }
        Set<Path> seen = new LinkedHashSet<>();
        Set<X509Certificate> authorities = new LinkedHashSet<>();
        for (Path file : files) {
            if (seen.add(file.toRealPath())) {
                authorities.addAll(certificatesIn(file));
            }
        }
        return authorities.isEmpty() && (bundle + folders).isEmpty() ? ofJava() : List.copyOf(authorities);
    }

    private static List<Path> filesIn(String folder) throws IOException {
        if (folder.isEmpty() || !Files.isDirectory(Path.of(folder)) || !Files.isReadable(Path.of(folder))) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(Path.of(folder))) {
            return files.filter(Files::isRegularFile).sorted().toList();
        }
    }

    private static List<X509Certificate> certificatesIn(Path file) {
        try {
            return PemFile.read(file).readableCertificates();
        } catch (IOException e) {
            return List.of(); // the folders also have keys that only root may read
        }
    }

    private static List<X509Certificate> ofJava() throws IOException {
        try {
            TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
            factory.init((KeyStore) null);
            return List.of(((X509TrustManager) factory.getTrustManagers()[0]).getAcceptedIssuers());
        } catch (GeneralSecurityException e) {
            throw new IOException("Java's trusted certificates cannot be read: " + e.getMessage(), e);
        }
    }
}

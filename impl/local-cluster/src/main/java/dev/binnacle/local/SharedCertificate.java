package dev.binnacle.local;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** One self-signed RSA certificate with which all members and clients on 127.0.0.1 prove themselves to each other. */
public record SharedCertificate(Path certificate, Path key) {
    private static final String NAME = "shared";
    private static final String PASSWORD = "temporary";

    public static SharedCertificate createIn(Path directory) throws IOException {
        Path store = directory.resolve("shared.p12");
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString(), "-genkeypair"));
        command.addAll(List.of("-keystore", store.toString(), "-storepass", PASSWORD, "-alias", NAME));
        command.addAll(List.of("-keyalg", "RSA", "-keysize", "2048", "-dname", "CN=" + NAME, "-startdate", "-1d"));
        command.addAll(List.of("-ext", "san=ip:127.0.0.1", "-ext", "eku=serverAuth,clientAuth"));
        Shell.runLong(command);
        try {
            KeyStore keys = KeyStore.getInstance(store.toFile(), PASSWORD.toCharArray());
            byte[] key = keys.getKey(NAME, PASSWORD.toCharArray()).getEncoded();
            return new SharedCertificate(
                    writePem(
                            directory.resolve("shared.crt"),
                            "CERTIFICATE",
                            keys.getCertificate(NAME).getEncoded()),
                    writePem(directory.resolve("shared.key"), "PRIVATE KEY", key));
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot read " + store, e);
        }
    }

    private static Path writePem(Path file, String type, byte[] contents) throws IOException {
        String base64 = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(contents);
        return Files.writeString(file, "-----BEGIN " + type + "-----\n" + base64 + "\n-----END " + type + "-----\n");
    }

    /** As under kubeadm, both ports ask for certificates. */
    public List<String> memberFlags() {
        List<String> flags = new ArrayList<>();
        for (String port : List.of("--", "--peer-")) {
            flags.addAll(List.of(
                    port + "cert-file=" + certificate,
                    port + "key-file=" + key,
                    port + "trusted-ca-file=" + certificate,
                    port + "client-cert-auth"));
        }
        return flags;
    }

    /** For an HTTP client that trusts only this certificate. */
    public SSLContext trustingContext() throws IOException {
        try (InputStream pem = Files.newInputStream(certificate)) {
            KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
            trusted.load(null, null);
            trusted.setCertificateEntry(
                    NAME, CertificateFactory.getInstance("X.509").generateCertificate(pem));
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(trusted);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IOException("cannot read " + certificate, e);
        }
    }
}

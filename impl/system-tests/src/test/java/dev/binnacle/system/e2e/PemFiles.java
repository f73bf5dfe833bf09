package dev.binnacle.system.e2e;

import io.grpc.netty.GrpcSslContexts;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** PEM files of a new certificate authority and of a certificate for 127.0.0.1. */
record PemFiles(Path authority, Path certificate, Path key) {
    static PemFiles make(Path directory) throws IOException {
        Files.createDirectories(directory);
        try {
            X509Bundle root = new CertificateBuilder()
                    .subject("CN=" + directory.getFileName())
                    .setIsCertificateAuthority(true)
                    .buildSelfSigned();
            X509Bundle member = new CertificateBuilder()
                    .subject("CN=member")
                    .addSanIpAddress("127.0.0.1")
                    .addSanDnsName("localhost")
                    .buildIssuedBy(root);
            return new PemFiles(
                    Files.writeString(directory.resolve("ca.pem"), root.getCertificatePEM()),
                    Files.writeString(directory.resolve("member.pem"), member.getCertificatePEM()),
                    Files.writeString(directory.resolve("member.key"), member.getPrivateKeyPEM()));
        } catch (Exception e) { // what the builder declares
            throw new IOException(e);
        }
    }

    /** Trusts this authority, and sends the certificate of {@code shown} unless it is null. */
    SslContext clientContext(@Nullable PemFiles shown) throws IOException {
        SslContextBuilder tls = GrpcSslContexts.forClient().trustManager(authority.toFile());
        if (shown != null) {
            tls.keyManager(shown.certificate.toFile(), shown.key.toFile());
        }
        return tls.build();
    }

    /** Flags of a member that uses this certificate on both ports and requires certificates of this authority. */
    List<String> flags() {
        List<String> flags = new ArrayList<>();
        for (String port : List.of("", "peer-")) {
            flags.add("--" + port + "cert-file=" + certificate);
            flags.add("--" + port + "key-file=" + key);
            flags.add("--" + port + "trusted-ca-file=" + authority);
            flags.add("--" + port + "client-cert-auth");
        }
        return flags;
    }
}

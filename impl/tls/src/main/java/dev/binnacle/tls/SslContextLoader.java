package dev.binnacle.tls;

import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolConfig.Protocol;
import io.netty.handler.ssl.ApplicationProtocolConfig.SelectedListenerFailureBehavior;
import io.netty.handler.ssl.ApplicationProtocolConfig.SelectorFailureBehavior;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Reads the files of one TLS context and builds the context from their bytes. These are separate steps, so that
 * unchanged files cause no rebuild and a file cannot change between check and use.
 */
record SslContextLoader(TlsFiles files, @Nullable KeyPairFiles keyFiles, boolean isClient, List<String> alpn) {
    FileContents read() throws IOException {
        List<Path> paths = new ArrayList<>();
        if (keyFiles != null) {
            paths.add(keyFiles.certFile());
            paths.add(keyFiles.keyFile());
        }
        paths.addAll(files.trust().files());
        return FileContents.read(paths);
    }

    SslContext build(FileContents contents) throws IOException {
        CertifiedKey own = keyFiles == null ? null : CertifiedKey.read(keyFiles, contents);
        SslContextBuilder builder =
                isClient ? clientBuilder(own, contents) : serverBuilder(Objects.requireNonNull(own), contents);
        builder.sslProvider(SslProvider.JDK); // see NativeCiphers
        builder.protocols(files.protocols().names());
        builder.ciphers(CipherSuites.usable(files.protocols().suites()));
        if (!alpn.isEmpty()) {
            builder.applicationProtocolConfig(new ApplicationProtocolConfig(
                    Protocol.ALPN, SelectorFailureBehavior.NO_ADVERTISE, SelectedListenerFailureBehavior.ACCEPT, alpn));
        }
        try {
            return builder.build();
        } catch (IllegalArgumentException | SSLException e) {
            throw new IOException("invalid TLS settings: " + e.getMessage(), e);
        }
    }

    private SslContextBuilder clientBuilder(@Nullable CertifiedKey own, FileContents contents) throws IOException {
        SslContextBuilder builder = SslContextBuilder.forClient();
        if (own != null) {
            builder.keyManager(new SingleKeyManager(own));
        }
        return builder.endpointIdentificationAlgorithm(null) // the trust manager checks the host
                .trustManager(
                        files.trust().trustsAllServers()
                                ? new TrustAllServers()
                                : new PolicyTrustManager(files.trust(), contents));
    }

    private SslContextBuilder serverBuilder(CertifiedKey own, FileContents contents) throws IOException {
        SslContextBuilder builder = SslContextBuilder.forServer(new SingleKeyManager(own));
        return files.trust().needsClientCert()
                ? builder.trustManager(new PolicyTrustManager(files.trust(), contents))
                        .clientAuth(ClientAuth.REQUIRE)
                : builder.clientAuth(ClientAuth.NONE);
    }
}

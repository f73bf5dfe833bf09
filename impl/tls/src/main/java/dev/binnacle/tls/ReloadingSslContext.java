package dev.binnacle.tls;

import dev.binnacle.tls.x509.ChainVerifier.Role;
import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.ApplicationProtocolNegotiator;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSessionContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads its files before each handshake and builds a new context when their bytes have changed. Reading a few kilobytes
 * is cheap compared with a handshake, and comparing bytes instead of modification times detects every change.
 */
final class ReloadingSslContext extends SslContext {
    private static final Logger LOG = LoggerFactory.getLogger(ReloadingSslContext.class);

    private record LoadedContext(FileContents contents, SslContext context) {}

    private final SslContextLoader files;
    private final OpenConnections connections;
    private volatile LoadedContext loaded;
    private volatile String lastFailure = "";

    ReloadingSslContext(SslContextLoader files) throws IOException {
        this.files = files;
        this.connections = new OpenConnections(files.files().trust(), files.isClient() ? Role.SERVER : Role.CLIENT);
        FileContents contents = files.read();
        this.loaded = new LoadedContext(contents, files.build(contents));
    }

    private SslContext current() {
        try {
            FileContents contents = files.read();
            if (!contents.equals(loaded.contents())) {
                loaded = new LoadedContext(contents, files.build(contents));
                LOG.info("reloaded changed TLS files: {}", contents.byPath().keySet());
            }
            lastFailure = "";
        } catch (IOException e) {
            logFailureOnce(String.valueOf(e.getMessage()));
        }
        return loaded.context();
    }

    private SslHandler prepare(SslHandler handler) {
        connections.addAfterHandshake(handler);
        return ReceivedKeyLimit.turnOff(handler);
    }

    /** Logs a reason only when it differs from the last one, since handshakes may be milliseconds apart. */
    private void logFailureOnce(String reason) {
        if (!lastFailure.equals(reason)) {
            lastFailure = reason;
            LOG.warn("cannot reload TLS files, so the previous certificates stay in use: {}", reason);
        }
    }

    @Override
    public boolean isClient() {
        return loaded.context().isClient();
    }

    @Override
    public List<String> cipherSuites() {
        return loaded.context().cipherSuites();
    }

    @Override
    @SuppressWarnings("deprecation") // abstract in the superclass
    public ApplicationProtocolNegotiator applicationProtocolNegotiator() {
        return loaded.context().applicationProtocolNegotiator();
    }

    @Override
    public SSLSessionContext sessionContext() {
        return loaded.context().sessionContext();
    }

    @Override
    public SSLEngine newEngine(ByteBufAllocator allocator) {
        return current().newEngine(allocator);
    }

    @Override
    public SSLEngine newEngine(ByteBufAllocator allocator, String host, int port) {
        return current().newEngine(allocator, host, port);
    }

    @Override
    protected SslHandler newHandler(ByteBufAllocator allocator, boolean startTls) {
        return prepare(current().newHandler(allocator));
    }

    @Override
    protected SslHandler newHandler(ByteBufAllocator allocator, boolean startTls, Executor executor) {
        return prepare(current().newHandler(allocator, executor));
    }

    @Override
    protected SslHandler newHandler(ByteBufAllocator allocator, String host, int port, boolean startTls) {
        return prepare(current().newHandler(allocator, host, port));
    }

    @Override
    protected SslHandler newHandler(
            ByteBufAllocator allocator, String host, int port, boolean startTls, Executor executor) {
        return prepare(current().newHandler(allocator, host, port, executor));
    }
}

package dev.binnacle.etcd.token;

import java.security.Provider;
import java.security.Security;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.jose4j.jca.ProviderContext;

/**
 * Bouncy Castle for signatures on elliptic curves. Tokens are verified on the event loop, and the JDK needs about three
 * times as long for ECDSA, and nine times as long for Ed25519. Our build of the Corretto provider runs only on Linux.
 */
final class BouncyCastle {
    static final Provider PROVIDER = new BouncyCastleProvider();

    static {
        Security.addProvider(PROVIDER); // as the last one, so the defaults stay; jose4j finds providers by name only
    }

    private BouncyCastle() {}

    static ProviderContext providerContext() {
        ProviderContext context = new ProviderContext();
        context.getSuppliedKeyProviderContext().setSignatureProvider(PROVIDER.getName());
        return context;
    }
}

package dev.binnacle.tls;

import com.amazon.corretto.crypto.provider.AmazonCorrettoCryptoProvider;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets the JDK's TLS encrypt and sign with native code, from the Amazon Corretto Crypto Provider. The JDK's own ciphers
 * are fast only after the C2 compiler has reached them. BoringSSL in place of the JDK's TLS would refuse certificates
 * that etcd accepts: keys of the types Ed25519 and P-521, and key usages without digitalSignature.
 */
public final class NativeCiphers {
    private static final Logger LOG = LoggerFactory.getLogger(NativeCiphers.class);
    private static final int SELF_TEST_WAIT_S = 5;

    private NativeCiphers() {}

    /**
     * Changes the whole JVM, so only the process of a member calls this, before it creates a TLS context.
     *
     * @return false if the library does not work on this machine; the JDK's ciphers then stay in use
     */
    public static boolean install() {
        if (!System.getProperty("os.name").equals("Linux")) {
            return false;
        }
        try {
            AmazonCorrettoCryptoProvider provider = AmazonCorrettoCryptoProvider.INSTANCE;
            // Its self-tests have begun there. The next call would repeat those that have not ended.
            ForkJoinPool.commonPool().awaitQuiescence(SELF_TEST_WAIT_S, TimeUnit.SECONDS);
            provider.assertHealthy();
            AmazonCorrettoCryptoProvider.install();
            LOG.info("TLS uses the native ciphers of {}", provider.getAwsLcVersionStr());
            return true;
        } catch (RuntimeException | LinkageError e) {
            LOG.warn(
                    "TLS is slower after each start, because the native ciphers do not work here: {}",
                    String.valueOf(e.getCause() == null ? e : e.getCause()));
            return false;
        }
    }
}

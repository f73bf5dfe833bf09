package dev.binnacle.tls;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.util.List;

/** A private key and its certificate chain, the key's own certificate first. */
record CertifiedKey(PrivateKey key, List<X509Certificate> chain) {

    private static final byte[] SIGNATURE_TEST_DATA = "binnacle".getBytes(StandardCharsets.US_ASCII);

    static CertifiedKey read(KeyPairFiles files, FileContents contents) throws IOException {
        List<X509Certificate> chain = PemFile.of(files.certFile(), contents).certificates();
        PrivateKey key = PemFile.of(files.keyFile(), contents).privateKey();
        if (!matches(key, chain.get(0))) {
            throw new IOException("the key in " + files.keyFile() + " does not belong to the certificate in "
                    + files.certFile() + ": use a certificate and key that were issued together");
        }
        return new CertifiedKey(key, chain);
    }

    private static boolean matches(PrivateKey key, X509Certificate certificate) {
        String algorithm = key.getAlgorithm();
        String scheme = algorithm.equals("EdDSA") ? algorithm : "SHA256with" + algorithm.replace("EC", "ECDSA");
        try {
            Signature signature = Signature.getInstance(scheme);
            signature.initSign(key);
            signature.update(SIGNATURE_TEST_DATA);
            byte[] signed = signature.sign();
            signature.initVerify(certificate.getPublicKey());
            signature.update(SIGNATURE_TEST_DATA);
            return signature.verify(signed);
        } catch (GeneralSecurityException e) {
            // The keys have different algorithms.
            return false;
        }
    }
}

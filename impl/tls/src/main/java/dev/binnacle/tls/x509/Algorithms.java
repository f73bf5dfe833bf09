package dev.binnacle.tls.x509;

import dev.binnacle.tls.x509.RefusedCertificateException.Alert;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.EdECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.util.Map;
import java.util.Set;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.nist.NISTObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.RSASSAPSSparams;
import org.bouncycastle.jce.provider.BouncyCastleProvider;

/** The keys and signatures that are accepted in certificates. */
final class Algorithms {
    private static final int RSA_BITS_MIN = 1024;
    private static final int RSA_BITS_MAX = 8192;
    private static final int CURVE_BITS_UNKNOWN_TO_JDK = 224;
    private static final Set<String> SIGNATURES = Set.of(
            "SHA256withRSA",
            "SHA384withRSA",
            "SHA512withRSA",
            "SHA256withECDSA",
            "SHA384withECDSA",
            "SHA512withECDSA",
            "Ed25519");
    private static final Map<ASN1ObjectIdentifier, Integer> PSS_SALT_BYTES = Map.of(
            NISTObjectIdentifiers.id_sha256, 32,
            NISTObjectIdentifiers.id_sha384, 48,
            NISTObjectIdentifiers.id_sha512, 64);

    private Algorithms() {}

    static void checkKey(ParsedCertificate certificate) throws RefusedCertificateException {
        PublicKey key = certificate.x509().getPublicKey();
        if (key instanceof RSAPublicKey rsa && key.getAlgorithm().equals("RSA")) {
            int bits = rsa.getModulus().bitLength();
            if (bits < RSA_BITS_MIN || bits > RSA_BITS_MAX) {
                throw new RefusedCertificateException(certificate + " has an RSA key of " + bits + " bits; "
                        + RSA_BITS_MIN + " to " + RSA_BITS_MAX + " are accepted");
            }
        } else if (!(key instanceof ECPublicKey)
                && !(key instanceof EdECPublicKey ed && ed.getParams().getName().equals("Ed25519"))) {
            throw new RefusedCertificateException(
                    Alert.UNSUPPORTED_CERTIFICATE,
                    certificate + " has an unsupported public key; RSA, ECDSA and Ed25519 are accepted");
        }
    }

    static void checkSignature(ParsedCertificate certificate, ParsedCertificate issuer)
            throws RefusedCertificateException {
        X509Certificate signed = certificate.x509();
        if (!SIGNATURES.contains(signed.getSigAlgName()) && !isUsualPss(signed)) {
            throw new RefusedCertificateException("insecure algorithm " + signed.getSigAlgName() + " in the signature"
                    + " of " + certificate + ": use SHA-256, SHA-384 or SHA-512, and for PSS a salt of that length");
        }
        checkKey(issuer);
        PublicKey key = issuer.x509().getPublicKey();
        try {
            if (key instanceof ECPublicKey ec
                    && ec.getParams().getCurve().getField().getFieldSize() == CURVE_BITS_UNKNOWN_TO_JDK) {
                signed.verify(key, new BouncyCastleProvider());
            } else {
                signed.verify(key);
            }
        } catch (GeneralSecurityException e) {
            throw new RefusedCertificateException(
                    "the key of " + issuer + " did not sign " + certificate + ": " + e.getMessage());
        }
    }

    private static boolean isUsualPss(X509Certificate certificate) {
        if (!certificate.getSigAlgName().equals("RSASSA-PSS") || certificate.getSigAlgParams() == null) {
            return false;
        }
        RSASSAPSSparams parameters = RSASSAPSSparams.getInstance(certificate.getSigAlgParams());
        Integer saltBytes = PSS_SALT_BYTES.get(parameters.getHashAlgorithm().getAlgorithm());
        return saltBytes != null && saltBytes == parameters.getSaltLength().intValue();
    }
}

package dev.binnacle.etcd.token;

import dev.binnacle.tls.PemFile;
import java.io.IOException;
import java.nio.file.Path;
import java.security.Key;
import java.security.KeyFactory;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.interfaces.ECKey;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.List;
import org.bouncycastle.asn1.ASN1Object;
import org.bouncycastle.crypto.params.AsymmetricKeyParameter;
import org.bouncycastle.crypto.params.ECPrivateKeyParameters;
import org.bouncycastle.crypto.params.ECPublicKeyParameters;
import org.bouncycastle.crypto.params.Ed25519PrivateKeyParameters;
import org.bouncycastle.crypto.params.RSAKeyParameters;
import org.bouncycastle.crypto.params.RSAPrivateCrtKeyParameters;
import org.bouncycastle.crypto.util.PrivateKeyFactory;
import org.bouncycastle.crypto.util.SubjectPublicKeyInfoFactory;
import org.bouncycastle.math.ec.FixedPointCombMultiplier;

/** Finds the key of a signature algorithm in a {@link PemFile}. */
final class PemKeyFile {
    private PemKeyFile() {}

    /** The kind of key that a signature algorithm needs. */
    enum KeyType {
        RSA("RSA", 0),
        P_256("EC", 256),
        P_384("EC", 384),
        P_521("EC", 521),
        ED25519("Ed25519", 0);

        private final String jcaName;
        private final int curveBits;

        KeyType(String jcaName, int curveBits) {
            this.jcaName = jcaName;
            this.curveBits = curveBits;
        }

        private KeyFactory factory() {
            try {
                return this == RSA
                        ? KeyFactory.getInstance(jcaName)
                        : KeyFactory.getInstance(jcaName, BouncyCastle.PROVIDER);
            } catch (NoSuchAlgorithmException e) {
                throw new AssertionError("the JDK and Bouncy Castle support " + jcaName, e);
            }
        }

        private boolean matches(Key key) {
            return !(key instanceof ECKey ec)
                    || ec.getParams().getCurve().getField().getFieldSize() == curveBits;
        }
    }

    /** @throws IOException if the file has no private key of this type; the message names the file and the type */
    static PrivateKey privateKey(Path file, KeyType type) throws IOException {
        return firstOfType(
                file,
                "private",
                type,
                PemFile.read(file).privateKeys(),
                encoded -> type.factory().generatePrivate(new PKCS8EncodedKeySpec(encoded)));
    }

    /** @throws IOException if the file has no public key or certificate of this type; the message names both */
    static PublicKey publicKey(Path file, KeyType type) throws IOException {
        return firstOfType(
                file,
                "public",
                type,
                PemFile.read(file).publicKeys(),
                encoded -> type.factory().generatePublic(new X509EncodedKeySpec(encoded)));
    }

    /** Computes the public key of a private key. */
    static PublicKey publicKeyOf(PrivateKey privateKey, KeyType type) throws IOException {
        AsymmetricKeyParameter publicKey = publicKeyOf(PrivateKeyFactory.createKey(privateKey.getEncoded()));
        byte[] encoded = SubjectPublicKeyInfoFactory.createSubjectPublicKeyInfo(publicKey)
                .getEncoded();
        try {
            return type.factory().generatePublic(new X509EncodedKeySpec(encoded));
        } catch (InvalidKeySpecException e) {
            throw new IOException("cannot compute the public key of a " + type + " key", e);
        }
    }

    private static AsymmetricKeyParameter publicKeyOf(AsymmetricKeyParameter privateKey) {
        if (privateKey instanceof RSAPrivateCrtKeyParameters rsa) {
            return new RSAKeyParameters(false, rsa.getModulus(), rsa.getPublicExponent());
        }
        if (privateKey instanceof ECPrivateKeyParameters ec) {
            var point =
                    new FixedPointCombMultiplier().multiply(ec.getParameters().getG(), ec.getD());
            return new ECPublicKeyParameters(point, ec.getParameters());
        }
        return ((Ed25519PrivateKeyParameters) privateKey).generatePublicKey();
    }

    private interface KeyDecoder<K> {
        K decode(byte[] encoded) throws InvalidKeySpecException;
    }

    private static <K extends Key> K firstOfType(
            Path file, String keyHalf, KeyType type, List<? extends ASN1Object> keys, KeyDecoder<K> decoder)
            throws IOException {
        IOException failure =
                new IOException(file + " has no " + keyHalf + " key of the type " + type + " in PEM format");
        for (ASN1Object encoded : keys) {
            try {
                K key = decoder.decode(encoded.getEncoded());
                if (type.matches(key)) {
                    return key;
                }
            } catch (InvalidKeySpecException e) {
                failure.addSuppressed(e); // a key of another type
            }
        }
        throw failure;
    }
}

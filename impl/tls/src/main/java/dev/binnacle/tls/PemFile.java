package dev.binnacle.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.jcajce.JcaPEMKeyConverter;
import org.bouncycastle.util.encoders.DecoderException;
import org.bouncycastle.util.io.pem.PemObject;
import org.jspecify.annotations.Nullable;

/** Reads certificates and keys from the blocks of one PEM file (RFC 7468). */
public final class PemFile {
    private static final Set<String> CERTIFICATE_BLOCKS = Set.of("CERTIFICATE");
    private static final Set<String> PUBLIC_KEY_BLOCKS = Set.of("CERTIFICATE", "PUBLIC KEY", "RSA PUBLIC KEY");
    private static final Set<String> KEY_BLOCKS =
            Set.of("PRIVATE KEY", "RSA PRIVATE KEY", "EC PRIVATE KEY", "EC PARAMETERS");
    private static final List<String> KEY_ALGORITHMS = List.of("RSA", "EC", "EdDSA");

    private final Path path;
    private final byte[] bytes;

    private PemFile(Path path, byte[] bytes) {
        this.path = path;
        this.bytes = bytes;
    }

    public static PemFile read(Path path) throws IOException {
        return of(path, new FileContents(Map.of(path, ByteBuffer.wrap(Files.readAllBytes(path)))));
    }

    static PemFile of(Path path, FileContents contents) {
        return new PemFile(path, contents.of(path));
    }

    /** Returns all certificates of the file, at least one. */
    List<X509Certificate> certificates() throws IOException {
        List<X509Certificate> certificates = new ArrayList<>();
        for (Object block : blocks(CERTIFICATE_BLOCKS, "certificate")) {
            try {
                certificates.add(new JcaX509CertificateConverter().getCertificate((X509CertificateHolder) block));
            } catch (CertificateException e) {
                throw damaged("certificate", e);
            }
        }
        if (certificates.isEmpty()) {
            throw new IOException(path + " holds no certificate: a PEM block CERTIFICATE is needed");
        }
        return certificates;
    }

    /** Returns the certificates that can be read: one odd authority must not hide the others of a system's bundle. */
    public List<X509Certificate> readableCertificates() {
        return Arrays.stream(new String(bytes, StandardCharsets.ISO_8859_1).split("(?=-----BEGIN )", -1))
                .flatMap(block -> new PemFile(path, block.getBytes(StandardCharsets.ISO_8859_1)).certificatesOrNone())
                .toList();
    }

    private Stream<X509Certificate> certificatesOrNone() {
        try {
            return certificates().stream();
        } catch (IOException e) {
            return Stream.of();
        }
    }

    /** Returns the first unencrypted private key of the file. */
    PrivateKey privateKey() throws IOException {
        List<PrivateKeyInfo> keys = privateKeys();
        if (keys.isEmpty()) {
            throw new IOException(path + " holds no unencrypted private key: "
                    + "a PEM block PRIVATE KEY, RSA PRIVATE KEY or EC PRIVATE KEY is needed");
        }
        PrivateKey key;
        try {
            // The converter's own name, ECDSA, selects Bouncy Castle's keys once tokens have registered that provider.
            key = new JcaPEMKeyConverter()
                    .setAlgorithmMapping(X9ObjectIdentifiers.id_ecPublicKey, "EC")
                    .getPrivateKey(keys.get(0));
        } catch (IOException e) {
            throw damaged("private key", e);
        }
        if (!KEY_ALGORITHMS.contains(key.getAlgorithm())) {
            throw new IOException(path + " holds a private key for " + key.getAlgorithm()
                    + "; the supported algorithms are " + KEY_ALGORITHMS);
        }
        return key;
    }

    /** Returns the unencrypted private keys, whether they are written as PKCS #8, PKCS #1 or SEC 1. */
    public List<PrivateKeyInfo> privateKeys() throws IOException {
        List<PrivateKeyInfo> keys = new ArrayList<>();
        ASN1ObjectIdentifier curve = null;
        for (Object block : blocks(KEY_BLOCKS, "private key")) {
            if (block instanceof ASN1ObjectIdentifier name) {
                curve = name;
            } else if (block instanceof PrivateKeyInfo info) {
                keys.add(info);
            } else if (block instanceof PEMKeyPair pair) {
                keys.add(withCurve(pair.getPrivateKeyInfo(), curve));
            }
        }
        return keys;
    }

    /** Returns the public keys, those of certificates included. */
    public List<SubjectPublicKeyInfo> publicKeys() throws IOException {
        return blocks(PUBLIC_KEY_BLOCKS, "public key").stream()
                .map(block -> block instanceof X509CertificateHolder certificate
                        ? certificate.getSubjectPublicKeyInfo()
                        : (SubjectPublicKeyInfo) block)
                .toList();
    }

    private List<Object> blocks(Set<String> types, String what) throws IOException {
        List<Object> blocks = new ArrayList<>();
        try (BlockParser parser = new BlockParser(types)) {
            for (Object block = parser.readObject(); block != null; block = parser.readObject()) {
                blocks.add(block);
            }
        } catch (IOException | DecoderException e) {
            throw damaged(what, e);
        }
        return blocks;
    }

    private IOException damaged(String what, Exception cause) {
        return new IOException(path + " holds a damaged " + what + ": " + cause.getMessage(), cause);
    }

    /** OpenSSL may write the curve of an EC key into a block EC PARAMETERS before the key instead of into the key. */
    private static PrivateKeyInfo withCurve(PrivateKeyInfo info, @Nullable ASN1ObjectIdentifier curve)
            throws IOException {
        AlgorithmIdentifier algorithm = info.getPrivateKeyAlgorithm();
        return algorithm.getParameters() == null && curve != null
                ? new PrivateKeyInfo(new AlgorithmIdentifier(algorithm.getAlgorithm(), curve), info.parsePrivateKey())
                : info;
    }

    /** Skips blocks of other types: Bouncy Castle's own parser rejects a file with, for example, DH PARAMETERS. */
    private final class BlockParser extends PEMParser {
        private final Set<String> types;

        BlockParser(Set<String> types) {
            super(new InputStreamReader(new ByteArrayInputStream(bytes), StandardCharsets.ISO_8859_1));
            this.types = types;
        }

        @Override
        public @Nullable PemObject readPemObject() throws IOException {
            PemObject block = super.readPemObject();
            while (block != null && !types.contains(block.getType())) {
                block = super.readPemObject();
            }
            return block;
        }
    }
}

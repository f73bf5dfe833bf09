package dev.binnacle.etcd.token;

import dev.binnacle.etcd.token.PemKeyFile.KeyType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Key;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Collectors;
import javax.crypto.spec.SecretKeySpec;
import org.jose4j.jwa.AlgorithmConstraints;
import org.jose4j.jwa.AlgorithmConstraints.ConstraintType;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.lang.JoseException;
import org.jspecify.annotations.Nullable;

/** The key for JSON web tokens (RFC 7518): a shared secret, or a private key and its public key. */
public final class SigningKey {
    private final SigningAlgorithm algorithm;
    private final @Nullable Key signingKey;
    private final Key verificationKey;

    /** The supported algorithms, named as in the header of a token. */
    private enum SigningAlgorithm {
        HS256,
        HS384,
        HS512,
        RS256,
        RS384,
        RS512,
        PS256,
        PS384,
        PS512,
        ES256,
        ES384,
        ES512,
        EdDSA;

        boolean isSymmetric() {
            return name().startsWith("HS");
        }

        boolean usesEllipticCurve() {
            return name().startsWith("E");
        }

        KeyType keyType() {
            return switch (this) {
                case RS256, RS384, RS512, PS256, PS384, PS512 -> KeyType.RSA;
                case ES256 -> KeyType.P_256;
                case ES384 -> KeyType.P_384;
                case ES512 -> KeyType.P_521;
                case EdDSA -> KeyType.ED25519;
                case HS256, HS384, HS512 -> throw new AssertionError(this + " has no key pair");
            };
        }
    }

    private SigningKey(SigningAlgorithm algorithm, @Nullable Key signingKey, Key verificationKey) {
        this.algorithm = algorithm;
        this.signingKey = signingKey;
        this.verificationKey = verificationKey;
    }

    /**
     * Reads the key files.
     *
     * @param algorithmName such as {@code RS256}
     * @param publicFile optional if there is a private key
     * @param privateFile the shared secret for HS256, HS384 and HS512. Without a private key, tokens can only be
     *     verified
     * @throws IOException if a file cannot be read or has no suitable key; the message names the file and the reason
     */
    public static SigningKey read(String algorithmName, Optional<Path> publicFile, Optional<Path> privateFile)
            throws IOException {
        SigningAlgorithm algorithm = algorithm(algorithmName);
        if (algorithm.isSymmetric()) {
            Key secret = secret(algorithm, privateFile);
            return new SigningKey(algorithm, secret, secret);
        }
        if (privateFile.isEmpty()) {
            Path file = publicFile.orElseThrow(() -> new IOException(
                    algorithm + " needs priv-key, a file with a private key; or pub-key to verify tokens only"));
            return new SigningKey(algorithm, null, PemKeyFile.publicKey(file, algorithm.keyType()));
        }
        PrivateKey signingKey = PemKeyFile.privateKey(privateFile.get(), algorithm.keyType());
        PublicKey verificationKey = publicFile.isPresent()
                ? PemKeyFile.publicKey(publicFile.get(), algorithm.keyType())
                : PemKeyFile.publicKeyOf(signingKey, algorithm.keyType());
        SigningKey key = new SigningKey(algorithm, signingKey, verificationKey);
        if (key.verify(key.sign("{}")).isEmpty()) {
            throw new IOException(
                    publicFile.map(Path::toString).orElse("pub-key") + " does not belong to " + privateFile.get());
        }
        return key;
    }

    /** A key for HS256. */
    public static SigningKey ofSecret(byte[] secret) {
        Key key = new SecretKeySpec(secret, "Hmac");
        return new SigningKey(SigningAlgorithm.HS256, key, key);
    }

    private static SigningAlgorithm algorithm(String name) throws IOException {
        return Arrays.stream(SigningAlgorithm.values())
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IOException("unknown sign-method '" + name + "'; choose one of "
                        + Arrays.stream(SigningAlgorithm.values())
                                .map(Enum::name)
                                .collect(Collectors.joining(", "))));
    }

    private static Key secret(SigningAlgorithm algorithm, Optional<Path> privateFile) throws IOException {
        Path file = privateFile.orElseThrow(() -> new IOException(algorithm + " needs priv-key, a file with a secret"));
        byte[] secret = Files.readAllBytes(file);
        if (secret.length == 0) {
            throw new IOException(file + " is empty; it must contain a secret");
        }
        return new SecretKeySpec(secret, "Hmac");
    }

    /**
     * Returns a signed token in compact form.
     *
     * @throws IllegalStateException if there is only a public key; the message is etcd's
     */
    String sign(String claims) {
        if (signingKey == null) {
            throw new IllegalStateException("auth: token signing attempted with verify-only key");
        }
        JsonWebSignature signature = signature(signingKey);
        signature.setHeader("typ", "JWT");
        signature.setAlgorithmHeaderValue(algorithm.name());
        signature.setPayload(claims);
        try {
            return signature.getCompactSerialization();
        } catch (JoseException e) {
            throw new IllegalStateException("the key cannot sign with " + algorithm, e);
        }
    }

    /** Returns the claims of a token; empty if it is malformed or its algorithm or signature is wrong. */
    Optional<String> verify(String token) {
        JsonWebSignature signature = signature(verificationKey);
        signature.setAlgorithmConstraints(new AlgorithmConstraints(ConstraintType.PERMIT, algorithm.name()));
        try {
            signature.setCompactSerialization(token);
            return signature.verifySignature() ? Optional.of(signature.getPayload()) : Optional.empty();
        } catch (JoseException e) {
            return Optional.empty();
        }
    }

    /** Disables jose4j's minimum key lengths, so that existing short keys stay usable. */
    private JsonWebSignature signature(Key key) {
        JsonWebSignature signature = new JsonWebSignature();
        if (algorithm.usesEllipticCurve()) {
            signature.setProviderContext(BouncyCastle.providerContext());
        }
        signature.setKey(key);
        signature.setDoKeyValidation(false);
        return signature;
    }
}

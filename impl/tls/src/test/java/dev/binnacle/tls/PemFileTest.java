package dev.binnacle.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.StringWriter;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.Security;
import java.security.interfaces.ECPrivateKey;
import java.security.spec.AlgorithmParameterSpec;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.NamedParameterSpec;
import java.security.spec.RSAKeyGenParameterSpec;
import java.util.List;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.sec.SECObjectIdentifiers;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemWriter;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PemFileTest {
    private static final int P256_BITS = 256;

    @TempDir
    private Path directory;

    @Test
    void text_and_other_blocks_around_a_key_are_ignored() throws Exception {
        KeyPair pair = generate("EC", new ECGenParameterSpec("secp256r1"));
        String pem = "a note\n" + block("DH PARAMETERS", new byte[] {48, 0})
                + block("PRIVATE KEY", pair.getPrivate().getEncoded()) + "another\n";

        assertThat(file(pem).privateKey()).isEqualTo(pair.getPrivate());
    }

    @Test
    void an_rsa_key_is_read_from_pkcs1() throws Exception {
        KeyPair pair = generate("RSA", new RSAKeyGenParameterSpec(2048, RSAKeyGenParameterSpec.F4));
        byte[] pkcs1 = PrivateKeyInfo.getInstance(pair.getPrivate().getEncoded())
                .parsePrivateKey()
                .toASN1Primitive()
                .getEncoded();

        assertThat(file(block("RSA PRIVATE KEY", pkcs1)).privateKey()).isEqualTo(pair.getPrivate());
    }

    @Test
    void an_ec_key_is_read_from_sec1_with_the_curve_inside() throws Exception {
        KeyPair pair = generate("EC", new ECGenParameterSpec("secp256r1"));
        String pem = block("EC PRIVATE KEY", sec1(pair, SECObjectIdentifiers.secp256r1));

        assertThat(secret(file(pem).privateKey())).isEqualTo(secret(pair.getPrivate()));
    }

    @Test
    void an_ec_key_is_read_from_sec1_with_the_curve_in_a_block_of_its_own() throws Exception {
        KeyPair pair = generate("EC", new ECGenParameterSpec("secp256r1"));
        String pem = block("EC PARAMETERS", SECObjectIdentifiers.secp256r1.getEncoded())
                + block("EC PRIVATE KEY", sec1(pair, null));

        assertThat(secret(file(pem).privateKey())).isEqualTo(secret(pair.getPrivate()));
    }

    @Test
    void keys_on_curves_are_read_after_tokens_have_registered_bouncy_castle() throws Exception {
        Security.addProvider(new BouncyCastleProvider());
        try {
            for (KeyPair pair : List.of(
                    generate("EC", new ECGenParameterSpec("secp256r1")),
                    generate("EdDSA", NamedParameterSpec.ED25519))) {
                String pem = block("PRIVATE KEY", pair.getPrivate().getEncoded());

                assertThat(file(pem).privateKey()).isEqualTo(pair.getPrivate());
            }
        } finally {
            Security.removeProvider(BouncyCastleProvider.PROVIDER_NAME);
        }
    }

    @Test
    void a_file_without_the_needed_block_is_named() throws Exception {
        assertThatThrownBy(() -> file("hello").privateKey())
                .isInstanceOf(IOException.class)
                .hasMessage(path() + " holds no unencrypted private key: "
                        + "a PEM block PRIVATE KEY, RSA PRIVATE KEY or EC PRIVATE KEY is needed");
        assertThatThrownBy(() -> file("hello").certificates())
                .isInstanceOf(IOException.class)
                .hasMessage(path() + " holds no certificate: a PEM block CERTIFICATE is needed");
    }

    @Test
    void an_encrypted_key_is_not_a_usable_key() {
        String encrypted = """
                -----BEGIN EC PRIVATE KEY-----
                Proc-Type: 4,ENCRYPTED
                DEK-Info: AES-256-CBC,00

                AAAA
                -----END EC PRIVATE KEY-----
                """;

        assertThatThrownBy(() -> file(encrypted).privateKey())
                .isInstanceOf(IOException.class)
                .hasMessageStartingWith(path() + " holds no unencrypted private key");
    }

    @Test
    void damaged_blocks_are_reported_with_the_file() {
        assertThatThrownBy(() -> file(block("CERTIFICATE", new byte[] {1, 2})).certificates())
                .isInstanceOf(IOException.class)
                .hasMessageStartingWith(path() + " holds a damaged certificate: ");
        assertThatThrownBy(() -> file("-----BEGIN CERTIFICATE-----\nA\n-----END CERTIFICATE-----\n")
                        .certificates())
                .isInstanceOf(IOException.class)
                .hasMessageStartingWith(path() + " holds a damaged certificate: ");
        for (String type : List.of("PRIVATE KEY", "RSA PRIVATE KEY", "EC PRIVATE KEY", "EC PARAMETERS")) {
            for (byte[] content : List.of(new byte[0], new byte[] {48, 3, 2}, new byte[] {48, 0}, new byte[] {5, 0})) {
                assertThatThrownBy(() -> file(block(type, content)).privateKey())
                        .as("%s of %d bytes", type, content.length)
                        .isInstanceOf(IOException.class)
                        .hasMessageStartingWith(path() + " holds ");
            }
        }
    }

    @Test
    void a_key_that_cannot_sign_is_rejected() throws Exception {
        KeyPair pair = KeyPairGenerator.getInstance("X25519").generateKeyPair();

        assertThatThrownBy(() -> file(block("PRIVATE KEY", pair.getPrivate().getEncoded()))
                        .privateKey())
                .isInstanceOf(IOException.class)
                .hasMessage(path() + " holds a private key for XDH; the supported algorithms are [RSA, EC, EdDSA]");
    }

    private Path path() {
        return directory.resolve("file.pem");
    }

    private PemFile file(String content) throws IOException {
        Files.writeString(path(), content);
        return PemFile.of(path(), FileContents.read(List.of(path())));
    }

    private static String block(String type, byte[] content) throws IOException {
        StringWriter out = new StringWriter();
        try (PemWriter writer = new PemWriter(out)) {
            writer.writeObject(new PemObject(type, content));
        }
        return out.toString();
    }

    private static KeyPair generate(String algorithm, AlgorithmParameterSpec parameters) throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
        generator.initialize(parameters);
        return generator.generateKeyPair();
    }

    private static BigInteger secret(PrivateKey key) {
        return ((ECPrivateKey) key).getS();
    }

    private static byte[] sec1(KeyPair pair, @Nullable ASN1ObjectIdentifier curve) throws IOException {
        return new org.bouncycastle.asn1.sec.ECPrivateKey(P256_BITS, secret(pair.getPrivate()), curve).getEncoded();
    }
}

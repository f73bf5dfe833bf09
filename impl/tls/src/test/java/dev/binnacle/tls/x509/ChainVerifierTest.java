package dev.binnacle.tls.x509;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.tls.x509.ChainVerifier.Role;
import dev.binnacle.tls.x509.RefusedCertificateException.Alert;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.CertificateBuilder.KeyUsage;
import io.netty.pkitesting.X509Bundle;
import java.time.Instant;
import java.util.List;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralSubtree;
import org.junit.jupiter.api.Test;

/** The rules in which the JDK's validator differs. The suite {@code tls} compares all rules with etcd. */
class ChainVerifierTest {
    private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");

    @Test
    void key_usages_of_a_client_are_ignored() throws Exception {
        X509Bundle root = authority("root").buildSelfSigned();
        X509Bundle client = certificate("client")
                .setKeyUsage(true, KeyUsage.keyEncipherment)
                .buildIssuedBy(root);

        assertThatCode(() -> verify(root, client)).doesNotThrowAnyException();
    }

    @Test
    void a_client_of_an_expired_root_is_refused() throws Exception {
        X509Bundle root = authority("root").notAfter(NOW.minusSeconds(1)).buildSelfSigned();
        X509Bundle client = certificate("client").buildIssuedBy(root);

        assertThatThrownBy(() -> verify(root, client))
                .hasMessageStartingWith("x509: certificate has expired or is not yet valid: \"CN=root\"")
                .isInstanceOfSatisfying(
                        RefusedCertificateException.class,
                        refusal -> assertThat(refusal.alert()).isEqualTo(Alert.CERTIFICATE_EXPIRED));
    }

    @Test
    void the_name_of_a_trusted_root_does_not_replace_its_key() throws Exception {
        X509Bundle root = authority("root").buildSelfSigned();
        X509Bundle client =
                certificate("client").buildIssuedBy(authority("root").buildSelfSigned());

        assertThatThrownBy(() -> verify(root, client))
                .hasMessageContaining("unknown authority: the key of \"CN=root\" did not sign \"CN=client\"");
    }

    @Test
    void the_purposes_of_an_intermediate_limit_its_certificates() throws Exception {
        X509Bundle root = authority("root").buildSelfSigned();
        X509Bundle servers =
                authority("servers").addExtendedKeyUsageServerAuth().buildIssuedBy(root);
        X509Bundle client = certificate("client").buildIssuedBy(servers);

        assertThatThrownBy(() -> verify(root, client))
                .hasMessageEndingWith("\"CN=servers\" has extended key usages, and clientAuth is not among them");
    }

    @Test
    void the_name_constraints_of_a_root_hold() throws Exception {
        GeneralSubtree[] permitted = {new GeneralSubtree(new GeneralName(GeneralName.dNSName, "good.test"))};
        byte[] constraints = new org.bouncycastle.asn1.x509.NameConstraints(permitted, null).getEncoded();
        X509Bundle root = authority("root")
                .addExtensionOctetString(Extension.nameConstraints.getId(), true, constraints)
                .buildSelfSigned();
        X509Bundle inside = certificate("client").addSanDnsName("a.good.test").buildIssuedBy(root);
        X509Bundle outside = certificate("client").addSanDnsName("notgood.test").buildIssuedBy(root);

        assertThatCode(() -> verify(root, inside)).doesNotThrowAnyException();
        assertThatThrownBy(() -> verify(root, outside)).hasMessageEndingWith("forbid notgood.test");
    }

    private static void verify(X509Bundle root, X509Bundle client) throws RefusedCertificateException {
        ChainVerifier.verify(List.of(root.getCertificate()), client.getCertificatePathList(), Role.CLIENT, NOW);
    }

    private static CertificateBuilder authority(String name) {
        return certificate(name).setIsCertificateAuthority(true);
    }

    private static CertificateBuilder certificate(String name) {
        return new CertificateBuilder()
                .subject("CN=" + name)
                .notBefore(NOW.minusSeconds(60))
                .notAfter(NOW.plusSeconds(60));
    }
}

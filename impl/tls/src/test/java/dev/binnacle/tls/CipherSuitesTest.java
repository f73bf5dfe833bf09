package dev.binnacle.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.security.Security;
import java.util.List;
import org.junit.jupiter.api.Test;

class CipherSuitesTest {
    private static final String CURRENT = "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256";
    private static final String REMOVED = "TLS_RSA_WITH_RC4_128_SHA";

    @Test
    void suites_with_rsa_key_exchange_are_permitted_only_if_they_are_configured() {
        String property = TlsProtocols.DISABLED_PROPERTY;
        String before = Security.getProperty(property);
        try {
            Security.setProperty(property, "RC4, TLS_RSA_*, NULL");
            TlsProtocols.DEFAULT.permitConfiguredSuites();
            assertThat(Security.getProperty(property)).contains("TLS_RSA_*");

            new TlsProtocols(TlsVersion.TLS_1_2, TlsVersion.TLS_1_2, List.of("TLS_RSA_WITH_AES_128_GCM_SHA256"))
                    .permitConfiguredSuites();
            assertThat(Security.getProperty(property)).isEqualTo("RC4, NULL");
        } finally {
            Security.setProperty(property, before);
        }
    }

    @Test
    void a_suite_that_the_library_has_removed_is_left_out() throws IOException {
        assertThat(CipherSuites.usable(List.of(REMOVED, CURRENT))).containsExactly(CURRENT);
    }

    @Test
    void one_suite_for_tls_1_2_must_remain() {
        assertThatThrownBy(() -> CipherSuites.usable(List.of("TLS_AES_128_GCM_SHA256", REMOVED)))
                .hasMessageStartingWith("the TLS library has none of the cipher suites [" + REMOVED);
    }
}

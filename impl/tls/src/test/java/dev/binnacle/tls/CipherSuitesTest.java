package dev.binnacle.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class CipherSuitesTest {
    private static final String CURRENT = "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256";
    private static final String REMOVED = "TLS_RSA_WITH_RC4_128_SHA";

    /** JDK 24 and later disable them. */
    @Test
    void suites_with_rsa_key_exchange_do_not_depend_on_the_jdk() throws IOException {
        List<String> suites = List.of("TLS_RSA_WITH_AES_128_GCM_SHA256", "TLS_RSA_WITH_AES_256_GCM_SHA384");

        assertThat(CipherSuites.usable(suites, SslProvider.OPENSSL)).isEqualTo(suites);
    }

    @ParameterizedTest
    @EnumSource(names = {"JDK", "OPENSSL"})
    void a_suite_that_the_library_has_removed_is_left_out(SslProvider provider) throws IOException {
        assertThat(CipherSuites.usable(List.of(REMOVED, CURRENT), provider)).containsExactly(CURRENT);
    }

    @Test
    void one_suite_for_tls_1_2_must_remain() {
        assertThatThrownBy(() -> CipherSuites.usable(List.of("TLS_AES_128_GCM_SHA256", REMOVED), SslProvider.OPENSSL))
                .hasMessageStartingWith("the TLS library has none of the cipher suites [" + REMOVED);
    }
}

package dev.binnacle.config;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.replication.config.StartException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The limits of the exceptions for URLs without TLS. ProtectionSystemTest has the rules, on real members. */
class TlsCoverageTest {
    private static final String PEER_FILES = "--peer-cert-file=a --peer-key-file=b --peer-trusted-ca-file=c";

    private static void check(String flags) throws ConfigException, StartException {
        MemberConfig config = TestConfig.load(flags.split(" ", -1));
        TlsCoverage.checkClientPort(config);
        TlsCoverage.checkPeerPort(config);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--auto-tls --peer-auto-tls --listen-peer-urls=https://10.0.0.1:2380",
                "--peer-auto-tls --listen-peer-urls=http://127.0.0.1:2380",
                PEER_FILES
            })
    void flags_for_a_port_that_stays_on_the_machine_may_be_idle(String flags) {
        assertThatCode(() -> check(flags)).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--auto-tls --listen-client-http-urls=http://10.0.0.1:2379",
                "--auto-tls --trusted-ca-file=c",
                "--peer-auto-tls --listen-peer-urls=http://10.0.0.1:2380",
                PEER_FILES + " --listen-peer-urls=http://127.0.0.1:2380"
            })
    void encryption_for_other_machines_and_a_demand_for_certificates_on_a_chosen_url_may_not(String flags) {
        assertThatThrownBy(() -> check(flags)).hasMessageContaining("is not in force");
    }
}

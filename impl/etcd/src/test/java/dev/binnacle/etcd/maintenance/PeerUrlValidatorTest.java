package dev.binnacle.etcd.maintenance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.etcd.rpc.InvalidRequestException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PeerUrlValidatorTest {
    @ParameterizedTest
    @ValueSource(strings = {"http://a:1", "HTTPS://a:port", "http://[::1]:1", "http://:1", "unix://a", "unixs:///a/b"})
    void a_url_has_a_host_and_a_port_or_names_a_socket(String url) throws InvalidRequestException {
        assertThat(PeerUrlValidator.validated(List.of(" " + url + "\n"))).containsExactly(url);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a",
                "ftp://a:1",
                "http://a",
                "http:a",
                "http://a:1/",
                "http://[::1]",
                "http://a:b:1",
                "http://a b:1"
            })
    void one_invalid_url_refuses_all(String url) {
        assertThatThrownBy(() -> PeerUrlValidator.validated(List.of("http://b:1", url)))
                .hasMessage("etcdserver: given member URLs are invalid");
    }

    @Test
    void a_member_needs_a_url() {
        assertThatThrownBy(() -> PeerUrlValidator.validated(List.of())).isInstanceOf(InvalidRequestException.class);
    }
}

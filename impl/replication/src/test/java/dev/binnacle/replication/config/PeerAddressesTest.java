package dev.binnacle.replication.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.replication.fake.Members;
import dev.binnacle.replication.fake.Settings;
import dev.binnacle.statemachine.members.ClusterMember;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every host except {@code unknown} has the address of m1. */
class PeerAddressesTest {
    private final PeerAddresses addresses =
            new PeerAddresses(host -> host.equals("unknown") ? Optional.empty() : Optional.of("127.0.0.1"));
    private final ReplicaConfig config = new Settings().initialCluster(1, 2).config();

    private static ClusterMember member(long id, String name, String url) {
        return new ClusterMember(id, name, List.of(url), List.of(), false);
    }

    @ParameterizedTest
    @CsvSource({
        "m1, http://one:2380, true",
        "'', http://one:2380, true",
        "m3, http://one:2380, false",
        "m3, http://127.0.0.1:2380, true",
        "m1, http://one:2381, false",
        "m1, https://one:2380, false",
        "m1, http://unknown:2380, false",
        "'', http://127.0.0.2:2380, false"
    })
    void a_member_is_found_by_the_text_of_its_urls_or_by_an_address_that_nothing_else_claims(
            String name, String url, boolean isFound) {
        assertThat(addresses.findSelf(config, List.of(member(7, name, url))).isPresent())
                .isEqualTo(isFound);
    }

    @Test
    void an_address_that_fits_two_members_finds_neither() {
        var members = List.of(member(7, "", "http://one:2380"), member(8, "", "http://two:2380"));

        assertThat(addresses.findSelf(config, members)).isEmpty();
    }

    @Test
    void a_host_without_an_address_is_named_only_if_the_lists_differ_in_it() {
        List<URI> unknown = List.of(URI.create("http://unknown:2380"));

        assertThat(addresses.unknownHost(List.of(Members.peerUrl(1)), unknown)).contains("unknown");
        assertThat(addresses.unknownHost(unknown, unknown)).isEmpty();
    }
}

package dev.binnacle.harness.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PartitionsTest {
    private static final List<String> THREE = List.of("a", "b", "c");

    @Test
    void an_isolated_member_neither_receives_nor_sends() {
        assertThat(Partitions.allLinksBetween(THREE, List.of("b")))
                .containsExactlyInAnyOrder(
                        new Link("a", "b"), new Link("c", "b"), new Link("b", "a"), new Link("b", "c"));
    }

    /** Without the links among the selected members, {@code bandwidth 20KB all} would have no effect. */
    @Test
    void links_of_all_members_include_those_among_them() {
        assertThat(Partitions.allLinksOf(THREE, THREE)).hasSize(6);
        assertThat(Partitions.allLinksOf(THREE, List.of("b")))
                .containsExactlyInAnyOrderElementsOf(Partitions.allLinksBetween(THREE, List.of("b")));
    }

    @Test
    void inbound_and_outbound_links_can_be_cut_separately() {
        assertThat(Partitions.inboundLinksOf(THREE, List.of("b")))
                .containsExactlyInAnyOrder(new Link("a", "b"), new Link("c", "b"));
        assertThat(Partitions.outboundLinksOf(THREE, List.of("b")))
                .containsExactlyInAnyOrder(new Link("b", "a"), new Link("b", "c"));
    }

    @Test
    void the_bridge_member_reaches_both_halves() {
        assertThat(Partitions.bridge(List.of("a", "b", "c", "d", "e")))
                .hasSize(8)
                .noneMatch(link -> link.from().equals("a") || link.to().equals("a"))
                .contains(new Link("b", "d"), new Link("e", "c"))
                .doesNotContain(new Link("b", "c"), new Link("d", "e"));
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 4, 5, 6, 7})
    void in_a_ring_each_member_receives_from_a_different_majority(int size) {
        List<String> members = IntStream.range(0, size).mapToObj(i -> "n" + i).toList();
        List<Link> cut = Partitions.ring(members);
        Set<Set<String>> receivedSets = new HashSet<>();

        for (String member : members) {
            Set<String> receivesFrom = new HashSet<>(members);
            cut.stream().filter(link -> link.to().equals(member)).forEach(link -> receivesFrom.remove(link.from()));
            assertThat(receivesFrom).contains(member).hasSize(size / 2 + 1);
            receivedSets.add(receivesFrom);
        }
        assertThat(receivedSets).hasSize(size);
    }
}

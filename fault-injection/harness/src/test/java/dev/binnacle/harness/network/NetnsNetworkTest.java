package dev.binnacle.harness.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class NetnsNetworkTest {
    private static final Map<Link, LinkImpairment> CUT = Map.of(new Link("n1", "n2"), new LinkImpairment.Cut());

    /** A replacement for iptables that counts packets only from the third check on. */
    private static final String FAKE_IPTABLES = """
            cat > /dev/null
            if [ "$2" = iptables-save ]; then
                echo >> "$0.looks"
                [ "$(wc -l < "$0.looks")" -ge 3 ] && packets=4 || packets=0
                echo "[$packets:0] -A LINKS -s 10.0.0.1/32 -m comment --comment n1->n2 -j DROP"
            fi
            """;

    @TempDir
    private Path directory;

    private NetnsNetwork network() throws IOException {
        Path script = Files.writeString(directory.resolve("tables.sh"), FAKE_IPTABLES);
        return new NetnsNetwork(new NetnsNetwork.NamespaceAccess() {
            @Override
            public String address(String member) {
                return "10.0.0.1";
            }

            @Override
            public List<String> commandPrefix(String member) {
                return List.of("bash", script.toString(), member);
            }

            @Override
            public void setLinkUp(String member, boolean isUp) {}

            @Override
            public String linkState(String member) {
                return "";
            }
        });
    }

    /**
     * In a run with seed 2010, a member that had just been reconnected could not send its probes yet, and the
     * impairment counted as not verified.
     */
    @Test
    void a_link_without_packets_is_checked_again() throws IOException {
        try (NetnsNetwork network = network()) {
            network.setImpairments(CUT);

            assertThat(network.verify(CUT)).isEmpty();
        }
    }

    /** In a run with seed 2023, a link was slowed down while one of its members was disconnected. */
    @Test
    void a_disconnected_link_needs_no_packets() throws IOException {
        try (NetnsNetwork network = network()) {
            network.setImpairments(CUT);
            network.setLinkUp("n1", false);

            assertThat(network.verify(CUT)).isEmpty();
            assertThat(directory.resolve("tables.sh.looks")).hasContent("\n");
        }
    }
}

package dev.binnacle.harness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.seeds.Seeds;
import java.io.FileOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The faults that need root. */
@Tag("exhaustive")
@Tag("root")
@EnabledOnOs(OS.LINUX)
class RootFaultsTest {
    /** Also listens on a port of its own choice, and tells a client whether it reaches that port of its peer. */
    private static final String SERVER = """
            use IO::Socket::INET;
            my $hidden = IO::Socket::INET->new(LocalAddr => '127.0.0.1:' . ($ARGV[0] + 20000), Listen => 9) or die;
            unless (fork) { $hidden->accept while 1 }
            my $server = IO::Socket::INET->new(LocalAddr => "127.0.0.1:$ARGV[0]", Listen => 9) or die;
            while (my $client = $server->accept) {
                my $link = IO::Socket::INET->new(PeerAddr => '127.0.0.1:' . ($ARGV[1] + 20000), Timeout => 1);
                print $client $link && $client->peerhost eq '127.0.0.1' ? 'y' : 'n';
            }
            """;

    @TempDir
    private Path output;

    private <C> FaultTest<C> test(Nodes nodes, Call<Node, C> connect) {
        return FaultTest.of(nodes, connect)
                .seed(Seeds.of(1))
                .duration(Duration.ofMillis(50))
                .rate(200)
                .timeout(Duration.ofMinutes(1))
                .output(output);
    }

    private static char ask(Node node) throws IOException {
        try (Socket server = new Socket(node.host(), node.port("client"))) {
            return (char) server.getInputStream().read();
        }
    }

    @Test
    void a_partition_of_commands_cuts_connections_of_which_the_test_knows_nothing() {
        StringBuilder answers = new StringBuilder();
        Fault ask = Fault.action("ask", "n1", node -> answers.append(ask(node)));
        Nodes nodes = Nodes.ofCommand(
                2,
                node -> List.of(
                        "perl",
                        "-e",
                        SERVER,
                        "" + node.port("client"),
                        "" + node.nodes().get(2 - node.number()).port("client")));

        test(nodes, node -> node)
                .setUp(node -> {
                    if (ask(node.nodes().getFirst()) != 'y') {
                        throw new IOException("n1 does not reach n2 yet");
                    }
                })
                .operation((node, op) -> {
                    op.write("write", 1L, value -> {});
                    op.read("read", () -> 1L);
                })
                .faults(
                        Fault.partition("n2").at(Duration.ZERO).lasting(Duration.ofMillis(100)),
                        ask.at(Duration.ofMillis(50)),
                        ask.at(Duration.ofMillis(200)))
                .model("register")
                .run();

        assertThat(answers).hasToString("ny");
    }

    /** Answers each byte with the number of bytes so far. */
    private static final String COUNTER = """
            use IO::Socket::INET;
            $SIG{PIPE} = 'IGNORE';
            my $server = IO::Socket::INET->new(LocalAddr => "127.0.0.1:$ARGV[0]", Listen => 9) or die;
            while (my $client = $server->accept) { syswrite $client, chr ++$count while sysread $client, $byte, 1 }
            """;

    private static int count(Socket server) throws IOException {
        server.getOutputStream().write(0);
        return server.getInputStream().read();
    }

    /** The server has one connection at a time, so a second is served only if the reset has reached it too. */
    private int countOfRequestsAround(Fault fault) {
        Nodes nodes = Nodes.ofCommand(1, node -> List.of("perl", "-e", COUNTER, "" + node.port("client")));
        Socket first = new Socket();
        AtomicInteger count = new AtomicInteger();
        Fault open = Fault.action("open", "n1", node -> {
            first.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), node.port("client")));
            count(first);
        });
        Fault call = Fault.action("call", "n1", node -> {
            assertThatThrownBy(() -> count(first)).isInstanceOf(SocketException.class);
            try (Socket unfiltered = new Socket(node.host(), node.port("client"))) {
                count.set(count(unfiltered));
            }
        });
        FaultTest<Node> test = test(nodes, node -> node)
                .operation((node, op) -> op.read("read", () -> null))
                .faults(open.at(Duration.ZERO), fault.at(Duration.ofMillis(1)).lasting(Duration.ofMillis(100)))
                .faults(call.at(Duration.ofMillis(2)))
                .model("register");

        assertThatThrownBy(test::run).hasMessageContaining("set in packet filters; it met 1 packet");
        return count.get();
    }

    @Test
    void a_packet_filter_resets_both_ends_in_place_of_a_request() {
        assertThat(countOfRequestsAround(Fault.resetClients("n1"))).isEqualTo(2);
    }

    @Test
    void a_packet_filter_resets_both_ends_in_place_of_an_answer() {
        assertThat(countOfRequestsAround(Fault.loseAnswers("n1"))).isEqualTo(3);
    }

    /** Its stop fails, and leaves its file open. */
    private static final class Store {
        private final Path file;
        private final FileOutputStream log;
        private final boolean syncs;

        Store(Node node, boolean syncs) throws IOException {
            this.file = node.directory().resolve("log");
            this.log = new FileOutputStream(file.toFile(), true);
            this.syncs = syncs;
        }

        synchronized void append(String line) throws IOException {
            log.write(("\n" + line + ";").getBytes(StandardCharsets.UTF_8));
            if (syncs) {
                log.getFD().sync();
            }
        }

        List<String> read() throws IOException {
            return Files.readAllLines(file).stream()
                    .filter(line -> line.matches("\\d+;"))
                    .map(line -> line.replace(";", ""))
                    .toList();
        }
    }

    private FaultTest<Store> powerCut(boolean syncs) {
        return test(
                        Nodes.inJvm(1, node -> new Store(node, syncs), store -> store.append("closed")),
                        node -> node.server(Store.class))
                .operation((store, op) -> op.write("add", "" + op.unique(), store::append))
                .finalRead((store, op) -> op.read("read", store::read))
                .faults(Fault.powerCut("all").at(Duration.ofMillis(300)).lasting(Duration.ofMillis(100)))
                .model("set-full");
    }

    @Test
    void a_store_that_syncs_survives_a_power_cut_although_its_stop_fails_and_leaves_a_file_open() {
        assertThat(powerCut(true).run().text()).contains("power-cut n1");
    }

    @Test
    void no_kill_hangs_on_a_disk_that_another_fault_has_frozen() {
        FaultTest<Store> test =
                powerCut(true).faults(Fault.freezeDisk("n1").at(Duration.ZERO).lasting(Duration.ofSeconds(1)));

        assertThatThrownBy(test::run)
                .hasMessageStartingWith("UNDECIDED")
                .hasMessageContaining("another fault has frozen the disk of n1");
    }

    @Test
    void a_clock_that_no_program_reads_is_no_fault() {
        FaultTest<Node> test = test(Nodes.ofCommand(1, _ -> List.of("tail", "-f", "/dev/null")), node -> node)
                .operation((_, op) -> op.read("read", () -> null))
                .faults(Fault.shiftClock("n1", Duration.ofHours(1))
                        .at(Duration.ofSeconds(1))
                        .lasting(Duration.ofSeconds(2)))
                .model("register");

        assertThatThrownBy(test::run).hasMessageContaining("it has not read the wrong time");
    }

    @Test
    void a_store_that_does_not_sync_loses_writes() {
        assertThatThrownBy(powerCut(false)::run).hasMessageStartingWith("VIOLATION");
    }
}

package dev.binnacle.faults.cluster;

import dev.binnacle.harness.host.ClusterReservation;
import dev.binnacle.harness.host.HostCapabilities;
import dev.binnacle.harness.network.MemberNetwork;
import dev.binnacle.harness.network.NetnsNetwork;
import dev.binnacle.local.ManagedProcess;
import dev.binnacle.local.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs each member in a network namespace of its own. The bridge that connects them also has its own namespace, since
 * the host's firewall would filter packets on a bridge in the host's namespace. Clients run in the host's namespace and
 * reach every member regardless of faults on the links between members.
 */
public final class NetnsBackend implements AddressPerMemberBackend {
    private static final int FIRST_SUBNET = 64;

    private final ClusterReservation reservation;
    private final List<String> members = new ArrayList<>();
    private final NetnsNetwork network;

    public NetnsBackend(ClusterReservation reservation) throws IOException {
        this.reservation = reservation;
        this.network = new NetnsNetwork(new NamedNamespaces());
        reservation.claimNamespaces();
        String hubNamespace = reservation.namespace("hub");
        String veth = "binn" + reservation.number();
        Shell.script("""
                ip netns add %1$s
                ip -n %1$s link add br0 type bridge
                ip -n %1$s link set br0 up
                ip link delete %2$s 2>/dev/null || true # the kernel may still be taking the last one down
                ip link add %2$s type veth peer name host netns %1$s
                ip -n %1$s link set host master br0 up
                ip addr add %3$s/24 dev %2$s
                ip link set %2$s up
                """.formatted(hubNamespace, veth, addressPrefix() + "1"));
    }

    /** Returns the reason why network namespaces cannot be used, or an empty string. */
    public static String unavailableReason() {
        if (!System.getProperty("user.name").equals("root")) {
            return "network namespaces need root";
        }
        for (String tool : List.of("ip", "iptables-restore", "nsenter")) {
            if (!HostCapabilities.hasTool(tool)) {
                return tool + " is not installed (Debian: apt-get install iproute2 iptables)";
            }
        }
        String probe = "binnacle0-probe-" + ProcessHandle.current().pid(); // campaigns may start at once
        boolean isAllowed =
                Shell.succeeds("ip", "netns", "add", probe) && Shell.succeeds("ip", "netns", "delete", probe);
        return isAllowed ? "" : "the kernel does not allow a new network namespace";
    }

    private String addressPrefix() {
        return "10.77." + (FIRST_SUBNET + reservation.number()) + ".";
    }

    /**
     * Uses nsenter, which replaces itself by the command, so that the process id is that of the member. ({@code ip
     * netns exec} would also create a mount namespace, which keeps other members' disks in use.)
     */
    private List<String> commandPrefix(String member) {
        return List.of("nsenter", "--net=/run/netns/" + reservation.namespace(member), "--");
    }

    @Override
    public String address(String member) {
        return addressPrefix() + (11 + members.indexOf(member));
    }

    @Override
    public void prepareMember(String member) throws IOException {
        members.add(member);
        Shell.script(
                """
                ip netns add %1$s
                ip -n %2$s link add v%3$s type veth peer name eth0 netns %1$s
                ip -n %2$s link set v%3$s master br0 up
                ip -n %1$s addr add %4$s/24 dev eth0
                ip -n %1$s link set eth0 up
                ip -n %1$s link set lo up
                """.formatted(reservation.namespace(member), reservation.namespace("hub"), member, address(member)));
    }

    @Override
    public ManagedProcess launch(MemberLaunch memberLaunch) throws IOException {
        return memberLaunch.asProcess(commandPrefix(memberLaunch.member()));
    }

    @Override
    public MemberNetwork network() {
        return network;
    }

    @Override
    public void close() throws IOException {
        network.close();
        for (String member : members) {
            if (Files.exists(Path.of("/run/netns", reservation.namespace(member)))) {
                Shell.run("ip", "netns", "delete", reservation.namespace(member));
            }
        }
        Shell.run("ip", "netns", "delete", reservation.namespace("hub"));
    }

    /** Network namespaces that exist as long as the reservation, independent of processes. */
    private final class NamedNamespaces implements NetnsNetwork.NamespaceAccess {
        @Override
        public String address(String member) {
            return NetnsBackend.this.address(member);
        }

        @Override
        public List<String> commandPrefix(String member) {
            return NetnsBackend.this.commandPrefix(member);
        }

        @Override
        public void setLinkUp(String member, boolean isUp) throws IOException {
            Shell.run("ip", "-n", reservation.namespace("hub"), "link", "set", "v" + member, isUp ? "up" : "down");
        }

        @Override
        public String linkState(String member) throws IOException {
            return Shell.run("ip", "-n", reservation.namespace("hub"), "-o", "link", "show", "v" + member);
        }
    }
}

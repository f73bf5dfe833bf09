package dev.binnacle.harness.host;

import dev.binnacle.local.Shell;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Detects which faults this machine supports. */
public final class HostCapabilities {
    private static final List<String> TOOL_DIRECTORIES =
            List.of("/usr/local/sbin", "/usr/local/bin", "/usr/sbin", "/usr/bin", "/sbin", "/bin");

    private static final String UNIX_SCHEME = "unix://";
    private static final String DEFAULT_DOCKER_HOST = UNIX_SCHEME + "/var/run/docker.sock";

    private HostCapabilities() {}

    /** Whether a command of this name is installed. */
    public static boolean hasTool(String name) {
        return TOOL_DIRECTORIES.stream().anyMatch(place -> Files.isExecutable(Path.of(place, name)));
    }

    public static boolean isRoot() {
        return "root".equals(System.getProperty("user.name"));
    }

    /** The user of a container often has no name. */
    static int userId() {
        try {
            return (Integer) Files.getAttribute(Path.of("/proc/self"), "unix:uid");
        } catch (IOException e) {
            throw new UncheckedIOException("campaigns need Linux with a mounted /proc", e);
        }
    }

    /** The capabilities that this machine lacks for any process, with the reasons. */
    public static Map<Capability, String> missingCapabilities() {
        Map<Capability, String> missing = new EnumMap<>(Capability.class);
        disksUnavailableReason().ifPresent(reason -> {
            missing.put(Capability.DISKS, reason);
            missing.put(Capability.POWER_CUT, reason);
        });
        powerCutUnavailableReason().ifPresent(reason -> missing.put(Capability.POWER_CUT, reason));
        clocksUnavailableReason().ifPresent(reason -> missing.put(Capability.CLOCKS, reason));
        packetFaultsUnavailableReason().ifPresent(reason -> {
            for (Capability each : List.of(Capability.DELAYS, Capability.BANDWIDTH, Capability.PACKETS)) {
                missing.put(each, reason);
            }
        });
        return missing;
    }

    /** Why disk faults are unavailable, if they are. */
    static Optional<String> disksUnavailableReason() {
        if (!isRoot()) {
            return Optional.of("loop mounts need root");
        }
        for (String tool : List.of("mkfs.ext4", "losetup", "mount", "fsfreeze")) {
            if (!hasTool(tool)) {
                return Optional.of(tool + " is not installed (Debian: apt-get install e2fsprogs mount util-linux)");
            }
        }
        return Files.exists(Path.of("/dev/loop-control"))
                ? Optional.empty()
                : Optional.of("the kernel has no loop devices (/dev/loop-control)");
    }

    /** Why power cuts are unavailable, if they are, provided that disk faults are available. */
    static Optional<String> powerCutUnavailableReason() {
        return hasTool("perl")
                ? Optional.empty()
                : Optional.of("perl, which calls ext4's shutdown ioctl, is not installed");
    }

    /** Why faults that need NFQUEUE are unavailable, if they are. */
    private static Optional<String> packetFaultsUnavailableReason() {
        if (!isRoot() || !hasTool("perl")) {
            return Optional.of("needs root and perl");
        }
        return PacketQueueProbe.FAILURE;
    }

    /** Binds a queue once, in a namespace of its own. That also makes the kernel load nfnetlink_queue as a module. */
    private static final class PacketQueueProbe {
        /** Sends NFQNL_CFG_CMD_BIND for queue 0, and reads the acknowledgement. */
        private static final String BIND = """
                socket(my $kernel, 16, 3, 12) or die "$!\\n";
                send($kernel, pack('LSSLL CCn SS CCn', 28, 0x302, 5, 0, 0, 0, 0, 0, 8, 1, 1, 0, 2), 0) or die "$!\\n";
                recv($kernel, my $response, 4096, 0) // die "$!\\n";
                die "$!\\n" if $! = -unpack('x16 l', $response);
                """;

        static final Optional<String> FAILURE = bind();

        private static Optional<String> bind() {
            try {
                Shell.run(List.of("unshare", "--net", "perl"), BIND);
                return Optional.empty();
            } catch (IOException e) {
                return Optional.of("the kernel does not provide NFQUEUE: " + e.getMessage());
            }
        }
    }

    /** Why clock faults are unavailable, if they are. */
    static Optional<String> clocksUnavailableReason() {
        return fakeTimeLibrary().isPresent()
                ? Optional.empty()
                : Optional.of("libfaketime is not installed (Debian: apt-get install libfaketime)");
    }

    /** The library of libfaketime, which changes the clock of the process that loads it. */
    public static Optional<Path> fakeTimeLibrary() {
        try (Stream<Path> libraries = Files.list(Path.of("/usr/lib"))) {
            return libraries
                    .map(each -> each.resolve("faketime/libfaketimeMT.so.1"))
                    .filter(Files::exists)
                    .findFirst();
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }

    /**
     * The environment of a process whose wall clock follows the file {@code clock}. The file is read once a second;
     * reading it on every call would take 0.1 ms. Waits are left to the C library, which uses the monotonic clock:
     * libfaketime's own implementation returns from every timed wait at once, so that members spin.
     */
    public static Map<String, String> fakeTimeEnvironment(Path library, Path clock) {
        return Map.of(
                "LD_PRELOAD", library.toString(),
                "FAKETIME_TIMESTAMP_FILE", clock.toString(),
                "FAKETIME_CACHE_DURATION", "1",
                "FAKETIME_FORCE_MONOTONIC_FIX", "0",
                "FAKETIME_DONT_FAKE_MONOTONIC", "1");
    }

    /** Why the links between containers cannot be impaired, if they cannot. */
    public static Optional<String> containerNetworkUnavailableReason() {
        boolean mayEnter = isRoot() && hasTool("nsenter") && hasTool("iptables-restore");
        return containersUnavailableReason(System.getenv("DOCKER_HOST"))
                .or(
                        () -> mayEnter
                                ? Optional.empty()
                                : Optional.of(
                                        "faults are injected from outside the containers, which needs root, nsenter and iptables"));
    }

    /**
     * @param dockerHost the value of {@code DOCKER_HOST}, such as {@code unix:///run/user/1000/docker.sock}; null if it
     * is not set
     */
    static Optional<String> containersUnavailableReason(@Nullable String dockerHost) {
        String address = dockerHost == null || dockerHost.isEmpty() ? DEFAULT_DOCKER_HOST : dockerHost;
        if (!address.startsWith(UNIX_SCHEME)) {
            return Optional.of("faults are injected from outside the containers, which needs a local Docker engine;"
                    + " DOCKER_HOST is " + address);
        }
        Path socket = Path.of(address.substring(UNIX_SCHEME.length()));
        if (!Files.exists(socket)) {
            return Optional.of("no Docker engine responds (" + socket + " does not exist)");
        }
        try (SocketChannel engine = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            engine.connect(UnixDomainSocketAddress.of(socket));
            return Optional.empty();
        } catch (IOException deaf) {
            return Optional.of("no Docker engine responds (" + socket + ": " + deaf.getMessage() + ")");
        }
    }

    /**
     * How long processes have waited for a processor since the machine started; 0 if the kernel does not provide it.
     */
    public static double cpuPressureSeconds() {
        return pressureSeconds(Path.of("/proc/pressure/cpu"));
    }

    public static double pressureSeconds(Path file) {
        try (Stream<String> lines = Files.lines(file)) {
            return lines.filter(line -> line.startsWith("some "))
                    .mapToDouble(line -> Long.parseLong(line.substring(line.lastIndexOf('=') + 1)) / 1e6)
                    .sum();
        } catch (IOException | java.io.UncheckedIOException untold) {
            return 0;
        }
    }

    /** One line for the report: operating system, processors, JDK. */
    public static String describe() {
        Runtime runtime = Runtime.getRuntime();
        return System.getProperty("os.name") + " " + System.getProperty("os.version") + ", "
                + runtime.availableProcessors() + " processors, JDK " + System.getProperty("java.version");
    }
}

package dev.binnacle.distribution;

import java.util.List;
import java.util.Locale;

/** The processors that packages are made for, and their names in the files of libraries. */
enum Architecture {
    AMD64(62, "x86_64", "x86_64", "linux64"),
    ARM64(183, "aarch64", "aarch_64", "linux-aarch64");

    private final int elfMachine;
    private final String gnuName;
    private final String nettyName;
    private final String rocksDbName;

    Architecture(int elfMachine, String gnuName, String nettyName, String rocksDbName) {
        this.elfMachine = elfMachine;
        this.gnuName = gnuName;
        this.nettyName = nettyName;
        this.rocksDbName = rocksDbName;
    }

    static Architecture of(ElfFile program) {
        for (Architecture architecture : values()) {
            if (architecture.elfMachine == program.machine()) {
                return architecture;
            }
        }
        throw new IllegalArgumentException(program.path() + " is a program for neither amd64 nor arm64");
    }

    /** As {@code uname -m} prints it. */
    String gnuName() {
        return gnuName;
    }

    /** The folders in which the dynamic linker of Debian or Red Hat searches. */
    List<String> libraryFolders() {
        return List.of(
                "lib/" + gnuName + "-linux-gnu", "usr/lib/" + gnuName + "-linux-gnu", "lib64", "usr/lib64", "lib");
    }

    /** The native libraries of Netty and RocksDB, whose jars have them for all processors. */
    List<String> nativeLibraries() {
        return List.of("libnetty_transport_native_epoll_" + nettyName + ".so", "librocksdbjni-" + rocksDbName + ".so");
    }

    /** As Debian and container images name it. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}

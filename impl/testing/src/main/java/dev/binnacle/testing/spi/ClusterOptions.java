package dev.binnacle.testing.spi;

import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What to start. */
public record ClusterOptions(
        int memberCount, Program program, Security security, Storage storage, List<String> flags, long seed) {
    /** Binnacle in this JVM if both are null. */
    public record Program(@Nullable String binary, @Nullable String image) {}

    public enum Tls {
        NONE,
        SERVER,
        MUTUAL
    }

    /** @param prefixes of the keys that the user may read and write; empty for all keys */
    public record User(String name, String password, List<String> prefixes) {}

    public record Security(Tls tls, List<User> users) {}

    public record Storage(boolean isInMemory, @Nullable Path snapshot) {}
}

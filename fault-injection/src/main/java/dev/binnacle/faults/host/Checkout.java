package dev.binnacle.faults.host;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The checkout, or the unpacked archive, from which a campaign or a benchmark runs. */
public final class Checkout {
    /** Set by the launcher of an archive. */
    private static final String ARCHIVE = System.getProperty("binnacle.archive", "");

    private Checkout() {}

    /** An archive does not have Testcontainers. */
    public static boolean isArchive() {
        return !ARCHIVE.isEmpty();
    }

    /** The launcher below a {@link #root}. */
    public static Path launcher(Path root) {
        return root.resolve(isArchive() ? "bin/binnacle" : "binnacle");
    }

    /** How a user calls the launcher. */
    public static String commandName() {
        return isArchive() ? "binnacle" : "./binnacle";
    }

    /** The folder of the archive, or else the folder with {@code mvnw} that contains this class. */
    public static Path root() throws IOException {
        if (isArchive()) {
            return Path.of(ARCHIVE);
        }
        Path start;
        try {
            start = Path.of(Checkout.class
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toURI());
        } catch (URISyntaxException e) {
            throw new IOException("cannot find the directory of the command's classes", e);
        }
        for (Path directory = start.toAbsolutePath(); directory != null; directory = directory.getParent()) {
            if (Files.exists(directory.resolve("mvnw"))) {
                return directory;
            }
        }
        throw new IOException("no checkout contains " + start + ": run the command through ./binnacle");
    }
}

package dev.binnacle.faults.host;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The checkout whose member a campaign or a benchmark runs. */
public final class Checkout {
    private Checkout() {}

    /** The root directory of the checkout that contains this class: the one with {@code mvnw}. */
    public static Path root() throws IOException {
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

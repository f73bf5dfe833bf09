package dev.binnacle.replication.config;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Properties;
import java.util.regex.Pattern;

/**
 * A build of Binnacle.
 *
 * @param version such as {@code 1.2.0}
 * @param commit its first eight digits, followed by {@code -dirty} if the sources had uncommitted changes
 */
public record Release(String version, String commit) {
    public static final int TEXT_LENGTH_MAX = 64;

    private static final String UNKNOWN_TEXT = "unknown";
    private static final Pattern PLAIN_TEXT = Pattern.compile("[0-9A-Za-z._+~-]{1," + TEXT_LENGTH_MAX + "}");

    /** The release of this process. Its commit is unknown if it was built without git. */
    public static final Release CURRENT = read();

    /** Peers send these texts, and logs and metrics show them, so one that is not short and plain becomes "unknown". */
    public Release {
        version = PLAIN_TEXT.matcher(version).matches() ? version : UNKNOWN_TEXT;
        commit = PLAIN_TEXT.matcher(commit).matches() ? commit : UNKNOWN_TEXT;
    }

    /** The pom.xml of this module writes the file. */
    private static Release read() {
        Properties properties = new Properties();
        try (InputStream in = Release.class.getResourceAsStream("release.properties")) {
            if (in != null) {
                properties.load(in);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new Release(properties.getProperty("version", ""), properties.getProperty("commit", ""));
    }

    @Override
    public String toString() {
        return version + " (commit " + commit + ")";
    }
}

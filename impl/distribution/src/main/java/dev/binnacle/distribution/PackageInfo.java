package dev.binnacle.distribution;

import java.time.Instant;
import java.util.Locale;

/**
 * What all packages share.
 *
 * @param fileTime the modification time of all packaged files, which makes the packages reproducible
 */
record PackageInfo(String version, Architecture architecture, Instant fileTime) {
    /** dpkg ranks a suffix before the release only if it follows a tilde. */
    String debianVersion() {
        return version.replace('-', '~').toLowerCase(Locale.ROOT);
    }
}

package dev.binnacle.distribution;

import java.time.Instant;

/**
 * What all packages share.
 *
 * @param fileTime the modification time of all packaged files, which makes the packages reproducible
 */
record PackageInfo(String version, Architecture architecture, Instant fileTime) {}

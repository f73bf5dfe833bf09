package dev.binnacle.etcd.service;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ApiVersionTest {
    @ParameterizedTest
    @CsvSource({"3.7.0, 3.7", "3.10.12, 3.10", "'', ''"})
    void the_minor_version_lacks_the_patch_level(String version, String minorVersion) {
        assertThat(ApiVersion.minorVersion(version)).isEqualTo(minorVersion);
    }
}

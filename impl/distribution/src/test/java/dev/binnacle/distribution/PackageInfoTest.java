package dev.binnacle.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PackageInfoTest {
    @ParameterizedTest
    @CsvSource({"1.2.0, 1.2.0", "1.2.0-rc1, 1.2.0~rc1", "1.2.0-SNAPSHOT, 1.2.0~snapshot"})
    void dpkg_ranks_every_suffix_before_the_release(String version, String expected) {
        assertThat(new PackageInfo(version, Architecture.AMD64, Instant.EPOCH).debianVersion())
                .isEqualTo(expected);
    }
}

package dev.binnacle.spec.observed;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class LogTermsTest {
    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void a_range_far_beyond_a_log_is_missing_from_its_base_on() {
        LogTerms log = LogTerms.EMPTY.plus(3, 1);

        assertThat(LogTerms.after(99, log.termAt(99)).plus(1, 1).firstMissingIn(log))
                .isEqualTo(99);
    }
}

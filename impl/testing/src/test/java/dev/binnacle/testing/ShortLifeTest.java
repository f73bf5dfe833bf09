package dev.binnacle.testing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.testing.server.ServerProcess;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
@Tag("full")
class ShortLifeTest {
    @Test
    void a_member_in_a_process_runs_without_the_optimizing_compiler() {
        var member = new ServerProcess(List.of("/bin/sh", "-c", "echo $BINNACLE_JAVA_OPTS"), List.of());

        assertThat(member.awaitExit()).isZero();
        assertThat(member.log()).contains("-XX:TieredStopAtLevel=1");
    }
}

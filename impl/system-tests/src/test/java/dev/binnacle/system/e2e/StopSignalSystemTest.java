package dev.binnacle.system.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.local.FreePort;
import dev.binnacle.local.ManagedProcess;
import dev.binnacle.local.MemberSpec;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Tag("processes")
@EnabledOnOs(OS.LINUX)
class StopSignalSystemTest {
    /** Neither Java nor a shell can tell an end by SIGTERM from the exit code 143. */
    private static final List<String> PARENT = List.of("perl", "-e", "system @ARGV; print qq(wait status $?.)");

    @Test
    void after_sigterm_a_member_cleans_up_and_ends_by_that_signal(@TempDir Path folder) throws Exception {
        Path temporary = Files.createDirectory(folder.resolve("tmp"));
        Path log = folder.resolve("log");
        var member = new MemberSpec(
                "m",
                folder.resolve("data"),
                "http://127.0.0.1:" + FreePort.next(),
                "http://127.0.0.1:" + FreePort.next());
        List<String> command = new ArrayList<>(PARENT);
        command.addAll(new JvmLauncher("-Djava.io.tmpdir=" + temporary).command());
        command.addAll(member.flags(List.of(member)));
        ManagedProcess parent = ManagedProcess.startGroup(command, Map.of(), log);
        try {
            parent.awaitLog(log, Duration.ofMinutes(2), "serving client traffic");

            ProcessHandle.of(parent.pid()).orElseThrow().children().forEach(ProcessHandle::destroy);

            parent.awaitLog(log, Duration.ofMinutes(2), "wait status");
            assertThat(log).content().contains("asked to stop").endsWith("wait status 15.");
            assertThat(temporary).isEmptyDirectory();
        } finally {
            parent.kill();
        }
    }
}

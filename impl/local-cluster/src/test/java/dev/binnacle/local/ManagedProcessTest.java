package dev.binnacle.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class ManagedProcessTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @TempDir
    private Path temp;

    @Test
    void a_killed_member_has_not_ended_by_itself() throws IOException, InterruptedException {
        Path log = temp.resolve("log");
        ManagedProcess member =
                ManagedProcess.start(List.of("sh", "-c", "echo $STATE; exec sleep 60"), Map.of("STATE", "ready"), log);
        member.awaitLog(log, TIMEOUT, "ready");

        member.kill();

        assertThat(member.isAlive()).isFalse();
        assertThat(member.hasEndedByItself()).isFalse();
    }

    @Test
    void the_wait_for_a_member_that_ends_fails_with_its_log() throws IOException {
        Path log = temp.resolve("log");
        ManagedProcess member = ManagedProcess.start(List.of("sh", "-c", "echo unknown flag >&2"), Map.of(), log);

        assertThatThrownBy(() -> member.awaitLog(log, TIMEOUT, "ready")).hasMessageEndingWith("unknown flag\n");
        assertThat(member.hasEndedByItself()).isTrue();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void a_kill_ends_a_whole_group_with_its_orphans() throws IOException, InterruptedException {
        Path log = temp.resolve("log");
        ManagedProcess member = ManagedProcess.startGroup(
                List.of("sh", "-c", "(sleep 60 &); echo ready; exec sleep 60"), Map.of(), log);
        member.awaitLog(log, TIMEOUT, "ready");
        List<ProcessHandle> processes = member.processes();
        ManagedProcess.signal("STOP", List.of(member));

        member.kill();

        assertThat(processes)
                .hasSize(2)
                .allSatisfy(each -> assertThat(new ManagedProcess(each).state()).isIn('X', 'Z'));
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void a_pause_and_a_kill_reach_descendants_that_have_left_the_group() throws IOException, InterruptedException {
        Path log = temp.resolve("log");
        ManagedProcess member = ManagedProcess.startGroup(
                List.of("sh", "-c", "setsid sh -c 'echo ready; exec sleep 60' & exec sleep 60"), Map.of(), log);
        member.awaitLog(log, TIMEOUT, "ready");
        List<ManagedProcess> processes =
                member.processes().stream().map(ManagedProcess::new).toList();

        ManagedProcess.signal("STOP", List.of(member));
        while (processes.stream().anyMatch(each -> "RSD".indexOf(each.state()) >= 0)) {
            Thread.onSpinWait(); // a signal takes effect when its process gets a processor
        }
        assertThat(processes).map(ManagedProcess::state).containsExactly('T', 'T');
        member.kill();

        assertThat(processes).allSatisfy(each -> assertThat(each.state()).isIn('X', 'Z'));
    }
}

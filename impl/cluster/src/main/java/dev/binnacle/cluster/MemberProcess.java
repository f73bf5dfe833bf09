package dev.binnacle.cluster;

import dev.binnacle.local.ManagedProcess;
import java.io.IOException;
import java.nio.file.Path;

/** A member in a process whose output goes to a file. */
public record MemberProcess(ManagedProcess process, Path log) implements RunningMember {
    @Override
    public boolean isAlive() {
        return process.isAlive();
    }

    @Override
    public void kill() {
        process.kill();
    }

    @Override
    public String recentLog() throws IOException {
        return ManagedProcess.endOfLog(log);
    }
}

package dev.binnacle.faults.cluster;

import dev.binnacle.local.ManagedProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The command and the environment of a member process.
 *
 * @param home the directory that the member may write to
 * @param log the file to which the output is appended
 * @param isGroup whether the command may start further processes, which belong to the member
 */
public record MemberLaunch(
        String member, List<String> command, Map<String, String> environment, Path home, Path log, boolean isGroup) {
    /**
     * Starts the process as a child of this one.
     *
     * @param prefix a command that runs the member's command, such as nsenter; may be empty
     */
    ManagedProcess asProcess(List<String> prefix) throws IOException {
        List<String> commandLine = new ArrayList<>(prefix);
        commandLine.addAll(command);
        return isGroup
                ? ManagedProcess.startGroup(commandLine, environment, log)
                : ManagedProcess.start(commandLine, environment, log);
    }
}

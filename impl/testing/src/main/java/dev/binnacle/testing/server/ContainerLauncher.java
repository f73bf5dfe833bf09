package dev.binnacle.testing.server;

import dev.binnacle.local.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.UUID;

/** Runs members with the command {@code docker}, on the network of the host. */
public final class ContainerLauncher implements Launcher {
    private final String image;
    private final Path directory;
    private final String user;

    /** @param directory has the data dirs and the snapshot; containers see it under the same name */
    public ContainerLauncher(String image, Path directory) throws IOException {
        this.image = image;
        this.directory = directory;
        // Files of another user could not be deleted.
        this.user = directory.getFileSystem().supportedFileAttributeViews().contains("unix")
                ? Files.getAttribute(directory, "unix:uid") + ":" + Files.getAttribute(directory, "unix:gid")
                : "0:0";
    }

    private List<String> command(String name, String program) {
        return List.of(
                "docker",
                "run",
                "--rm",
                "--name=" + name,
                "--network=host",
                "--env=" + ServerProcess.OPTIONS_VARIABLE + "=" + ServerProcess.SHORT_LIFE_OPTIONS,
                "--user=" + user,
                "--volume=" + directory + ":" + directory,
                "--entrypoint=" + program,
                image);
    }

    private static String newName() {
        return "binnacle-testing-" + UUID.randomUUID();
    }

    @Override
    public RunningServer launch(List<String> flags) {
        String name = newName();
        return new ServerProcess(command(name, "etcd"), flags) {
            @Override
            void signalEnd(boolean isGraceful) {
                String signal = isGraceful ? "--signal=TERM" : "--signal=KILL";
                Poll.until("the container " + name, () -> !isAlive() || Shell.succeeds("docker", "kill", signal, name));
            }

            @Override
            public OptionalLong pid() {
                try {
                    return OptionalLong.of(
                            Long.parseLong(Shell.run("docker", "inspect", "--format={{.State.Pid}}", name)));
                } catch (IOException | NumberFormatException e) {
                    return OptionalLong.empty();
                }
            }
        };
    }

    @Override
    public void restore(Path snapshot, List<String> flags) throws IOException {
        List<String> command = new ArrayList<>(command(newName(), "etcdutl"));
        command.addAll(List.of("snapshot", "restore", snapshot.toString()));
        command.addAll(flags);
        Shell.runLong(command);
    }
}

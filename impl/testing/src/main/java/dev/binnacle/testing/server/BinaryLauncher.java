package dev.binnacle.testing.server;

import dev.binnacle.local.Shell;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Runs members as processes of an etcd binary. Snapshots need {@code etcdutl} in the same folder. */
public record BinaryLauncher(Path etcd) implements Launcher {
    @Override
    public RunningServer launch(List<String> flags) {
        return new ServerProcess(List.of(etcd.toString()), flags);
    }

    @Override
    public void restore(Path snapshot, List<String> flags) throws IOException {
        List<String> command = new ArrayList<>(
                List.of(etcd.resolveSibling("etcdutl").toString(), "snapshot", "restore", snapshot.toString()));
        command.addAll(flags);
        Shell.runLong(command);
    }
}

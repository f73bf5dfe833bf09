package dev.binnacle.server;

import dev.binnacle.cli.ExitCodes;
import dev.binnacle.config.AuthenticationFactory;
import dev.binnacle.config.ConfigException;
import dev.binnacle.config.ConfigLoader;
import dev.binnacle.config.ConfigLoader.LoadedConfig;
import dev.binnacle.config.MemberConfig;
import dev.binnacle.config.StartException;
import dev.binnacle.config.log.LogSetup;
import dev.binnacle.datadir.DataDir;
import dev.binnacle.datadir.migration.MoveForecast;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** {@code server --dry-run}: says whether the move from etcd would work. It opens no port and writes no file. */
final class DryRun {
    private DryRun() {}

    /** Returns the exit code. */
    static int run(Map<String, String> flags, PrintStream out, PrintStream err) {
        LogSetup.applyForTool();
        LoadedConfig loaded;
        try {
            loaded = ConfigLoader.load(flags, System.getenv());
        } catch (ConfigException e) {
            return MemberProcess.reportInvalidConfig(e, err);
        }
        MoveForecast forecast = new MoveForecast(loaded.config(), MoveForecast.Machine.ofThisProcess());
        List<String> obstacles = new ArrayList<>(forecast.obstacles());
        try {
            checkKeysAndUrls(loaded.config());
        } catch (StartException e) {
            obstacles.add(String.valueOf(e.getMessage()));
        }
        forecast.facts().forEach(out::println);
        loaded.warnings().forEach(warning -> out.println("flags: " + warning));
        obstacles.forEach(obstacle -> out.println("problem: " + obstacle));
        out.println("The move of this member will " + (obstacles.isEmpty() ? "work" : "not work")
                + ". No file was changed.");
        return obstacles.isEmpty() ? ExitCodes.SUCCESS : ExitCodes.FAILURE;
    }

    /** As {@link SocketNetwork}, but creates no certificate. */
    private static void checkKeysAndUrls(MemberConfig config) throws StartException {
        DataDir dataDir = DataDir.of(config);
        if (!config.peerTls().isSelfSigned()) {
            var unused = SocketNetwork.readPeerTls(config, dataDir);
        }
        if (!config.clientTls().isSelfSigned()) {
            var unused = SocketNetwork.readClientTls(config, dataDir);
        }
        var unused = AuthenticationFactory.create(config);
    }
}

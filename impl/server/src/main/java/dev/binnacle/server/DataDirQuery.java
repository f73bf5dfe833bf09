package dev.binnacle.server;

import dev.binnacle.config.ConfigException;
import dev.binnacle.config.ConfigLoader;
import java.nio.file.Path;
import java.util.Map;

/** Prints the data dir of a configuration file. The launchers look there for the mark that selects the collector. */
public final class DataDirQuery {
    private DataDirQuery() {}

    public static void main(String[] args) throws ConfigException {
        System.out.println(dataDir(args[0]));
    }

    static Path dataDir(String configFile) throws ConfigException {
        return ConfigLoader.load(Map.of("config-file", configFile), Map.of())
                .config()
                .directories()
                .dataDir();
    }
}

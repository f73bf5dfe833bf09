package dev.binnacle.config;

import dev.binnacle.config.ConfigLoader.LoadedConfig;
import java.util.Map;

/** Loads the configuration of a member from flags, as the command {@code server} does. */
public final class TestConfig {
    private TestConfig() {}

    public static MemberConfig load(String... args) throws ConfigException {
        return load(Map.of(), args).config();
    }

    /** As the command, with these variables. */
    public static LoadedConfig load(Map<String, String> environment, String... args) throws ConfigException {
        return ConfigLoader.load(FlagOptions.parse(args), environment);
    }
}

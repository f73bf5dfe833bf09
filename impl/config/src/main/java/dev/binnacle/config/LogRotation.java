package dev.binnacle.config;

import java.util.List;
import java.util.Map;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.YAMLException;

/** {@code --log-rotation-config-json}. */
public record LogRotation(long fileSizeBytesMax, int oldFileCountMax, boolean compresses) {
    private static final int FILE_SIZE_DEFAULT_MB = 100;
    private static final int OLD_FILE_COUNT_DEFAULT = 10;

    /** @param warnings receives the settings that have no effect */
    static LogRotation parse(String json, List<String> warnings) throws ConfigException {
        Map<?, ?> settings = settings(json);
        if (number(settings, "maxage", 0) > 0) {
            warnings.add("maxage in --log-rotation-config-json has no effect: maxbackups limits the old files");
        }
        return new LogRotation(
                (long) number(settings, "maxsize", FILE_SIZE_DEFAULT_MB) << 20,
                number(settings, "maxbackups", OLD_FILE_COUNT_DEFAULT),
                Boolean.TRUE.equals(settings.get("compress")));
    }

    /** JSON is YAML, so the parser of the config file also parses this flag. */
    private static Map<?, ?> settings(String json) throws ConfigException {
        try {
            Object document = new Yaml(new SafeConstructor(new LoaderOptions())).load(json);
            if (document instanceof Map<?, ?> map) {
                return map;
            }
            throw invalid(json + " is not a JSON object");
        } catch (YAMLException e) {
            throw invalid(json + " is not JSON");
        }
    }

    private static int number(Map<?, ?> settings, String key, int defaultValue) throws ConfigException {
        Object value = settings.get(key);
        if (value == null || value.equals(0)) {
            return defaultValue;
        }
        if (value instanceof Integer number && number > 0) {
            return number;
        }
        throw invalid(key + " is " + value + ", not a positive whole number");
    }

    private static ConfigException invalid(String reason) {
        return ConfigException.invalid(
                "--log-rotation-config-json: " + reason + "; write it as in {\"maxsize\": 100, \"maxbackups\": 10}");
    }
}

package dev.binnacle.config;

import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;

/**
 * The config file: YAML or JSON with the names of flags as keys, except for those in {@link #KEYS}. Durations are text
 * or, as etcd writes them, nanoseconds. The file may have a byte order mark and then be in UTF-16.
 */
final class YamlSource {
    /** Keys within maps, and their flags. */
    static final Map<String, String> KEYS = keys();

    /** Keys that etcd accepts and that have no effect here, with the reason. */
    static final Map<String, String> KEYS_WITHOUT_EFFECT = new TreeMap<>(Map.of(
            "grpc-additional-server-options", "It is for Go programs that embed etcd.",
            "client-transport-security.skip-client-san-verification",
                    "The address of a client is never compared with its certificate.",
            "discovery-config.client.max-request-bytes", "Requests to the discovery service are small.",
            "discovery-config.client.max-recv-bytes", "Responses of the discovery service are small.",
            "discovery-config.client.secure.server-name",
                    "The certificate of the discovery service must be valid for the host of its endpoint.",
            "discovery-config.client.auth.token", "A member logs in with username and password."));

    private final Path file;
    private final List<String> warnings;
    private final Map<String, String> values = new HashMap<>();

    private YamlSource(Path file, List<String> warnings) {
        this.file = file;
        this.warnings = warnings;
    }

    private static Map<String, String> keys() {
        Map<String, String> keys = new TreeMap<>();
        for (String name : List.of(
                "cert-file",
                "key-file",
                "client-cert-file",
                "client-key-file",
                "client-cert-auth",
                "trusted-ca-file",
                "auto-tls")) {
            keys.put("client-transport-security." + name, name);
            keys.put("peer-transport-security." + name, "peer-" + name);
        }
        keys.put("client-transport-security.crl-file", "client-crl-file");
        keys.put("client-transport-security.allowed-cn", "client-cert-allowed-cn");
        keys.put("client-transport-security.allowed-hostname", "client-cert-allowed-hostname");
        keys.put("peer-transport-security.crl-file", "peer-crl-file");
        keys.put("peer-transport-security.allowed-cn", "peer-cert-allowed-cn");
        keys.put("peer-transport-security.allowed-hostname", "peer-cert-allowed-hostname");
        keys.put("peer-transport-security.skip-client-san-verification", "peer-skip-client-san-verification");
        keys.put("socket-options.reuse-port", "socket-reuse-port");
        keys.put("socket-options.reuse-address", "socket-reuse-address");
        keys.put("discovery-config.token", "discovery-token");
        String client = "discovery-config.client.";
        for (String name :
                List.of("endpoints", "dial-timeout", "request-timeout", "keepalive-time", "keepalive-timeout")) {
            keys.put(client + name, "discovery-" + name);
        }
        for (String name : List.of("insecure-transport", "insecure-skip-tls-verify", "cert", "key", "cacert")) {
            keys.put(client + "secure." + name, "discovery-" + name);
        }
        keys.put(client + "auth.username", "discovery-user");
        keys.put(client + "auth.password", "discovery-password");
        return keys;
    }

    /**
     * Returns the values by the name of their flag.
     *
     * @param warnings receives the keys that are unknown and therefore ignored, as in etcd
     */
    static Map<String, String> read(Path file, List<String> warnings) throws ConfigException {
        YamlSource source = new YamlSource(file, warnings);
        try (InputStream in = Files.newInputStream(file)) {
            Object document = new Yaml(new SafeConstructor(new LoaderOptions())).load(in);
            if (document instanceof Map<?, ?> map) {
                source.putAll("", map);
            } else if (document != null) {
                throw source.invalid("it is not a map of settings; write one 'flag-name: value' per line");
            }
            return source.values;
        } catch (MarkedYAMLException e) {
            String line = e.getProblemMark() == null
                    ? ""
                    : " in line " + (e.getProblemMark().getLine() + 1);
            throw source.invalid("not YAML: " + e.getProblem() + line);
        } catch (YAMLException e) {
            throw source.invalid("not YAML: "
                    + String.valueOf(e.getMessage()).lines().findFirst().orElse("unreadable"));
        } catch (NoSuchFileException e) {
            throw source.invalid("there is no such file");
        } catch (IOException e) {
            throw source.invalid("cannot read it (" + e.getMessage() + ")");
        }
    }

    private ConfigException invalid(String reason) {
        return ConfigException.invalid("error loading config file " + file + ": " + reason);
    }

    private void putAll(String prefix, Map<?, ?> map) throws ConfigException {
        for (Map.Entry<?, ?> each : map.entrySet()) {
            put(prefix + String.valueOf(each.getKey()).toLowerCase(Locale.ROOT), each.getValue());
        }
    }

    private void put(String key, @Nullable Object value) throws ConfigException {
        boolean isSection = KEYS.keySet().stream().anyMatch(known -> known.startsWith(key + "."));
        String name = KEYS.getOrDefault(key, key);
        if (value == null || value.equals("")) {
            return; // as if the key was not there
        }
        if (isSection && value instanceof Map<?, ?> map) {
            putAll(key + ".", map);
        } else if (isSection) {
            throw invalid(key + " has no keys of its own, such as cert-file; write them indented below it");
        } else if (KEYS_WITHOUT_EFFECT.containsKey(key)) {
            warnings.add("the key " + key + " has no effect: " + KEYS_WITHOUT_EFFECT.get(key));
        } else if (FlagTable.FLAGS.contains(name)) {
            values.put(name, text(FlagTable.FLAGS.get(name), value));
        } else {
            warnings.add("unknown key " + key + " in " + file + " is ignored");
        }
    }

    private static String text(Flag flag, Object value) {
        if (value instanceof List<?> list) {
            return String.join(",", list.stream().map(String::valueOf).toList());
        }
        boolean isBareDuration = flag.resolved().kind() == Flag.Kind.DURATION && value instanceof Number;
        // Helm writes large whole numbers as in 8e+09.
        String text = value instanceof Double number
                        && Double.isFinite(number)
                        && flag.resolved().kind() != Flag.Kind.TEXT
                ? BigDecimal.valueOf(number).stripTrailingZeros().toPlainString()
                : String.valueOf(value);
        return isBareDuration ? text + "ns" : text;
    }
}

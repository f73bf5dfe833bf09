package dev.binnacle.config;

import dev.binnacle.config.MemberConfig.TlsSettings;
import dev.binnacle.config.MemberConfig.TlsSettings.CertificateFiles;
import dev.binnacle.config.MemberConfig.TlsSettings.ProtocolSettings;
import dev.binnacle.config.MemberConfig.TlsSettings.TrustSettings;
import java.util.List;

/** The TLS flags of both ports. */
final class TlsFlags {
    private final FlagValues values;

    TlsFlags(FlagValues values) {
        this.values = values;
    }

    TlsSettings client() throws ConfigException {
        TrustSettings trust = new TrustSettings(
                values.bool("client-cert-auth"),
                values.text("trusted-ca-file"),
                values.text("client-crl-file"),
                allowedCommonNames("client"),
                values.list("client-cert-allowed-hostname"),
                false);
        return settings("", trust);
    }

    TlsSettings peer() throws ConfigException {
        TrustSettings trust = new TrustSettings(
                values.bool("peer-client-cert-auth"),
                values.text("peer-trusted-ca-file"),
                values.text("peer-crl-file"),
                allowedCommonNames("peer"),
                values.list("peer-cert-allowed-hostname"),
                values.bool("peer-skip-client-san-verification"));
        return settings("peer-", trust);
    }

    private List<String> allowedCommonNames(String port) throws ConfigException {
        String prefix = port + "-cert-allowed-";
        List<String> names = values.list(prefix + "cn");
        if (!names.isEmpty() && !values.list(prefix + "hostname").isEmpty()) {
            throw new ConfigException(
                    ConfigException.INVALID,
                    "--" + prefix + "cn and --" + prefix + "hostname exclude each other; give one of them");
        }
        return names;
    }

    private TlsSettings settings(String prefix, TrustSettings trust) throws ConfigException {
        return new TlsSettings(
                new CertificateFiles(
                        values.text(prefix + "cert-file"),
                        values.text(prefix + "key-file"),
                        values.text(prefix + "client-cert-file"),
                        values.text(prefix + "client-key-file")),
                trust,
                values.bool(prefix + "auto-tls"),
                validityYears(),
                protocol());
    }

    private int validityYears() throws ConfigException {
        return values.areFromFile()
                ? values.intOrDefault("self-signed-cert-validity")
                : values.positiveInt("self-signed-cert-validity");
    }

    private ProtocolSettings protocol() throws ConfigException {
        String min = values.choice("tls-min-version");
        String max = values.choice("tls-max-version");
        List<String> suites = values.list("cipher-suites");
        if (!max.isEmpty() && min.compareTo(max) > 0) {
            throw new ConfigException(
                    ConfigException.INVALID,
                    "min version (" + min + ") is greater than max version (" + max
                            + "); correct --tls-min-version or --tls-max-version");
        }
        if (min.equals("TLS1.3") && !suites.isEmpty()) {
            throw new ConfigException(
                    ConfigException.INVALID,
                    "cipher suites cannot be configured when only TLS1.3 is enabled; leave out --cipher-suites");
        }
        return new ProtocolSettings(min, max, suites);
    }
}

package dev.binnacle.config;

/** The configuration is invalid. The message is one line with the setting, the reason and the remedy. */
public final class ConfigException extends Exception {
    private static final long serialVersionUID = 1;

    /** A flag is unknown or malformed. */
    public static final int USAGE = 2;

    /** A value is not allowed, or flags are incompatible. */
    public static final int INVALID = 1;

    private final int exitCode;

    public ConfigException(int exitCode, String message) {
        super(InvisibleCharacters.pointedOutIn(message));
        this.exitCode = exitCode;
    }

    static ConfigException invalid(String message) {
        return new ConfigException(INVALID, message);
    }

    /** {@link #USAGE} or {@link #INVALID}, as in etcd. */
    public int exitCode() {
        return exitCode;
    }
}

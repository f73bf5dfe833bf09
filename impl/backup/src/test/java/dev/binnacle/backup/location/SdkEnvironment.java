package dev.binnacle.backup.location;

import java.util.List;
import java.util.Properties;

/**
 * Lets an isolated test change the system properties, which the SDK reads in place of the variables that a test passes.
 * The look-ups of the SDK for the metadata of a machine are turned off, and stay so when the others are restored.
 */
public final class SdkEnvironment implements AutoCloseable {
    private final Properties before = new Properties();

    public SdkEnvironment() {
        System.setProperty("aws.disableEc2Metadata", "true");
        before.putAll(System.getProperties());
        List.of("aws.region", "aws.profile", "aws.accessKeyId").forEach(System::clearProperty);
    }

    @Override
    public void close() {
        System.getProperties().keySet().retainAll(before.keySet());
        System.getProperties().putAll(before);
    }
}

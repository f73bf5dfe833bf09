package dev.binnacle.spec.adapter;

import dev.binnacle.spec.script.AdapterException;
import java.time.Duration;
import java.util.Optional;

/** The connection to an adapter. */
interface AdapterLines extends AutoCloseable {
    void write(String line);

    /** @throws AdapterException if the adapter ends or stays silent, with words that can follow "the adapter" */
    String read(Duration waitMax);

    /** The end of what it has printed for people; may be empty. */
    String remarks();

    /** The failed assertion or the fatal signal of which the process has died; empty if it has not. */
    default Optional<String> death() {
        return Optional.empty();
    }

    @Override
    void close();
}

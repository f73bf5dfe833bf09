package dev.binnacle.spec.adapter;

import dev.binnacle.spec.script.AdapterException;
import java.time.Duration;

/** The connection to an adapter. */
interface AdapterLines extends AutoCloseable {
    void write(String line);

    /** @throws AdapterException if the adapter ends or stays silent, with words that can follow "the adapter" */
    String read(Duration waitMax);

    /** The end of what it has printed for people; may be empty. */
    String remarks();

    @Override
    void close();
}

package dev.binnacle.store.auth;

import org.jspecify.annotations.Nullable;

/** A set of keys that can be searched without being listed. */
@FunctionalInterface
public interface SortedKeys {
    /** The lowest key that is not below {@code from}, or null. */
    byte @Nullable [] ceiling(byte[] from);
}

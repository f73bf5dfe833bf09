package dev.binnacle.replication.healing;

import java.net.URI;
import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;

/** The peer URLs of the members that have called this one, of whichever cluster. Thread-safe. */
public final class Callers implements Consumer<byte[]> {
    /** One that finds no room calls again within 100 ms. */
    private static final int COUNT_MAX = 16;

    private final SortedSet<URI> urls = new TreeSet<>();

    @Override
    public void accept(byte[] introduction) {
        Introduction.decode(introduction).map(Introduction::urls).ifPresent(this::add);
    }

    public synchronized void add(Collection<URI> more) {
        if (urls.size() < COUNT_MAX) {
            urls.addAll(more);
        }
    }

    /** Those that have called since the last time. */
    public synchronized List<URI> take() {
        List<URI> taken = List.copyOf(urls);
        urls.clear();
        return taken;
    }
}

package dev.binnacle.store.watch;

import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Watchers in the order of their arrival. They are its links, so each is in one list, which it leaves in constant time.
 */
sealed class WatcherList permits WatcherGroup {
    private @Nullable Watcher first;

    boolean isEmpty() {
        return first == null;
    }

    Watcher first() {
        return Objects.requireNonNull(first);
    }

    void add(Watcher watcher) {
        if (first == null) {
            first = watcher;
        }
        watcher.list = this;
        watcher.next = first;
        watcher.previous = first.previous;
        first.previous.next = watcher;
        first.previous = watcher;
    }

    void remove(Watcher watcher) {
        if (first == watcher) {
            first = watcher.next == watcher ? null : watcher.next;
        }
        watcher.previous.next = watcher.next;
        watcher.next.previous = watcher.previous;
        watcher.next = watcher;
        watcher.previous = watcher;
        watcher.list = null;
    }

    /** The visitor may move its watcher to another list. */
    void forEach(Consumer<Watcher> visitor) {
        Watcher last = first == null ? null : first.previous;
        for (Watcher watcher = first; watcher != null; ) {
            Watcher next = watcher == last ? null : watcher.next;
            visitor.accept(watcher);
            watcher = next;
        }
    }

    boolean anyMatch(Predicate<Watcher> condition) {
        for (Watcher watcher = first; watcher != null; watcher = watcher.next == first ? null : watcher.next) {
            if (condition.test(watcher)) {
                return true;
            }
        }
        return false;
    }
}

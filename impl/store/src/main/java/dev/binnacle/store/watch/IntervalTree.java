package dev.binnacle.store.watch;

import dev.binnacle.store.KeyRange;
import dev.binnacle.store.mvcc.EventFilter;
import java.util.Arrays;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Finds the watchers of ranges that contain a key: a treap of ranges, ordered by start. Each node stores the highest
 * end in its subtree, so that finding the k watchers of a key takes O(log n + k). Watchers of the same filter share a
 * node. Priorities are hashes of a counter, not random numbers: the same requests build the same tree.
 */
final class IntervalTree {
    private @Nullable Node root;
    private long created;

    private static final class Node {
        final KeyRange range;
        final long priority;
        final WatcherGroup group;

        @Nullable
        Node left;

        @Nullable
        Node right;
        /** The range with the highest end in this subtree. */
        KeyRange rangeWithMaxEnd;

        Node(EventFilter filter, long priority) {
            this.group = new WatcherGroup(filter);
            this.range = filter.keys();
            this.priority = priority;
            this.rangeWithMaxEnd = range;
        }

        void update() {
            rangeWithMaxEnd = withLaterEnd(withLaterEnd(range, left), right);
        }

        private static KeyRange withLaterEnd(KeyRange range, @Nullable Node node) {
            return node != null && compareEnds(node.rangeWithMaxEnd, range) > 0 ? node.rangeWithMaxEnd : range;
        }
    }

    void add(Watcher watcher) {
        Node node = find(watcher.filter);
        if (node == null) {
            node = new Node(watcher.filter, mix(created++));
            root = insert(root, node);
        }
        node.group.add(watcher);
    }

    void remove(WatcherGroup group) {
        Node node = find(group.filter);
        if (node != null) {
            root = delete(root, node);
        }
    }

    void forEach(byte[] key, Consumer<WatcherGroup> visitor) {
        forEachContaining(root, key, visitor);
    }

    private static void forEachContaining(@Nullable Node node, byte[] key, Consumer<WatcherGroup> visitor) {
        if (node == null || !reaches(node.rangeWithMaxEnd, key)) {
            return;
        }
        forEachContaining(node.left, key, visitor);
        if (Arrays.compareUnsigned(node.range.key(), key) <= 0) {
            if (node.range.endsAfter(key)) {
                visitor.accept(node.group);
            }
            forEachContaining(node.right, key, visitor);
        }
    }

    private @Nullable Node find(EventFilter filter) {
        Node node = root;
        while (node != null) {
            int order = filter.compareTo(node.group.filter);
            if (order == 0) {
                return node;
            }
            node = order < 0 ? node.left : node.right;
        }
        return null;
    }

    private static Node insert(@Nullable Node node, Node added) {
        if (node == null) {
            return added;
        }
        Node top;
        if (added.group.filter.compareTo(node.group.filter) < 0) {
            Node left = insert(node.left, added);
            node.left = left;
            top = left.priority > node.priority ? rotateRight(node, left) : node;
        } else {
            Node right = insert(node.right, added);
            node.right = right;
            top = right.priority > node.priority ? rotateLeft(node, right) : node;
        }
        node.update();
        top.update();
        return top;
    }

    private static Node rotateRight(Node node, Node left) {
        node.left = left.right;
        left.right = node;
        return left;
    }

    private static Node rotateLeft(Node node, Node right) {
        node.right = right.left;
        right.left = node;
        return right;
    }

    private static @Nullable Node delete(@Nullable Node node, Node removed) {
        if (node == null) {
            return null;
        }
        int order = removed.group.filter.compareTo(node.group.filter);
        if (order == 0) {
            return merge(node.left, node.right);
        }
        if (order < 0) {
            node.left = delete(node.left, removed);
        } else {
            node.right = delete(node.right, removed);
        }
        node.update();
        return node;
    }

    /** Merges two trees; all ranges of {@code low} must be ordered before those of {@code high}. */
    private static @Nullable Node merge(@Nullable Node low, @Nullable Node high) {
        if (low == null || high == null) {
            return low == null ? high : low;
        }
        if (low.priority > high.priority) {
            low.right = merge(low.right, high);
            low.update();
            return low;
        }
        high.left = merge(low, high.left);
        high.update();
        return high;
    }

    private static boolean reaches(KeyRange range, byte[] key) {
        return range.isSingleKey() ? Arrays.compareUnsigned(key, range.key()) <= 0 : range.endsAfter(key);
    }

    private static int compareEnds(KeyRange one, KeyRange other) {
        if (one.isOpenEnded() || other.isOpenEnded()) {
            return Boolean.compare(one.isOpenEnded(), other.isOpenEnded());
        }
        int order = Arrays.compareUnsigned(
                one.isSingleKey() ? one.key() : one.end(), other.isSingleKey() ? other.key() : other.end());
        return order != 0 ? order : Boolean.compare(one.isSingleKey(), other.isSingleKey());
    }

    private static long mix(long counter) {
        long mixed = (counter + 1) * 0x9E3779B97F4A7C15L;
        mixed = (mixed ^ (mixed >>> 30)) * 0xBF58476D1CE4E5B9L;
        mixed = (mixed ^ (mixed >>> 27)) * 0x94D049BB133111EBL;
        return mixed ^ (mixed >>> 31);
    }
}

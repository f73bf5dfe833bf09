package dev.binnacle.store.mvcc;

import dev.binnacle.store.FixedSizes;
import dev.binnacle.store.KeyRange;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An ordered map from keys (in unsigned byte order) to values that can be copied in constant time: a B+ tree whose
 * copies share their nodes. Each tree has an edit token. A node with this token was created by this tree after its last
 * copy, so no other tree refers to it, and it is modified in place. Other nodes are copied before a write. A batch of
 * writes between two copies therefore copies each modified node once.
 *
 * <p>Every node stores the number of {@link Counted} values below it, so that the number of existing keys in a range is
 * computed with two searches. It also stores when that number last changed, so that a count at an earlier revision
 * looks only into the nodes where keys were created or deleted since.
 *
 * <p>One thread writes. A copy that is not written to is thread-safe.
 */
final class KeyTree<V extends KeyTree.Counted> {
    private static final int WIDTH_MAX = 32;

    /** A value that {@link #count} includes if {@code isCounted}. */
    interface Counted {
        boolean isCounted();

        /** A revision from which on {@link #wasCountedAt} equals {@link #isCounted}. */
        default long unchangedSince() {
            return 0;
        }

        /** No put is newer than this revision. */
        default long putAt() {
            return 0;
        }

        /** No deletion is newer than this revision. */
        default long deletedAt() {
            return 0;
        }

        default boolean wasCountedAt(long revision) {
            return isCounted();
        }
    }

    /** Receives each entry; returns whether to continue. */
    @FunctionalInterface
    interface Visitor<V> {
        boolean visit(byte[] key, V value);
    }

    private static final class EditToken {}

    private Node root;
    private EditToken edit = new EditToken();

    KeyTree() {
        this.root = new Node(edit, true, 4);
    }

    private KeyTree(Node root) {
        this.root = root;
    }

    /** A tree of ascending keys and their values. */
    static <V extends Counted> KeyTree<V> ofSorted(byte[][] keys, V[] values) {
        KeyTree<V> tree = new KeyTree<>();
        List<Node> level = tree.buildLevel(true, keys, values);
        while (level.size() > 1) {
            level = tree.buildLevel(
                    false, level.stream().map(node -> node.keys[0]).toArray(byte[][]::new), level.toArray());
        }
        if (!level.isEmpty()) {
            tree.root = level.get(0);
        }
        return tree;
    }

    private List<Node> buildLevel(boolean isLeaf, byte[][] keys, Object[] contents) {
        List<Node> level = new ArrayList<>();
        for (int first = 0; first < keys.length; first += widthMax()) {
            Node node = new Node(edit, isLeaf, widthMax());
            node.count = Math.min(widthMax(), keys.length - first);
            System.arraycopy(keys, first, node.keys, 0, node.count);
            System.arraycopy(contents, first, node.slots, 0, node.count);
            summarize(node);
            level.add(node);
        }
        return level;
    }

    /** An independent tree with the same contents, created in constant time. */
    KeyTree<V> copy() {
        edit = new EditToken();
        return new KeyTree<>(root);
    }

    boolean isEmpty() {
        return root.count == 0;
    }

    /** Number of counted values. */
    int countedSize() {
        return root.counted;
    }

    @Nullable
    V get(byte[] key) {
        Node node = leafOf(key);
        int slot = node.find(key);
        return slot < 0 ? null : valueAt(node, slot);
    }

    /**
     * Number of values that were counted at {@code revision}, with keys from {@code from} on and below {@code end}.
     *
     * @param end null for no bound
     */
    int count(byte[] from, byte @Nullable [] end, long revision) {
        return count(root, from, end, revision);
    }

    /** A bound is null if all keys of the node are within it. */
    private int count(Node node, byte @Nullable [] from, byte @Nullable [] end, long revision) {
        if (from == null && end == null && node.unchangedSince <= revision) {
            return node.counted;
        }
        int counted = 0;
        if (node.isLeaf) {
            int endSlot = end == null ? node.count : node.firstSlotFrom(end);
            for (int slot = from == null ? 0 : node.firstSlotFrom(from); slot < endSlot; slot++) {
                counted += valueAt(node, slot).wasCountedAt(revision) ? 1 : 0;
            }
            return counted;
        }
        int first = from == null ? 0 : node.childIndex(from);
        int last = end == null ? node.count - 1 : node.childIndex(end);
        for (int index = first; index <= last; index++) {
            counted += count(node.child(index), index == first ? from : null, index == last ? end : null, revision);
        }
        return counted;
    }

    /** Visits entries in ascending order, starting at {@code from} (inclusive), until the visitor returns false. */
    void visitFrom(byte[] from, Visitor<V> visitor) {
        visitFrom(root, from, visitor);
    }

    /** Visits the entries that may have an event at or after {@code revision}, and skips nodes without any. */
    void visitChanged(EventFilter filter, long revision, Visitor<V> visitor) {
        visitChanged(root, filter, revision, visitor);
    }

    private boolean visitChanged(Node node, EventFilter filter, long revision, Visitor<V> visitor) {
        if (filter.newestOf(node.putAt, node.deletedAt) < revision) {
            return true;
        }
        KeyRange range = filter.keys();
        int first = node.isLeaf ? node.firstSlotFrom(range.key()) : node.childIndex(range.key());
        for (int slot = first; slot < node.count; slot++) {
            byte[] key = node.keys[slot];
            boolean continues;
            if (node.isLeaf) {
                V value = valueAt(node, slot);
                continues = range.endsAfter(key)
                        && (filter.newestOf(value.putAt(), value.deletedAt()) < revision || visitor.visit(key, value));
            } else {
                continues = (slot == first || range.endsAfter(key))
                        && visitChanged(node.child(slot), filter, revision, visitor);
            }
            if (!continues) {
                return false;
            }
        }
        return true;
    }

    /** This tree's own array for a key that it contains, so that another tree need not keep a copy. */
    byte[] ownKey(byte[] key) {
        Node leaf = leafOf(key);
        return leaf.keys[leaf.find(key)];
    }

    private Node leafOf(byte[] key) {
        Node node = root;
        while (!node.isLeaf) {
            node = node.child(node.childIndex(key));
        }
        return node;
    }

    void put(byte[] key, V value) {
        root = owned(root);
        insert(root, key, value);
        if (root.count > widthMax()) {
            Node grown = new Node(edit, false, widthMax() + 1);
            grown.insert(0, root.keys[0], root);
            summarize(grown);
            split(grown, 0, key);
            root = grown;
        }
    }

    /** Removes the key. Has no effect if it does not exist. */
    void remove(byte[] key) {
        if (get(key) == null) {
            return;
        }
        root = owned(root);
        delete(root, key);
        while (!root.isLeaf && root.count == 1) {
            root = root.child(0);
        }
        if (root.count == 0) {
            root = new Node(edit, true, 4);
        }
    }

    private boolean visitFrom(Node node, byte @Nullable [] from, Visitor<V> visitor) {
        if (node.isLeaf) {
            for (int slot = from == null ? 0 : node.firstSlotFrom(from); slot < node.count; slot++) {
                if (!visitor.visit(node.keys[slot], valueAt(node, slot))) {
                    return false;
                }
            }
            return true;
        }
        int first = from == null ? 0 : node.childIndex(from);
        for (int index = first; index < node.count; index++) {
            if (!visitFrom(node.child(index), index == first ? from : null, visitor)) {
                return false;
            }
        }
        return true;
    }

    /** Inserts into a node that this tree may modify; returns the change of the number of counted values. */
    private int insert(Node node, byte[] key, V value) {
        int change;
        if (node.isLeaf) {
            int slot = node.find(key);
            change = weight(value) - (slot < 0 ? 0 : weight(valueAt(node, slot)));
            if (slot < 0) {
                node.insert(~slot, key, value);
            } else {
                node.slots[slot] = value;
            }
        } else {
            int index = node.childIndex(key);
            Node child = ownedChild(node, index);
            change = insert(child, key, value);
            if (child.count > widthMax()) {
                split(node, index, key);
            }
        }
        node.counted += change;
        node.include(value);
        return change;
    }

    private int delete(Node node, byte[] key) {
        int change;
        if (node.isLeaf) {
            int slot = node.find(key);
            change = -weight(valueAt(node, slot));
            node.removeAt(slot);
        } else {
            int index = node.childIndex(key);
            Node child = ownedChild(node, index);
            change = delete(child, key);
            if (child.count == 0) {
                node.removeAt(index);
            } else if (child.count <= mergedWidthMax()) {
                mergeWithNeighbour(node, index);
            }
        }
        node.counted += change;
        return change;
    }

    /**
     * Splits the child at {@code index}, which is too large. If its last key was just inserted, the split is at its
     * end, which keeps nodes full when keys are inserted in ascending order.
     */
    private void split(Node parent, int index, byte[] key) {
        Node left = parent.child(index);
        boolean isAscending = left.isLeaf && Arrays.equals(left.keys[left.count - 1], key);
        int at = isAscending ? left.count - 1 : left.count / 2;
        Node right = new Node(edit, left.isLeaf, widthMax() + 1);
        right.count = left.count - at;
        System.arraycopy(left.keys, at, right.keys, 0, right.count);
        System.arraycopy(left.slots, at, right.slots, 0, right.count);
        Arrays.fill(left.keys, at, left.count, null);
        Arrays.fill(left.slots, at, left.count, null);
        left.count = at;
        summarize(left);
        summarize(right);
        parent.insert(index + 1, right.keys[0], right);
    }

    private void mergeWithNeighbour(Node parent, int index) {
        int leftIndex = index + 1 < parent.count ? index : index - 1;
        if (leftIndex < 0) {
            return;
        }
        Node right = parent.child(leftIndex + 1);
        if (parent.child(leftIndex).count + right.count > widthMax() / 2) {
            return;
        }
        Node left = ownedChild(parent, leftIndex);
        left.reserve(left.count + right.count);
        System.arraycopy(right.keys, 0, left.keys, left.count, right.count);
        System.arraycopy(right.slots, 0, left.slots, left.count, right.count);
        if (!left.isLeaf) {
            // The first key of an inner node may be outdated; the parent's key for this node is the valid bound.
            left.keys[left.count] = parent.keys[leftIndex + 1];
        }
        left.count += right.count;
        left.counted += right.counted;
        left.include(right);
        parent.removeAt(leftIndex + 1);
    }

    private Node ownedChild(Node parent, int index) {
        Node child = owned(parent.child(index));
        parent.slots[index] = child;
        return child;
    }

    private Node owned(Node node) {
        return node.edit == edit ? node : new Node(edit, node);
    }

    private void summarize(Node node) {
        node.counted = 0;
        node.unchangedSince = 0;
        node.putAt = 0;
        node.deletedAt = 0;
        for (int index = 0; index < node.count; index++) {
            if (node.isLeaf) {
                node.counted += weight(valueAt(node, index));
                node.include(valueAt(node, index));
            } else {
                node.counted += node.child(index).counted;
                node.include(node.child(index));
            }
        }
    }

    private static int weight(Counted value) {
        return value.isCounted() ? 1 : 0;
    }

    @SuppressWarnings("unchecked") // only put() fills the leaves of this tree
    private V valueAt(Node leaf, int slot) {
        return (V) leaf.slots[slot];
    }

    /**
     * A leaf contains keys and their values. An inner node contains children, each with a lower bound of its keys; the
     * bound of the first child is not used.
     */
    private static final class Node {
        final EditToken edit;
        final boolean isLeaf;
        int count;
        int counted;
        long unchangedSince; // at least that of every value below
        long putAt; // likewise
        long deletedAt; // likewise
        byte[][] keys;
        Object[] slots;

        /** Whether {@link #keys} is the array of the node that this one is a copy of. */
        boolean sharesKeys;

        Node(EditToken edit, boolean isLeaf, int capacity) {
            this.edit = edit;
            this.isLeaf = isLeaf;
            this.keys = new byte[capacity][];
            this.slots = new Object[capacity];
        }

        /** A modifiable copy. Most writes change only a value, so it shares the keys until {@link #reserve}. */
        Node(EditToken edit, Node original) {
            this.edit = edit;
            this.isLeaf = original.isLeaf;
            this.count = original.count;
            this.counted = original.counted;
            this.keys = original.keys;
            this.sharesKeys = true;
            this.slots = Arrays.copyOf(original.slots, count);
            include(original);
        }

        void include(Counted value) {
            include(value.unchangedSince(), value.putAt(), value.deletedAt());
        }

        void include(Node other) {
            include(other.unchangedSince, other.putAt, other.deletedAt);
        }

        private void include(long since, long put, long deleted) {
            unchangedSince = Math.max(unchangedSince, since);
            putAt = Math.max(putAt, put);
            deletedAt = Math.max(deletedAt, deleted);
        }

        Node child(int index) {
            return (Node) slots[index];
        }

        /** Index of the child whose range contains the key. */
        int childIndex(byte[] key) {
            int low = 1;
            int high = count - 1;
            while (low <= high) {
                int middle = (low + high) >>> 1;
                if (Arrays.compareUnsigned(keys[middle], key) <= 0) {
                    low = middle + 1;
                } else {
                    high = middle - 1;
                }
            }
            return low - 1;
        }

        /** Slot of a key in a leaf, or the bitwise complement of its insertion point. */
        int find(byte[] key) {
            int low = 0;
            int high = count - 1;
            while (low <= high) {
                int middle = (low + high) >>> 1;
                int order = Arrays.compareUnsigned(keys[middle], key);
                if (order == 0) {
                    return middle;
                }
                if (order < 0) {
                    low = middle + 1;
                } else {
                    high = middle - 1;
                }
            }
            return ~low;
        }

        int firstSlotFrom(byte[] key) {
            int slot = find(key);
            return slot < 0 ? ~slot : slot;
        }

        void insert(int slot, byte[] key, Object content) {
            reserve(count + 1);
            System.arraycopy(keys, slot, keys, slot + 1, count - slot);
            System.arraycopy(slots, slot, slots, slot + 1, count - slot);
            keys[slot] = key;
            slots[slot] = content;
            count++;
        }

        void removeAt(int slot) {
            reserve(count);
            count--;
            System.arraycopy(keys, slot + 1, keys, slot, count - slot);
            System.arraycopy(slots, slot + 1, slots, slot, count - slot);
            Arrays.fill(keys, count, count + 1, null);
            Arrays.fill(slots, count, count + 1, null);
        }

        /** Must precede every change of the keys. */
        void reserve(int width) {
            if (sharesKeys || width > keys.length) {
                int capacity = Math.max(width, sharesKeys ? Math.min(width + 1, widthMax() + 1) : widthMax() + 1);
                sharesKeys = false;
                keys = Arrays.copyOf(keys, capacity);
                slots = Arrays.copyOf(slots, capacity);
            }
        }
    }

    /**
     * Nodes up to this size are merged with a neighbour. It is far below the size of a split node, which avoids
     * alternating splits and merges.
     */
    private static int mergedWidthMax() {
        return widthMax() / 4;
    }

    private static int widthMax() {
        return FixedSizes.choose(WIDTH_MAX, 4);
    }
}

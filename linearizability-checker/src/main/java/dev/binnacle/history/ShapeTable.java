package dev.binnacle.history;

import java.util.List;

/** Finds a shape in a list. A hash map would need two more objects for each of a million shapes. */
final class ShapeTable {
    private static final int FIRST_CAPACITY = 1 << 8;

    private final List<Shape> shapes;
    private long[] slots = new long[FIRST_CAPACITY]; // the hash code, and below it the index + 1; 0 if free
    private int count;

    ShapeTable(List<Shape> shapes) {
        this.shapes = shapes;
    }

    /** Returns the index of an equal shape that was interned, or else adds this one to the list. */
    int intern(Shape shape) {
        int hash = shape.hashCode();
        int slot = firstSlot(hash);
        for (; slots[slot] != 0; slot = nextSlot(slot)) {
            int index = (int) slots[slot] - 1;
            if (hashOf(slots[slot]) == hash && shapes.get(index).equals(shape)) {
                return index;
            }
        }
        shapes.add(shape);
        slots[slot] = ((long) hash << Integer.SIZE) | shapes.size();
        if (++count > slots.length / 2) {
            grow();
        }
        return shapes.size() - 1;
    }

    /** Forgets all shapes, but leaves them in the list. */
    void clear() {
        slots = new long[FIRST_CAPACITY];
        count = 0;
    }

    private void grow() {
        long[] former = slots;
        slots = new long[2 * former.length];
        for (long entry : former) {
            if (entry != 0) {
                int slot = firstSlot(hashOf(entry));
                while (slots[slot] != 0) {
                    slot = nextSlot(slot);
                }
                slots[slot] = entry;
            }
        }
    }

    private static int hashOf(long entry) {
        return (int) (entry >> Integer.SIZE);
    }

    /** By the highest bits, so that entries keep their order when the table grows. */
    private int firstSlot(int hash) {
        return (hash * 0x9E3779B9) >>> (Integer.numberOfLeadingZeros(slots.length) + 1);
    }

    private int nextSlot(int slot) {
        return (slot + 1) & (slots.length - 1);
    }
}

package dev.binnacle.faults.delay;

/** How many calls or messages were held back, and for how long in all. */
public record AddedTime(long count, long totalUs) {
    public static final AddedTime NONE = new AddedTime(0, 0);

    public AddedTime plus(AddedTime other) {
        return new AddedTime(count + other.count, totalUs + other.totalUs);
    }

    public AddedTime since(AddedTime earlier) {
        return new AddedTime(count - earlier.count, totalUs - earlier.totalUs);
    }

    /** Returns 0 if nothing was held back. */
    public double meanUs() {
        return count <= 0 ? 0 : (double) totalUs / count;
    }
}

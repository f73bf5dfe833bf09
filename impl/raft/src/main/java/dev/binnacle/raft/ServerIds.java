package dev.binnacle.raft;

/**
 * The ids under which members take part in Raft. A member that has lost its data may have forgotten a vote or an
 * acknowledgement, so it returns as a new server: that of its next generation. In generation 0 the server id is the
 * member id; each further one adds 1 to the highest 16 bits. spec: LostDisk!Replace.
 */
public final class ServerIds {
    public static final int GENERATION_MAX = 0xFFFF;

    private static final int SHIFT = 48;

    private ServerIds() {}

    public static long of(long memberId, int generation) {
        return memberId + ((long) generation << SHIFT);
    }

    /** The inverse of {@link #of}. */
    public static int generationOf(long serverId, long memberId) {
        return (int) ((serverId - memberId) >>> SHIFT);
    }

    /** Whether two ids, each of a server or a member, belong to the same member. */
    public static boolean areOfOneMember(long one, long other) {
        return (one - other) << (Long.SIZE - SHIFT) == 0;
    }

    /**
     * The one of {@code candidates} that belongs to the same member as {@code id}; {@code id} itself if there is none.
     */
    public static long find(long id, Iterable<Long> candidates) {
        for (long candidate : candidates) {
            if (areOfOneMember(id, candidate)) {
                return candidate;
            }
        }
        return id;
    }
}

package dev.binnacle.etcd.rpc;

/** Which writes the member has room for. The rules of {@link MemberApi} apply. */
public interface SpaceApi {
    /** Whether quota, disk and heap have room for a write that adds {@code costBytes}. */
    boolean hasRoomFor(long costBytes);

    /** The same for puts that replace values by ones that are not larger, which go on for longer. */
    default boolean hasRoomToOverwrite(long costBytes) {
        return hasRoomFor(costBytes);
    }
}

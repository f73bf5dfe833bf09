package dev.binnacle.etcd.rpc;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** All open streaming calls, so that they can be ended when the leader is lost or the server stops. */
public final class StreamingCallRegistry {
    private final AtomicLong nextNumber = new AtomicLong();
    // By number, so that their order does not depend on addresses in memory.
    private final Map<Long, StreamingCall<?>> streams = new ConcurrentHashMap<>();
    private volatile boolean isStopped;
    private volatile boolean isDiskHanging;

    void add(StreamingCall<?> stream) {
        long number = nextNumber.getAndIncrement();
        streams.put(number, stream);
        stream.onClose(() -> streams.remove(number));
        if (isStopped) {
            stream.closeAsync(EtcdErrors.STOPPED);
        } else if (isDiskHanging) {
            stream.closeAsync(EtcdErrors.DISK_HANGS);
        }
    }

    /** A member whose disk hangs applies nothing, so its streams would stay silent. They end, and so do new ones. */
    public void setDiskHanging(boolean isHanging) {
        isDiskHanging = isHanging;
        if (isHanging) {
            streams.values().forEach(stream -> stream.closeAsync(EtcdErrors.DISK_HANGS));
        }
    }

    /** Ends the streams whose clients require a leader. */
    void closeRequiringLeader() {
        for (StreamingCall<?> stream : streams.values()) {
            if (stream.transport.metadata().requiresLeader()) {
                stream.closeAsync(EtcdErrors.NO_LEADER);
            }
        }
    }

    /** Ends all streams, including those that are opened later. */
    public void closeAll() {
        isStopped = true;
        streams.values().forEach(stream -> stream.closeAsync(EtcdErrors.STOPPED));
    }
}

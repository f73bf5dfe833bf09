package dev.binnacle.node.storage;

import dev.binnacle.node.agent.Clock;
import dev.binnacle.store.Alarm;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.storage.StorageBackend;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The largest size of the database: {@code --quota-backend-bytes}, or what the database can hold at all. When it is
 * reached, the member raises the alarm NOSPACE.
 */
public final class StorageQuota {
    private static final Logger LOG = LoggerFactory.getLogger(StorageQuota.class);
    private static final long SIZE_CHECK_INTERVAL_NS = 100_000_000L;
    private static final long ALARM_INTERVAL_NS = 1_000_000_000L;

    private final Clock clock;
    private final long memberId;
    private final long quotaBytes;
    private final long limitBytes;
    private final Supplier<StorageBackend.Size> size;
    private final Consumer<Command> proposer;

    private volatile long fileBytes;
    private volatile long sizeCheckedNs;
    private volatile long alarmRaisedNs;

    /** @param quotaBytes negative for no limit */
    public StorageQuota(
            long memberId,
            long quotaBytes,
            Supplier<StorageBackend.Size> size,
            Consumer<Command> proposer,
            Clock clock) {
        this.clock = clock;
        this.memberId = memberId;
        this.quotaBytes = quotaBytes;
        this.limitBytes = quotaBytes < 0 ? Long.MAX_VALUE : quotaBytes;
        this.size = size;
        this.proposer = proposer;
        this.sizeCheckedNs = clock.nowNs() - SIZE_CHECK_INTERVAL_NS;
        this.alarmRaisedNs = sizeCheckedNs - ALARM_INTERVAL_NS;
    }

    public long quotaBytes() {
        return quotaBytes;
    }

    /** Any thread. Always true for requests without cost, so that deletes and compactions can make room. */
    public boolean hasRoomFor(long costBytes) {
        if (costBytes == 0 || fileBytes(costBytes) + costBytes < limitBytes) {
            return true;
        }
        long nowNs = clock.nowNs();
        if (nowNs - alarmRaisedNs >= ALARM_INTERVAL_NS) {
            alarmRaisedNs = nowNs;
            LOG.atWarn()
                    .addKeyValue("quota-size-bytes", limitBytes)
                    .addKeyValue("current-size-bytes", fileBytes)
                    .log("database space exceeded; raising alarm NOSPACE. To write again, compact old revisions,"
                            + " defragment every member and disarm the alarm (etcdctl compact, defrag, alarm disarm)");
            proposer.accept(new Command.AlarmChange(true, new Alarm(memberId, Alarm.Kind.NOSPACE)));
        }
        return false;
    }

    /** Reads the size at most ten times a second, and at each request once the file is nearly full. */
    private long fileBytes(long costBytes) {
        long nowNs = clock.nowNs();
        boolean isNearlyFull = fileBytes + costBytes > limitBytes - limitBytes / 16;
        if (isNearlyFull || nowNs - sizeCheckedNs >= SIZE_CHECK_INTERVAL_NS) {
            sizeCheckedNs = nowNs;
            fileBytes = size.get().usedBytes();
        }
        return fileBytes;
    }
}

package dev.binnacle.replication;

import dev.binnacle.replication.feature.ReplicaContext;
import dev.binnacle.replication.leadership.Leadership;
import dev.binnacle.replication.membership.MembershipRequests;
import dev.binnacle.replication.storage.DataDirRecord;
import java.util.function.Supplier;

/**
 * What replication offers to the {@link Service} of a running member. Commands and reads go through
 * {@link ReplicaContext#consensus}.
 */
public record Replica<R>(
        ReplicaContext<R> context,
        MembershipRequests membership,
        Leadership leadership,
        Supplier<DataDirRecord> dataDir) {}

package org.milena.broker.handler.group;

import java.util.function.Supplier;
import org.milena.broker.group.GroupCoordinator;
import org.milena.broker.handler.ApiRegistry;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.transaction.TransactionAdmission;

/** Registers the APIs of groups and committed offsets, in the versions that work. */
public final class GroupApis {

    private GroupApis() {
    }

    /** @param admission asked before the offsets of a transaction are written */
    public static void register(ApiRegistry registry, GroupCoordinator coordinator, Supplier<MetadataImage> metadata,
                                TransactionAdmission admission) {
        registry.register(new JoinGroupHandler(coordinator).api())
                .register(new SyncGroupHandler(coordinator).api())
                .register(new HeartbeatHandler(coordinator).api())
                .register(new LeaveGroupHandler(coordinator).api())
                .register(new OffsetCommitHandler(coordinator, metadata).api())
                .register(new TxnOffsetCommitHandler(coordinator, metadata, admission).api())
                .register(new OffsetFetchHandler(coordinator, metadata).api())
                .register(new OffsetDeleteHandler(coordinator, metadata).api())
                .register(new ListGroupsHandler(coordinator).api())
                .register(new DescribeGroupsHandler(coordinator).api())
                .register(new DeleteGroupsHandler(coordinator).api())
                .register(new ConsumerGroupHeartbeatHandler(coordinator).api())
                .register(new ConsumerGroupDescribeHandler(coordinator).api())
                .register(new OffsetResetHandler(coordinator, metadata).api());
    }
}

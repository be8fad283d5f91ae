package org.milena.web.groups;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.GroupOperations.GroupOverview;
import org.milena.broker.api.operation.Page;
import org.milena.broker.api.operation.ShareGroupOperations;
import org.milena.broker.api.operation.ShareGroupOperations.Deliveries;
import org.milena.broker.api.operation.ShareGroupOperations.Status;

/** The deliveries of the share groups on one page of the group list, summed over their partitions. */
public final class ShareTotals {

    private ShareTotals() {
    }

    /** By group id, without consumer groups. A group that is moving to another coordinator may be on the page twice. */
    public static CompletionStage<Map<String, Deliveries>> of(ShareGroupOperations shares, Caller caller, Page<GroupOverview> page) {
        List<String> names = page.entries().stream().filter(group -> GroupKind.of(group.type()).isShare()).map(GroupOverview::name).distinct()
                .toList();
        return shares.status(caller, names).thenApply(all -> all.stream().collect(Collectors.toMap(Status::group, Status::total)));
    }
}

package org.milena.broker.operation.record;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.BrokerNotAvailableException;
import org.apache.kafka.common.errors.InvalidMetadataException;
import org.apache.kafka.common.protocol.Errors;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.handler.offsets.BacklogMessages;
import org.milena.broker.handler.offsets.BacklogMessages.Backlog;
import org.milena.broker.handler.offsets.BacklogMessages.Position;
import org.milena.broker.operation.routing.FutureUtils;
import org.milena.broker.operation.routing.RequestRouter;
import org.milena.broker.operation.routing.RequestTarget;
import org.milena.protocol.message.DescribeBacklogsRequestData;
import org.milena.protocol.message.DescribeBacklogsResponseData;

/**
 * Looks up the backlog for many positions, each of which is a partition and a consumer's offset in it. A {@link Backlog} holds the partition's log
 * start offset, high watermark and last stable offset, and the age of the first unread record. Sends one DescribeBacklogs request, which is one of
 * Milena's own APIs, to each leader.
 */
public final class BacklogLookup {

    private static final Caller SERVER = new Caller("(server)", Caller.Origin.APPLICATION, null);

    private final RequestRouter router;

    public BacklogLookup(RequestRouter router) {
        this.router = router;
    }

    /**
     * Omits a partition that is deleted or has no leader, or for which the leader returns an error. Fails if a leader does not respond.
     *
     * @param offsets the next offset to read in each partition; {@link BacklogMessages#NO_OFFSET} if the age is not needed
     */
    public CompletableFuture<Map<TopicPartition, Backlog>> describe(Caller caller, Map<TopicPartition, Long> offsets) {
        List<Position> positions = offsets.entrySet().stream().map(each -> new Position(each.getKey(), each.getValue())).toList();
        return FutureUtils.mapAll(groupByLeader(positions), leader -> request(caller, leader.getKey(), leader.getValue())).thenApply(responses -> {
            Map<TopicPartition, Backlog> all = new HashMap<>();
            responses.forEach(response -> response.forEach((position, backlog) -> all.put(position.partition(), backlog)));
            return all;
        });
    }

    /**
     * Like {@link #describe}, but the requests are sent with the application server's own identity. Also omits the positions of a leader that does
     * not respond.
     */
    public CompletableFuture<Map<Position, Backlog>> describeAvailable(Collection<Position> positions) {
        return FutureUtils.mapAll(groupByLeader(positions), leader -> request(SERVER, leader.getKey(), leader.getValue())
                .exceptionally(failed -> Map.of()))
                .thenApply(responses -> {
                    Map<Position, Backlog> all = new HashMap<>();
                    responses.forEach(all::putAll);
                    return all;
                });
    }

    private List<Map.Entry<RequestTarget, List<Position>>> groupByLeader(Collection<Position> positions) {
        Map<RequestTarget, List<Position>> byLeader = new LinkedHashMap<>(); // simulation tests need the same order in every run
        for (Position position : positions) {
            try {
                byLeader.computeIfAbsent(router.leader(position.partition().topic(), position.partition().partition()), target -> new ArrayList<>())
                        .add(position);
            } catch (InvalidMetadataException | BrokerNotAvailableException e) {
                // the partition has no leader
            }
        }
        return List.copyOf(byLeader.entrySet());
    }

    private static CompletableFuture<Map<Position, Backlog>> request(Caller caller, RequestTarget leader, List<Position> positions) {
        DescribeBacklogsRequestData request = BacklogMessages.request(positions);
        return leader.send(caller, request, DescribeBacklogsResponseData.class).thenApply(response -> {
            List<Backlog> backlogs = BacklogMessages.backlogs(response);
            Map<Position, Backlog> byPosition = new HashMap<>();
            for (int i = 0; i < backlogs.size(); i++) {
                if (backlogs.get(i).error() == Errors.NONE) {
                    byPosition.put(positions.get(i), backlogs.get(i));
                }
            }
            return byPosition;
        });
    }
}

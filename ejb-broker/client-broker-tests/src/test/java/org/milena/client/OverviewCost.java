package org.milena.client;

import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.GroupOperations.Members;
import org.milena.broker.api.operation.GroupOperations.NewOffset;
import org.milena.broker.api.operation.ListQuery;
import org.milena.broker.api.operation.NameLimits;
import org.milena.broker.api.operation.TopicOperations.NewTopic;
import org.milena.broker.api.operation.TopicQuery;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.operation.Operations;
import org.milena.broker.testing.EmbeddedBroker;

/**
 * A benchmark, not a test. Measures the CPU time that the broker needs for one page of the topic overview, excluding the rendering of the web page.
 * The arguments are the number of topics, the number of groups, and the number of page requests per second.
 */
final class OverviewCost {

    private static final Caller CALLER = new Caller("cost", Caller.Origin.APPLICATION, null);
    private static final int TOPICS_PER_GROUP = 10;
    private static final int WARM_UP_SECONDS = 10;
    private static final int SECONDS = 20;

    private OverviewCost() {
    }

    public static void main(String[] arguments) throws Exception {
        int topics = Integer.parseInt(arguments[0]);
        int groups = Integer.parseInt(arguments[1]);
        int perSecond = Integer.parseInt(arguments[2]);
        Path dir = Files.createTempDirectory("overview-cost");
        try (EmbeddedBroker broker = EmbeddedBroker.start(dir, new InMemoryMetadataStore(), Map.of("offsets.topic.num.partitions", "50"))) {
            Operations operations = broker.broker().operations();
            for (int i = 0; i < topics; i++) {
                operations.topics().create(CALLER, new NewTopic("topic-" + i, 1, 1, Map.of())).toCompletableFuture().get(60, TimeUnit.SECONDS);
            }
            for (int i = 0; i < groups; i++) {
                List<NewOffset> offsets = new ArrayList<>();
                for (int j = 0; j < Math.min(topics, TOPICS_PER_GROUP); j++) {
                    offsets.add(new NewOffset("topic-" + (i * TOPICS_PER_GROUP + j) % topics, 0, 0));
                }
                operations.groups().setOffsets(CALLER, "group-" + i, offsets, Members.NEW_GROUP).toCompletableFuture().get(60, TimeUnit.SECONDS);
            }
            System.out.println(topics + " topics, " + groups + " groups: process CPU time in microseconds per page, minus idle usage");
            for (TopicQuery.Order order : List.of(TopicQuery.Order.NAME, TopicQuery.Order.LAG, TopicQuery.Order.BYTES)) {
                measureCpuNanos(operations, order, perSecond, WARM_UP_SECONDS);
                long idle = measureCpuNanos(operations, null, perSecond, SECONDS);
                long used = measureCpuNanos(operations, order, perSecond, SECONDS);
                System.out.println("  by " + order + ": " + (used - idle) / 1000 / ((long) perSecond * SECONDS));
            }
        }
    }

    /** @param order the sort order, or null to send no requests and measure idle usage */
    private static long measureCpuNanos(Operations operations, TopicQuery.Order order, int perSecond, int seconds) throws Exception {
        var process = (com.sun.management.OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
        long before = process.getProcessCpuTime();
        for (int i = 0; i < perSecond * seconds; i++) {
            if (order != null) {
                operations.topics().overview(CALLER, new TopicQuery(new ListQuery("", 0, 25), order, true, false), NameLimits.NONE)
                        .toCompletableFuture()
                        .get(60, TimeUnit.SECONDS);
            }
            Thread.sleep(1000 / perSecond);
        }
        return process.getProcessCpuTime() - before;
    }
}

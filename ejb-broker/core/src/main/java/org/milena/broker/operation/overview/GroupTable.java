package org.milena.broker.operation.overview;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.milena.broker.api.operation.GroupOperations.GroupOverview;
import org.milena.broker.api.operation.GroupQuery;
import org.milena.broker.api.operation.GroupQuery.Kind;
import org.milena.broker.api.operation.NameLimits;
import org.milena.broker.api.operation.Page;
import org.milena.broker.group.Group;
import org.milena.broker.group.GroupLag;
import org.milena.broker.group.UnreadRecords;

/** Sorts, searches and pages groups with their lag. */
final class GroupTable {

    /** The group states that the state filter "Rebalancing" selects. */
    private static final Set<String> REBALANCING = Set.of("PreparingRebalance", "CompletingRebalance", "Assigning", "Reconciling", "NotReady");

    private GroupTable() {
    }

    /**
     * Returns the requested page of the groups that match the query and that {@code limits} lets the caller see. {@code query.part()} holds the
     * search text and the page's position and size.
     */
    static Page<GroupOverview> page(List<GroupLag> groups, GroupQuery query, NameLimits limits) {
        String search = query.part().search().toLowerCase(Locale.ROOT);
        Comparator<GroupOverview> byName = Comparator.comparing(GroupOverview::name);
        Comparator<GroupOverview> order = switch (query.order()) {
            case NAME -> byName;
            case STATE -> Comparator.comparing(GroupOverview::state);
            case MEMBERS -> Comparator.comparingInt(GroupOverview::members);
            case TOPICS -> Comparator.comparingInt(GroupOverview::topics);
            case LAG -> Comparator.comparingLong(GroupOverview::lag).thenComparingLong(GroupOverview::uncommitted);
        };
        List<GroupOverview> matching = groups.stream()
                .filter(group -> search.isEmpty() || JmsSearch.text(group.groupId()).contains(search))
                .filter(group -> query.state().isEmpty() || isInState(group, query.state()))
                .filter(group -> query.kind() == Kind.ALL || (query.kind() == Kind.SHARE) == (group.type() == Group.Type.SHARE))
                .filter(group -> limits.groups().test(group.groupId()))
                .map(group -> overview(group, limits))
                .sorted((query.descending() ? order.reversed() : order).thenComparing(byName)).toList();
        int from = Math.min(query.part().from(), matching.size());
        return new Page<>(matching.subList(from, from + Math.min(query.part().size(), matching.size() - from)), matching.size());
    }

    private static boolean isInState(GroupLag group, String state) {
        return group.state().equalsIgnoreCase(state) || state.equalsIgnoreCase("Rebalancing") && REBALANCING.contains(group.state());
    }

    /** Topics that the caller may not see count toward neither the lag nor the number of topics. */
    private static GroupOverview overview(GroupLag group, NameLimits limits) {
        long lag = 0;
        int topics = 0;
        for (Map.Entry<String, Long> topic : group.lagByTopic().entrySet()) {
            if (limits.topics().test(topic.getKey())) {
                topics++;
                lag += topic.getValue();
            }
        }
        UnreadRecords unread = group.unread();
        List<String> consumed = unread.topics().stream().filter(limits.topics()).toList();
        return new GroupOverview(group.groupId(), group.type().toString(), group.state(), group.members(), topics, lag,
                consumed.stream().mapToLong(topic -> unread.uncommittedByTopic().getOrDefault(topic, 0L)).sum(),
                !consumed.isEmpty() && consumed.stream().allMatch(unread::isComplete));
    }
}

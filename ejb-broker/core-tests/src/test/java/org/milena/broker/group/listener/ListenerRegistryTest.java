package org.milena.broker.group.listener;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.milena.broker.group.listener.ListenerRegistry.EXPIRY_MS;
import static org.milena.broker.group.listener.ListenerRegistry.MAX_GROUP_ID_LENGTH;
import static org.milena.broker.group.listener.ListenerRegistry.MAX_PER_GROUP;
import static org.milena.broker.group.listener.ListenerRegistry.MAX_TOTAL;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.errors.InvalidGroupIdException;
import org.apache.kafka.common.errors.NotCoordinatorException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.junit.jupiter.api.Test;
import org.milena.broker.api.operation.GroupListener;
import org.milena.broker.testing.Logged;
import org.milena.broker.testing.SkippingClock;

/** Identity, expiry and limits of the reports that a coordinator keeps. */
class ListenerRegistryTest {

    private final SkippingClock clock = new SkippingClock();
    private final Set<String> moved = new HashSet<>();
    private final ListenerRegistry registry = new ListenerRegistry(group -> !moved.contains(group), clock);

    private static GroupListener listener(String application, String server, String name, String state, long processed) {
        return new GroupListener(application, server, name, "Orders.paid", state, null, null, processed, 0, 0, Duration.ZERO);
    }

    private static GroupListener listener(String name) {
        return listener("shop", "web-1", name, "RUNNING", 0);
    }

    private void fill(String group) {
        for (int i = 0; i < MAX_PER_GROUP; i++) {
            registry.report(group, listener("listener-" + i));
        }
    }

    @Test
    void aReportReplacesOnlyThatOfTheSameApplicationServerAndName() {
        List<GroupListener> expected = List.of(listener("billing", "web-1", "paid", "RUNNING", 0), listener("shop", "web-1", "paid", "STUCK", 5),
                listener("shop", "web-2", "paid", "RUNNING", 0), listener("shipped"));
        registry.report("g", listener("paid"));
        List.of(3, 1, 2, 0).forEach(i -> registry.report("g", expected.get(i)));

        assertThat(registry.listeners("g")).isEqualTo(expected);
        assertThat(registry.listeners("other")).isEmpty();
    }

    @Test
    void aReportExpiresUnlessItIsRepeated() {
        registry.report("g", listener("repeated"));
        registry.report("g", listener("silent"));
        clock.skip(EXPIRY_MS - 1);
        registry.report("g", listener("repeated"));
        clock.skip(1);
        registry.removeExpired();
        assertThat(registry.listeners("g")).containsExactly(listener("repeated"));

        clock.skip(EXPIRY_MS);
        registry.removeExpired();
        assertThat(registry.all()).isEmpty();
    }

    @Test
    void aGroupThatHasMovedIsRefusedAndRemoved() {
        registry.report("g", listener("paid"));
        moved.add("g");

        assertThatThrownBy(() -> registry.report("g", listener("paid"))).isInstanceOf(NotCoordinatorException.class);
        assertThatThrownBy(() -> registry.listeners("g")).isInstanceOf(NotCoordinatorException.class);
        registry.removeExpired();
        assertThat(registry.all()).isEmpty();
    }

    @Test
    void aFullGroupRefusesOnlyItsOwnNewListenersAndWarnsOnce() {
        fill("full");
        try (Logged log = new Logged(ListenerRegistry.class.getName())) {
            for (String name : List.of("new", "newer")) {
                assertThatThrownBy(() -> registry.report("full", listener(name))).isInstanceOf(PolicyViolationException.class);
            }
            assertThat(log.messages()).singleElement().asString().contains("group full", "already has 1000 listeners");
        }
        registry.report("full", listener("listener-0"));
        registry.report("other", listener("new"));
        registry.withdraw("full", listener("listener-0"));
        registry.report("full", listener("new"));
        assertThat(registry.listeners("full")).hasSize(MAX_PER_GROUP).contains(listener("new"));
    }

    @Test
    void aFullCoordinatorEvictsNothingAndHasRoomAgainAfterExpiry() {
        for (int group = 0; group < MAX_TOTAL / MAX_PER_GROUP; group++) {
            fill("group-" + group);
        }
        assertThatThrownBy(() -> registry.report("late", listener("new"))).isInstanceOf(PolicyViolationException.class);
        registry.report("group-0", listener("listener-0"));
        assertThat(registry.all()).doesNotContainKey("late").allSatisfy((group, listeners) -> assertThat(listeners).hasSize(MAX_PER_GROUP));

        clock.skip(EXPIRY_MS);
        registry.removeExpired();
        registry.report("late", listener("new"));
        assertThat(registry.all()).containsOnlyKeys("late");
    }

    @Test
    void anEmptyOrOverlongGroupIdIsRefused() {
        for (String group : List.of("", "g".repeat(MAX_GROUP_ID_LENGTH + 1))) {
            assertThatThrownBy(() -> registry.report(group, listener("paid"))).isInstanceOf(InvalidGroupIdException.class);
        }
    }

    @Test
    void countersAloneDoNotRefreshOpenPages() {
        Set<Long> seen = new HashSet<>(Set.of(registry.changes()));
        registry.report("g", listener("paid"));
        assertThat(seen.add(registry.changes())).as("a new listener").isTrue();
        registry.report("g", listener("shop", "web-1", "paid", "RUNNING", 9));
        assertThat(seen.add(registry.changes())).as("new counters").isFalse();
        registry.report("g", listener("shop", "web-1", "paid", "STUCK", 9));
        assertThat(seen.add(registry.changes())).as("a new state").isTrue();
    }
}

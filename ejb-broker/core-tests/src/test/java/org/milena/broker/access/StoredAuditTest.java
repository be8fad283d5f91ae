package org.milena.broker.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.milena.broker.api.access.AuditTrail.Entry;
import org.milena.broker.api.access.AuditTrail.Query;
import org.milena.broker.api.access.Role;
import org.milena.broker.api.access.User;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.handler.audit.AuditedChange;
import org.milena.broker.testing.Logged;

/** Tests that the audit log in the database stays complete across an outage, and that users see only the entries they are authorized for. */
class StoredAuditTest {

    private static final Query ALL = new Query("", null, null, Long.MAX_VALUE, 100);

    private final FaultyAccessStore store = new FaultyAccessStore();
    private final List<Runnable> scheduledWrites = new ArrayList<>();
    private final StoredAudit audit = new StoredAudit(store, new RoleAuthorizer(principal -> user(principal.name()), () -> 0), scheduledWrites::add);

    private static Optional<User> user(String name) {
        return switch (name) {
            case "admin" -> Optional.of(new User(name, Role.ADMINISTRATOR, List.of("x"), List.of(), false));
            case "viewer" -> Optional.of(new User(name, Role.VIEWER, List.of(), List.of(), false));
            case "limited" -> Optional.of(new User(name, Role.OPERATOR, List.of("orders."), List.of("orders."), false));
            default -> Optional.empty();
        };
    }

    private static Caller caller(String name) {
        return new Caller(name, Caller.Origin.CONSOLE, null);
    }

    private static AuditedChange change(String operation, String subject, String topic, String group) {
        return new AuditedChange(new Entry(0, Instant.EPOCH, "admin", "", "console", operation, subject, null, null, "done"), topic, group);
    }

    private static List<String> subjects(List<Entry> entries) {
        return entries.stream().map(Entry::subject).toList();
    }

    @Test
    void eachUserSeesOnlyTheEntriesItIsAuthorizedFor() {
        audit.add(List.of(change("CreateTopics", "orders.new", "orders.new", null), change("CreateTopics", "bills", "bills", null)));
        audit.add(List.of(change("DeleteGroups", "orders.app", null, "orders.app"),
                change("OffsetCommit", "bills-0 of group orders.app", "bills", "orders.app"),
                change("IncrementalAlterConfigs", "broker 1", null, null), change("CreateUser", "kim", null, null)));
        assertThat(scheduledWrites).as("one task writes all queued entries").hasSize(1);
        assertThat(subjects(audit.latest(caller("limited"), 10))).containsExactly("orders.app", "orders.new");
        assertThat(subjects(audit.latest(caller("viewer"), 2))).containsExactly("broker 1", "bills-0 of group orders.app");
        assertThat(subjects(audit.latest(caller("admin"), 1))).containsExactly("kim");
        assertThat(audit.latest(caller("eve"), 10)).isEmpty();
        assertThat(subjects(audit.search(caller("admin"), ALL))).hasSize(6);
        assertThatThrownBy(() -> audit.search(caller("viewer"), ALL)).hasMessage("This operation requires the role administrator, but viewer has "
                + "the role viewer");
    }

    @Test
    void entriesAreQueuedWhileTheDatabaseIsDown() {
        store.down = true;
        audit.add(List.of(change("CreateTopics", "first", "first", null)));
        scheduledWrites.remove(0).run();
        audit.add(List.of(change("CreateTopics", "second", "second", null)));
        store.down = false;
        scheduledWrites.remove(0).run();
        assertThat(subjects(store.searchAudit(ALL))).containsExactly("second", "first");
    }

    @Test
    void prunedEntriesLeaveTheLatestEntriesOnceTheDatabaseCanBeRead() {
        audit.add(List.of(change("CreateTopics", "first", "first", null), change("CreateTopics", "second", "second", null)));
        assertThat(subjects(audit.latest(caller("admin"), 10))).containsExactly("second", "first");
        audit.prune(Instant.EPOCH, 1);
        store.down = true;
        assertThat(subjects(audit.latest(caller("admin"), 10))).as("during an outage").containsExactly("second", "first");
        store.down = false;
        assertThat(subjects(audit.latest(caller("admin"), 10))).containsExactly("second");
    }

    @Test
    void aQueueOverflowIsLogged() {
        try (Logged log = new Logged(StoredAudit.class.getName())) {
            audit.add(Collections.nCopies(StoredAudit.MAX_QUEUED + 3, change("CreateTopics", "t", "t", null)));
            audit.write();
            assertThat(log.messages()).containsExactly(
                    "3 audit entries were not stored in the metadata database, because the queue was full. The server log has them");
        }
    }

    @Test
    void anOutageIsLoggedWithItsCause() {
        try (Logged log = new Logged(StoredAudit.class.getName())) {
            store.down = true;
            audit.add(List.of(change("CreateTopics", "Köln", "Köln", null)));
            audit.write();
            assertThat(log.messages()).singleElement().asString().contains("cannot be written", "1 entries wait").doesNotContain("{0}");
        }
        store.down = false;
        assertThat(subjects(audit.search(caller("admin"), ALL))).containsExactly("Köln");
    }
}

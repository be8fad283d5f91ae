package org.milena.broker.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.junit.jupiter.api.Test;
import org.milena.broker.api.access.AuditTrail.Entry;
import org.milena.broker.api.access.Role;
import org.milena.broker.api.access.SplitTransactions.Split;
import org.milena.broker.api.access.User;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.ListQuery;
import org.milena.broker.api.operation.OperationException;
import org.milena.broker.handler.audit.AuditedChange;
import org.milena.broker.handler.audit.Requester;
import org.milena.broker.handler.audit.SplitEntries;
import org.milena.broker.time.BrokerClock;

/** Split transactions are counted once across an outage of the database, and each user sees only what it may. */
class SplitTransactionLogTest {

    private static final Requester CLIENT = new Requester(KafkaPrincipal.ANONYMOUS, InetAddress.getLoopbackAddress(), "PLAINTEXT", "shop");

    private final FaultyAccessStore store = new FaultyAccessStore();
    private final RoleAuthorizer authorizer = new RoleAuthorizer(principal -> user(principal.name()), () -> 0);
    private final StoredAudit trail = new StoredAudit(store, authorizer, Runnable::run);
    private final SplitTransactionLog log = new SplitTransactionLog(store, trail, authorizer, Runnable::run, BrokerClock.SYSTEM);

    private static Optional<User> user(String name) {
        return switch (name) {
            case "viewer" -> Optional.of(new User(name, Role.VIEWER, List.of(), List.of(), false));
            case "reader" -> Optional.of(new User(name, Role.READER, List.of(), List.of(), false));
            case "limited" -> Optional.of(new User(name, Role.OPERATOR, List.of("bills"), List.of(), false));
            default -> Optional.empty();
        };
    }

    private static Caller caller(String name) {
        return new Caller(name, Caller.Origin.CONSOLE, null);
    }

    private static Entry report(String xid, String source, String cause) {
        return SplitEntries.toEntry(CLIENT, new Split(Instant.EPOCH, Instant.EPOCH, "web-1", xid, true, source, "orders-3 at offset 17", cause));
    }

    private static Entry report(String xid) {
        return report(xid, "Orders.paid", "card 4711");
    }

    private List<Split> list(String user, String search) {
        return log.list(caller(user), new ListQuery(search, 0, ListQuery.MAX_SIZE)).entries();
    }

    @Test
    void theCauseNeedsReadOnAllTopics() {
        log.record(report("a"), false);

        assertThat(list("reader", "ORDERS-3")).singleElement().extracting(Split::cause).isEqualTo("card 4711");
        assertThat(list("viewer", "")).singleElement().extracting(Split::xid, Split::cause).containsExactly("a", null);
        assertThat(list("viewer", "4711")).as("a search does not reveal it").isEmpty();
        assertThat(trail.latest(caller("viewer"), 10)).as("nor do the latest changes").isEmpty();
        assertThat(list("limited", "")).isEmpty();
        assertThatThrownBy(() -> list("eve", "")).isInstanceOf(OperationException.class).hasMessageContaining("eve");
    }

    @Test
    void aFirstReportIsCountedDuringAnOutageAndAnUnknownRepeatAfterIt() {
        store.down = true;

        assertThat(log.record(report("first"), false)).isTrue();
        assertThat(log.record(report("first"), true)).isTrue();
        assertThat(log.record(report("repeat"), true)).isFalse();
        assertThat(log.count()).isOne();
        assertThatThrownBy(() -> list("reader", "")).isInstanceOfSatisfying(OperationException.class, e -> assertThat(e.retriable()).isTrue());

        store.down = false;
        log.record(report("repeat"), true);

        assertThat(log.record(report("repeat"), true)).isTrue();
        assertThat(log.count()).isEqualTo(2);
        assertThat(list("reader", "")).extracting(Split::xid).containsExactly("repeat", "first");
    }

    @Test
    void theListHasTheLatestReportsAndAForgottenOneIsNotCountedAgain() {
        for (int i = 0; i <= SplitTransactionLog.MAX_REPORTS; i++) {
            log.record(report("xid-" + i), false);
        }
        Entry topic = new Entry(0, Instant.EPOCH, "eve", "", "rest", "CreateTopics", SplitEntries.OPERATION, null, report("forged").after(), "done");
        trail.add(Collections.nCopies(SplitTransactionLog.MAX_REPORTS, new AuditedChange(topic, SplitEntries.OPERATION, null)));

        log.record(report("xid-0"), true);

        assertThat(log.record(report("xid-0"), true)).isTrue();
        assertThat(log.count()).isEqualTo(SplitTransactionLog.MAX_REPORTS + 1);
        assertThat(list("reader", "")).extracting(Split::xid).hasSize(SplitTransactionLog.MAX_REPORTS).startsWith("xid-1000").endsWith("xid-1");
    }

    @Test
    void aStoredLineKeepsItsFormWhateverTheTextsContain() {
        Entry entry = report("a", "x | records: y", "ERROR: gone\n  Detail: a | b\0\u2028");

        assertThat(entry.after()).isEqualTo("committed | time: 1970-01-01T00:00:00Z | server: web-1 | source: x \\u007c records: y"
                + " | records: orders-3 at offset 17 | cause: ERROR: gone Detail: a | b\\u0000\\u2028");
        assertThat(SplitEntries.toSplit(entry)).get().extracting(Split::records, Split::cause)
                .containsExactly("orders-3 at offset 17", "ERROR: gone Detail: a | b\\u0000\\u2028");
    }
}

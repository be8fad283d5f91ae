package org.milena.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.access.AccessControl;
import org.milena.broker.access.FaultyAccessStore;
import org.milena.broker.api.access.AuditTrail.Entry;
import org.milena.broker.api.access.AuditTrail.Query;
import org.milena.broker.api.access.Role;
import org.milena.broker.controller.context.RegisteredBrokers;
import org.milena.broker.handler.audit.AuditedChange;
import org.milena.broker.handler.audit.PreviousState;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.time.BrokerClock;

/** Tests the configs for console users and the audit log. */
class AccessKeysTest {

    private static final String PROXY = "192.0.2.1";

    @TempDir
    Path dir;

    private AccessControl open(FaultyAccessStore store, Map<String, String> configs) {
        Map<String, String> allConfigs = new java.util.HashMap<>(configs);
        allConfigs.put("milena.data.dir", dir.toString());
        AccessControl access = new AccessControl(store, BrokerConfig.of(allConfigs), BrokerClock.SYSTEM, Thread::new, PreviousState.UNKNOWN,
                "/milena/",
                new RegisteredBrokers(0),
                EmbeddedBroker.PASSWORD_ITERATIONS);
        access.start();
        return access;
    }

    @Test
    @Proves("milena.admin.password")
    void theFirstAdministratorHasTheConfiguredPassword() throws Exception {
        try (AccessControl access = open(new FaultyAccessStore(), Map.of("milena.admin.password", "12345678"))) {
            assertThat(access.users().login("admin", "12345678", PROXY).role()).isEqualTo(Role.ADMINISTRATOR);
        }
        try (AccessControl access = open(new FaultyAccessStore(), Map.of())) {
            assertThatThrownBy(() -> access.users().login("admin", "12345678", PROXY)).hasMessageContaining("wrong");
        }
        assertThatThrownBy(() -> open(new FaultyAccessStore(), Map.of("milena.admin.password", "1234567")))
                .hasMessage("Invalid value [hidden] for configuration milena.admin.password: It must have at least 8 characters");
    }

    @Test
    @Proves({"milena.login.user.header", "milena.login.groups.header", "milena.login.proxies", "milena.login.roles"})
    void proxyLoginFollowsItsConfigs() throws Exception {
        Function<String, List<String>> headers = Map.of("X-User", List.of("kim"), "X-Groups", List.of("ops"))::get;
        Map<String, String> configs = Map.of("milena.login.user.header", "X-User", "milena.login.groups.header", "X-Groups",
                "milena.login.proxies", PROXY, "milena.login.roles", "ops:operator,*:viewer");
        Function<String, List<String>> headersOrEmpty = name -> headers.apply(name) == null ? List.of() : headers.apply(name);
        FaultyAccessStore store = FaultyAccessStore.withAdministrator("anna");
        try (AccessControl access = open(store, configs)) {
            assertThat(access.users().loginByHeaders(headersOrEmpty, PROXY))
                    .hasValueSatisfying(user -> assertThat(user.role()).isEqualTo(Role.OPERATOR));
        }
        for (Map.Entry<String, String> override : Map.of("milena.login.user.header", "X-Other", "milena.login.proxies", "192.0.2.2").entrySet()) {
            Map<String, String> changed = new java.util.HashMap<>(configs);
            changed.put(override.getKey(), override.getValue());
            try (AccessControl access = open(store, changed)) {
                assertThat(access.users().loginByHeaders(headersOrEmpty, PROXY)).as(override.getKey()).isEmpty();
            }
        }
        for (Map.Entry<String, String> override : Map.of("milena.login.groups.header", "X-Other", "milena.login.roles", "*:viewer").entrySet()) {
            Map<String, String> changed = new java.util.HashMap<>(configs);
            changed.put(override.getKey(), override.getValue());
            try (AccessControl access = open(store, changed)) {
                assertThat(access.users().loginByHeaders(headersOrEmpty, PROXY)).as(override.getKey())
                        .hasValueSatisfying(user -> assertThat(user.role()).isEqualTo(Role.VIEWER));
            }
        }
    }

    @Test
    @Proves({"milena.audit.retention.ms", "milena.audit.max.entries"})
    void oldAuditEntriesAreDeleted() throws Exception {
        assertThat(retainedEntries(Map.of())).isEqualTo(3);
        assertThat(retainedEntries(Map.of("milena.audit.max.entries", "1"))).isEqualTo(1);
        assertThat(retainedEntries(Map.of("milena.audit.retention.ms", "0"))).isZero();
    }

    private int retainedEntries(Map<String, String> configs) throws Exception {
        FaultyAccessStore store = FaultyAccessStore.withAdministrator("anna");
        Entry entry = new Entry(0, Instant.now().minusSeconds(1), "anna", "", "console", "CreateTopics", "t", null, null, "done");
        store.appendAudit(List.of(new AuditedChange(entry, "t", null), new AuditedChange(entry, "t", null), new AuditedChange(entry, "t", null)));
        try (AccessControl access = open(store, configs)) {
            access.runHousekeeping();
            return store.searchAudit(new Query("", null, null, Long.MAX_VALUE, 10)).size();
        }
    }
}

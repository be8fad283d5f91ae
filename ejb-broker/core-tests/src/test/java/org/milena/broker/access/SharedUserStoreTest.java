package org.milena.broker.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.controller.context.RegisteredBrokers;
import org.milena.broker.handler.audit.PreviousState;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.time.BrokerClock;

/** Tests two brokers that share one user store. Each broker detects the other's changes without reloading all users on every refresh. */
class SharedUserStoreTest {

    private static final Caller ANNA = new Caller("anna", Caller.Origin.REST, "192.0.2.1");

    @TempDir
    Path dir;

    private final FaultyAccessStore store = FaultyAccessStore.withAdministrator("anna");

    private AccessControl open() {
        return new AccessControl(store, BrokerConfig.of(Map.of("milena.data.dir", dir.toString())), BrokerClock.SYSTEM, Thread::new,
                PreviousState.UNKNOWN, "/milena/", new RegisteredBrokers(0),
                EmbeddedBroker.PASSWORD_ITERATIONS);
    }

    @Test
    void usersAreReloadedWhenAnotherBrokerHasChangedThem() throws Exception {
        try (AccessControl local = open()) {
            local.refreshUsers();
            int reads = store.reads;
            for (int i = 0; i < 20; i++) {
                local.refreshUsers();
            }
            assertThat(store.reads).as("while nothing changes").isEqualTo(reads);
            String token;
            try (AccessControl remote = open()) {
                token = remote.users().createToken(ANNA, "anna", "ci", null);
            } // closing writes the pending audit entries
            local.refreshUsers();
            assertThat(local.users().loginByToken(token, "192.0.2.1").name()).isEqualTo("anna");
        }
    }

    @Test
    void theLatestAuditEntriesIncludeThoseOfAnotherBroker() throws Exception {
        try (AccessControl local = open()) {
            local.refreshUsers();
            assertThat(local.trail().latest(ANNA, 10)).isEmpty();
            try (AccessControl remote = open()) {
                remote.users().createToken(ANNA, "anna", "ci", null);
            }
            local.refreshUsers();
            assertThat(local.trail().latest(ANNA, 10)).hasSize(1);
        }
    }

    @Test
    void theUseOfATokenOnAnotherBrokerIsShown() throws Exception {
        try (AccessControl local = open()) {
            String token = local.users().createToken(ANNA, "anna", "büro", null);
            try (AccessControl remote = open()) {
                remote.users().loginByToken(token, "192.0.2.1");
                remote.runHousekeeping();
            }
            local.refreshUsers();
            assertThat(local.users().tokens(ANNA, "anna")).singleElement().satisfies(listed -> assertThat(listed.usedAt()).isNotNull());
        }
    }

    /** Simulates a broker that stopped after changing a user and before writing the audit entry. */
    @Test
    void usersAreReloadedPeriodicallyWithoutAnAuditEntry() throws Exception {
        try (AccessControl local = open()) {
            local.refreshUsers();
            store.deleteUser("anna");
            for (int i = 0; i < 60; i++) {
                local.refreshUsers();
            }
            assertThat(local.users().find("anna")).isEmpty();
        }
    }
}

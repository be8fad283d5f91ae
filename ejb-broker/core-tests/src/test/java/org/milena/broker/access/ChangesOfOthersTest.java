package org.milena.broker.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.controller.context.RegisteredBrokers;
import org.milena.broker.handler.audit.FormerState;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.broker.time.BrokerClock;

/** Two brokers share users: each finds out what the other has changed, and reads them only then. */
class ChangesOfOthersTest {

    private static final Caller ANNA = new Caller("anna", Caller.Origin.REST, "192.0.2.1");

    @TempDir
    Path dir;

    private final InMemoryAccessStore store = InMemoryAccessStore.withAdministrator("anna");

    private AccessControl open() {
        return new AccessControl(store, BrokerConfig.of(Map.of("milena.data.dir", dir.toString())), BrokerClock.SYSTEM, Thread::new,
                FormerState.UNKNOWN, "/milena/", new RegisteredBrokers(0), new RegisteredBrokers(0),
                EmbeddedBroker.PASSWORD_ITERATIONS);
    }

    @Test
    void usersAreReadWhenAnotherBrokerHasChangedThem() throws Exception {
        try (AccessControl here = open()) {
            here.lookAtOthers();
            int reads = store.reads;
            for (int i = 0; i < 20; i++) {
                here.lookAtOthers();
            }
            assertThat(store.reads).as("while nothing changes").isEqualTo(reads);
            String token;
            try (AccessControl there = open()) {
                token = there.users().createToken(ANNA, "anna", "ci", null);
            } // has written its audit
            here.lookAtOthers();
            assertThat(here.users().loginByToken(token, "192.0.2.1").name()).isEqualTo("anna");
        }
    }

    @Test
    void theUseOfATokenOnAnotherBrokerIsShown() throws Exception {
        try (AccessControl here = open()) {
            String token = here.users().createToken(ANNA, "anna", "büro", null);
            try (AccessControl there = open()) {
                there.users().loginByToken(token, "192.0.2.1");
                there.tidy();
            }
            here.lookAtOthers();
            assertThat(here.users().tokens(ANNA, "anna")).singleElement().satisfies(shown -> assertThat(shown.usedAt()).isNotNull());
        }
    }

    /** The broker that changed them ended before it wrote that down. */
    @Test
    void usersAreReadNowAndThenWhateverTheAuditSays() throws Exception {
        try (AccessControl here = open()) {
            here.lookAtOthers();
            store.deleteUser("anna");
            for (int i = 0; i < 60; i++) {
                here.lookAtOthers();
            }
            assertThat(here.users().find("anna")).isEmpty();
        }
    }
}

package org.milena.broker.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.milena.broker.api.access.LoginRefusedException;
import org.milena.broker.api.access.Role;
import org.milena.broker.api.access.User;
import org.milena.broker.api.access.Users.Update;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.OperationException;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.controller.context.RegisteredBrokers;
import org.milena.broker.handler.audit.AuditLog;
import org.milena.broker.handler.audit.AuditedChange;
import org.milena.broker.handler.audit.PreviousState;

/** What an expiring token may create, partial updates of users, and names and passwords that earlier releases stored garbled. */
class CredentialsTest {

    private static final String HERE = "192.0.2.1";
    private static final Caller ADMIN = new Caller("admin", Caller.Origin.REST, HERE);
    private static final String NAME = "Jürgen";
    private static final String GARBLED_NAME = "JÃ¼rgen";
    private static final String PASSWORD = "Köln 5 € lang";
    private static final String GARBLED_PASSWORD = "KÃ¶ln 5 â\u0082¬ lang";
    private static final SingleSignOnRules COMPANY = SingleSignOnRules.of(BrokerConfig.of(Map.of("milena.login.user.header", "X-User",
            "milena.login.proxies", HERE, "milena.login.roles", "*:operator")));

    private final ManualClock clock = new ManualClock();
    private final FaultyAccessStore store = new FaultyAccessStore();
    private final List<AuditedChange> audit = new ArrayList<>();
    private final UserDirectory users = open();

    CredentialsTest() {
        users.passwordChanges().makeAdministrator(ADMIN, "admin", PASSWORD, Password.Origin.CHOSEN);
    }

    private UserDirectory open() {
        return new UserDirectory(store, clock, new AuditLog(PreviousState.UNKNOWN, audit::addAll), COMPANY, new Passwords(2),
                new RegisteredBrokers(0), Runnable::run, name -> { });
    }

    private void create(String name, String password) {
        users.update(ADMIN, new Update(name, Role.VIEWER, null, null, password), null);
    }

    private void assertForbiddenAndAudited(ThrowingCallable change) {
        audit.clear();
        assertThatThrownBy(change).isInstanceOf(OperationException.class).hasMessageStartingWith("A token");
        assertThat(audit).extracting(each -> each.entry().result()).containsExactly("CLUSTER_AUTHORIZATION_FAILED");
    }

    @Test
    void anExpiringTokenCreatesNoCredentialThatOutlivesIt() throws Exception {
        create(NAME, null);
        Instant inAMinute = Instant.ofEpochMilli(clock.millis()).plusSeconds(60);
        Instant expiry = users.authenticateToken(users.createToken(ADMIN, "admin", "kürzer", inAMinute), HERE).expiry();
        assertThat(expiry).isEqualTo(inAMinute);
        for (String user : List.of("admin", NAME)) {
            assertForbiddenAndAudited(() -> users.setPassword(ADMIN, user, "anderes 암호 lang", expiry));
            assertForbiddenAndAudited(() -> users.createToken(ADMIN, user, "für immer", null, expiry));
            assertForbiddenAndAudited(() -> users.createToken(ADMIN, user, "länger", expiry.plusMillis(1), expiry));
            assertThat(users.loginByToken(users.createToken(ADMIN, user, "ebenso", expiry, expiry), HERE).name()).isEqualTo(user);
        }
        for (String user : List.of(NAME, "김")) {
            assertForbiddenAndAudited(() -> users.update(ADMIN, new Update(user, Role.ADMINISTRATOR, null, null, PASSWORD), expiry));
        }
        assertThat(users.find(NAME).orElseThrow().role()).isEqualTo(Role.VIEWER);
        assertThat(users.find("김")).isEmpty();
        assertThat(users.authenticateToken(users.createToken(ADMIN, "admin", "für immer", null), HERE).expiry()).isNull();
    }

    @Test
    void omittedLimitsStayEvenIfAnotherBrokerHasJustSetThem() throws Exception {
        open().update(ADMIN, new Update(NAME, Role.VIEWER, List.of("orders."), List.of("주문."), PASSWORD), null);
        users.update(ADMIN, new Update(NAME, Role.OPERATOR, null, null, null), null);
        assertThat(users.login(NAME, PASSWORD, HERE)).isEqualTo(new User(NAME, Role.OPERATOR, List.of("orders."), List.of("주문."), false));
        users.update(ADMIN, new Update(NAME, Role.OPERATOR, List.of(), null, null), null);
        assertThat(users.find(NAME)).contains(new User(NAME, Role.OPERATOR, List.of(), List.of("주문."), false));
    }

    @Test
    void garbledNamesAndPasswordsWorkAsTheyWereTyped() throws Exception {
        create("anna", GARBLED_PASSWORD);
        create(GARBLED_NAME, GARBLED_PASSWORD);
        for (int i = 0; i <= LoginThrottle.ADDRESS_THRESHOLD; i++) {
            assertThat(users.login("anna", PASSWORD, HERE).name()).isEqualTo("anna");
            assertThat(users.login(NAME, PASSWORD, HERE).name()).isEqualTo(GARBLED_NAME);
        }
        assertThat(users.login(GARBLED_NAME, GARBLED_PASSWORD, HERE).name()).isEqualTo(GARBLED_NAME);
        assertThatThrownBy(() -> users.login("admin", GARBLED_PASSWORD, HERE)).isInstanceOf(LoginRefusedException.class);
    }

    @Test
    void aSecondSpellingGivesNoFurtherGuesses() throws Exception {
        create(GARBLED_NAME, GARBLED_PASSWORD);
        for (int i = 0; i < LoginThrottle.NAME_THRESHOLD; i++) {
            String name = i % 2 == 0 ? NAME : GARBLED_NAME;
            assertThatThrownBy(() -> users.login(name, "ungültig", HERE)).hasMessage("The user name or the password is wrong");
        }
        for (String name : List.of(NAME, GARBLED_NAME)) {
            assertThatThrownBy(() -> users.login(name, PASSWORD, HERE)).hasMessageContaining("Too many failed logins");
        }
    }

    @Test
    void aLoginAsTheOtherSpellingDoesNotResetTheThrottle() throws Exception {
        create(GARBLED_NAME, GARBLED_PASSWORD);
        create(NAME, "eigenes 암호 lang");
        assertThat(users.login(NAME, PASSWORD, HERE).name()).isEqualTo(GARBLED_NAME);
        for (int i = 0; i < LoginThrottle.NAME_THRESHOLD; i++) {
            assertThat(users.login(NAME, "eigenes 암호 lang", HERE).name()).isEqualTo(NAME);
            assertThatThrownBy(() -> users.login(NAME, "ungültig", HERE)).hasMessage("The user name or the password is wrong");
        }
        assertThatThrownBy(() -> users.login(NAME, PASSWORD, HERE)).hasMessageContaining("Too many failed logins");
    }

    @Test
    void aProxyUserWithAGarbledNameKeepsItsLimits() throws Exception {
        users.save(ADMIN, new User(GARBLED_NAME, Role.VIEWER, List.of("orders."), List.of(), true));
        assertThat(users.loginByHeaders(header -> header.equals("X-User") ? List.of(GARBLED_NAME) : List.of(), HERE))
                .contains(new User(GARBLED_NAME, Role.OPERATOR, List.of("orders."), List.of(), true));
        assertThat(users.find(NAME)).isEmpty();
    }

    @Test
    void aMisleadingNameIsRefusedForANewUserAndKeepsWorkingForAStoredOne() throws Exception {
        for (String name : List.of("*", "..", "(application)", "anna\u00a0", "\u200banna")) {
            assertThatThrownBy(() -> create(name, PASSWORD)).hasMessage(UserChanges.MISLEADING_NAMES);
            assertThatThrownBy(() -> users.createApplicationUser(ADMIN, name, null)).hasMessage(UserChanges.MISLEADING_NAMES);
            assertThat(users.find(name)).isEmpty();

            User stored = new User(name, Role.READER, List.of(), List.of(), false);
            store.update(name, none -> new AccessStore.StoredUser(stored, null, Instant.EPOCH));
            users.update(ADMIN, new Update(name, Role.VIEWER, null, null, PASSWORD), null);
            assertThat(users.login(name, PASSWORD, HERE).role()).isEqualTo(Role.VIEWER);
        }
    }
}

package org.milena.broker.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.milena.broker.api.access.InvalidUserNameException;
import org.milena.broker.api.access.LoginRefusedException;
import org.milena.broker.api.access.Role;
import org.milena.broker.api.access.User;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.OperationException;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.controller.context.RegisteredBrokers;
import org.milena.broker.handler.audit.AuditLog;
import org.milena.broker.handler.audit.AuditedChange;

/** Tests users and tokens: login, the authorization of changes, and the audit entry for each change. */
class UserDirectoryTest {

    private static final String ADDRESS = "192.0.2.1";
    private static final Caller ADMIN = new Caller("admin", Caller.Origin.CONSOLE, ADDRESS);
    private static final Caller ANNA = new Caller("anna", Caller.Origin.REST, ADDRESS);
    private static final SingleSignOnRules SINGLE_SIGN_ON = SingleSignOnRules.of(BrokerConfig.of(Map.of("milena.login.user.header", "X-User",
            "milena.login.proxies", ADDRESS, "milena.login.roles", "ops:operator,*:viewer")));

    private final ManualClock clock = new ManualClock();
    private final FaultyAccessStore store = new FaultyAccessStore();
    private final List<AuditedChange> audit = new ArrayList<>();
    private UserDirectory users = open();

    UserDirectoryTest() {
        users.passwordChanges().makeAdministrator(ADMIN, "admin", "admin's password", Password.Origin.CHOSEN);
        users.save(ADMIN, user("anna", Role.VIEWER));
        users.setPassword(ADMIN, "anna", "anna's password");
        audit.clear();
    }

    private UserDirectory open() {
        return new UserDirectory(store, clock, new AuditLog(org.milena.broker.handler.audit.PreviousState.UNKNOWN, audit::addAll), SINGLE_SIGN_ON,
                new Passwords(2), new RegisteredBrokers(0), Runnable::run, name -> { });
    }

    private static User user(String name, Role role, String... topics) {
        return new User(name, role, List.of(topics), List.of(), false);
    }

    private static void assertRefused(String error, String message, ThrowingCallable change) {
        assertThatThrownBy(change).isInstanceOf(OperationException.class).hasMessage(message)
                .satisfies(thrown -> assertThat(((OperationException) thrown).error()).isEqualTo(error));
    }

    private List<String> auditLines() {
        return audit.stream().map(AuditedChange::entry).map(entry -> entry.operation() + " " + entry.subject() + " by " + entry.user() + ": "
                + entry.before() + " -> " + entry.after() + " " + entry.result()).toList();
    }

    @Test
    void onlyTheRightPasswordLogsInAfterARestart() throws Exception {
        users = open();
        assertThat(users.login("anna", "anna's password", ADDRESS).role()).isEqualTo(Role.VIEWER);
        for (String[] wrong : new String[][] {{"anna", "admin's password"}, {"eve", "anna's password"}, {"anna", ""}, {"anna", "x".repeat(10_000)}}) {
            assertThatThrownBy(() -> users.login(wrong[0], wrong[1], ADDRESS)).isInstanceOf(LoginRefusedException.class)
                    .hasMessage("The user name or the password is wrong");
        }
    }

    @Test
    void changesOnAnotherBrokerApplyAfterAReload() throws Exception {
        UserDirectory otherBroker = open();
        String token = users.createToken(ADMIN, "anna", "ci", null);
        users.setPassword(ADMIN, "anna", "anna's next one");
        users.save(ADMIN, user("ben", Role.VIEWER));
        otherBroker.accounts().reload();
        assertThat(otherBroker.login("anna", "anna's next one", ADDRESS).name()).isEqualTo("anna");
        assertThatThrownBy(() -> otherBroker.login("anna", "anna's password", ADDRESS)).isInstanceOf(LoginRefusedException.class);
        assertThat(otherBroker.loginByToken(token, ADDRESS).name()).isEqualTo("anna");
        users.revokeToken(ADMIN, "anna", "ci");
        users.delete(ADMIN, "ben");
        otherBroker.accounts().reload();
        assertThatThrownBy(() -> otherBroker.loginByToken(token, ADDRESS)).isInstanceOf(LoginRefusedException.class);
        assertThat(otherBroker.find("ben")).isEmpty();
    }

    @Test
    void theRightPasswordIsRefusedDuringTheBackoff() throws Exception {
        for (int i = 0; i < LoginThrottle.NAME_THRESHOLD; i++) {
            assertThatThrownBy(() -> users.login("anna", "a guess", ADDRESS)).hasMessage("The user name or the password is wrong");
        }
        assertThatThrownBy(() -> users.login("anna", "anna's password", ADDRESS)).hasMessage("Too many failed logins. Try again in 1 s")
                .satisfies(thrown -> assertThat(((LoginRefusedException) thrown).getWait()).isEqualTo(Duration.ofSeconds(1)));
        clock.advance(Duration.ofSeconds(1));
        assertThat(users.login("anna", "anna's password", ADDRESS).name()).isEqualTo("anna");
    }

    @Test
    void aTokenActsAsItsUserUntilItIsRevokedOrExpires() throws Exception {
        String forever = users.createToken(ANNA, "anna", "ci", null);
        String day = users.createToken(ADMIN, "anna", "day", clock.instant().plus(Duration.ofDays(1)));
        assertThat(users.loginByToken(forever, ADDRESS).name()).isEqualTo("anna");
        users.accounts().storeTokenUse(new HashMap<>());
        users = open();
        assertThat(users.tokens(ANNA, "anna")).extracting(token -> token.usedAt() == null).containsExactly(false, true);
        assertThat(users.loginByToken(day, ADDRESS).name()).isEqualTo("anna");
        clock.advance(Duration.ofDays(1));
        assertThatThrownBy(() -> users.loginByToken(day, ADDRESS)).isInstanceOf(LoginRefusedException.class);
        users.revokeToken(ANNA, "anna", "ci");
        assertThatThrownBy(() -> users.loginByToken(forever, ADDRESS)).hasMessage("There is no such token, or it has expired");
        assertThat(store.tokens()).extracting(token -> token.token().name()).containsExactly("day");
        assertThat(store.tokens().toString()).doesNotContain(day);
        assertRefused("DUPLICATE_RESOURCE", "anna already has a token named day. Revoke it first, or choose another name",
                () -> users.createToken(ANNA, "anna", "day", null));
        users.delete(ADMIN, "anna");
        assertThat(store.tokens()).isEmpty();
    }

    @Test
    void changingAPasswordOrRecreatingAUserEndsSessions() {
        Instant before = users.passwordChangedAt("anna");
        clock.advance(Duration.ofSeconds(1));
        users.setPassword(ANNA, "anna", "another password");
        assertThat(users.passwordChangedAt("anna")).isAfter(before);
        clock.advance(Duration.ofSeconds(1));
        Instant deleted = clock.instant();
        users.delete(ADMIN, "anna");
        assertThat(users.passwordChangedAt("anna")).isEqualTo(Instant.MAX);
        clock.advance(Duration.ofSeconds(1));
        users.save(ADMIN, user("anna", Role.VIEWER));
        assertThat(users.passwordChangedAt("anna")).isAfter(deleted);
        assertThatThrownBy(() -> users.login("anna", "another password", ADDRESS)).as("the password of the deleted user")
                .isInstanceOf(LoginRefusedException.class);
    }

    @Test
    void onlyAdministratorsManageOtherUsers() {
        String message = "This operation requires the role administrator, but anna has the role viewer";
        for (ThrowingCallable change : List.<ThrowingCallable>of(() -> users.save(ANNA, user("anna", Role.ADMINISTRATOR)),
                () -> users.delete(ANNA, "admin"),
                () -> users.setPassword(ANNA, "admin", "a new password"), () -> users.list(ANNA), () -> users.tokens(ANNA, "admin"),
                () -> users.createToken(ANNA, "admin", "t", null), () -> users.revokeToken(ANNA, "admin", "t"))) {
            assertRefused("CLUSTER_AUTHORIZATION_FAILED", message, change);
        }
        assertRefused("CLUSTER_AUTHORIZATION_FAILED", "There is no user eve. Log in",
                () -> users.setPassword(new Caller("eve", Caller.Origin.CONSOLE, null), "eve", "a new password"));
        assertThat(auditLines()).hasSize(6).allMatch(line -> line.endsWith("CLUSTER_AUTHORIZATION_FAILED"));
    }

    @Test
    void theLastAdministratorCannotBeDeletedOrDemoted() {
        String message = "admin is the last administrator who can log in. Create another administrator first";
        users.save(ADMIN, user("second", Role.ADMINISTRATOR));
        assertRefused("POLICY_VIOLATION", message, () -> users.delete(ADMIN, "admin"));
        assertRefused("POLICY_VIOLATION", message, () -> users.save(ADMIN, user("admin", Role.OPERATOR)));
        users.setPassword(ADMIN, "second", "a new password");
        users.delete(ADMIN, "admin");
        assertThat(users.find("admin")).isEmpty();
    }

    @Test
    void anInvalidUserNameHasItsOwnExceptionType() {
        for (String name : List.of(" anna", "*", "_milena-sql")) {
            assertThatThrownBy(() -> users.save(ADMIN, user(name, Role.VIEWER))).isInstanceOf(InvalidUserNameException.class);
        }
    }

    @Test
    void invalidInputIsRefusedWithTheReason() {
        for (String name : List.of("", " anna", "a\nb", "x".repeat(513), Caller.ANONYMOUS, "\ud800")) {
            assertRefused("INVALID_REQUEST", "A user name must have 1 to 512 characters, no control characters and no leading or trailing space, and "
                    + "must not be ANONYMOUS",
                    () -> users.save(ADMIN, user(name, Role.VIEWER)));
        }
        assertRefused("INVALID_REQUEST", "A prefix must not be empty or contain control characters",
                () -> users.save(ADMIN, user("bob", Role.VIEWER, "")));
        assertRefused("UNACCEPTABLE_CREDENTIAL", "A password must have 8 to 200 characters", () -> users.setPassword(ANNA, "anna", "1234567"));
        assertRefused("RESOURCE_NOT_FOUND", "There is no user bob", () -> users.setPassword(ADMIN, "bob", "12345678"));
    }

    @Test
    void eachChangeIsRecordedWithoutSecrets() {
        users.save(ADMIN, user("anna", Role.OPERATOR, "orders."));
        users.setPassword(ANNA, "anna", "another password");
        String token = users.createToken(ANNA, "anna", "ci", null);
        users.revokeToken(ANNA, "anna", "ci");
        users.delete(ADMIN, "anna");
        assertThat(auditLines()).containsExactly("AlterUser anna by admin: role=viewer -> role=operator, topics=[orders.] done",
                "SetPassword anna by anna: null -> null done", "CreateToken ci of anna by anna: null -> null done",
                "RevokeToken ci of anna by anna: null -> null done", "DeleteUser anna by admin: role=operator, topics=[orders.] -> null done");
        assertThat(audit.toString()).doesNotContain("another password", token);
    }

    @Test
    void whenTheDatabaseFailsNothingIsChanged() {
        store.down = true;
        assertRefused("UNKNOWN_SERVER_ERROR", "Nothing was changed, because the metadata database failed. Try again, or see the server log "
                + "for the cause",
                () -> users.save(ADMIN, user("anna", Role.OPERATOR)));
        assertThat(users.find("anna")).contains(user("anna", Role.VIEWER));
    }

    @Test
    void singleSignOnCreatesUsersAndUpdatesTheirRoles() throws Exception {
        Map<String, List<String>> headers = Map.of("X-User", List.of("kim"));
        assertThat(users.loginByHeaders(name -> headers.getOrDefault(name, List.of()), ADDRESS)).contains(new User("kim", Role.VIEWER, List.of(),
                List.of(), true));
        users.save(ADMIN, user("kim", Role.VIEWER, "orders."));
        assertThat(users.loginByProxy("kim", Set.of("ops"), ADDRESS)).isEqualTo(new User("kim", Role.OPERATOR, List.of("orders."), List.of(), true));
        int changes = audit.size();
        users.loginByProxy("kim", Set.of("ops"), ADDRESS);
        assertThat(audit).as("nothing has changed").hasSize(changes);
        assertRefused("INVALID_REQUEST", "kim logs in through single sign-on and has no password in Milena",
                () -> users.setPassword(ADMIN, "kim", "12345678"));
        assertThatThrownBy(() -> users.loginByProxy("admin", Set.of("ops"), ADDRESS)).isInstanceOf(LoginRefusedException.class)
                .hasMessage("A local user named admin already exists. An administrator must delete that user first");
        assertThatThrownBy(() -> users.loginByProxy("a\nb", Set.of(), ADDRESS)).isInstanceOf(LoginRefusedException.class)
                .hasMessageContaining("no control characters");
    }
}

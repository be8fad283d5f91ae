package org.milena.broker.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.controller.context.RegisteredBrokers;
import org.milena.broker.handler.audit.AuditLog;
import org.milena.broker.testing.Logged;

/** Tests how the first administrator's password is created, and how a lost password is reset. */
class AdministratorPasswordTest {

    private static final String ADDRESS = "192.0.2.1";

    @TempDir
    Path dir;
    private final Logged log = new Logged(AdministratorPassword.class.getName());
    private final FaultyAccessStore store = new FaultyAccessStore();

    @AfterEach
    void close() {
        log.close();
    }

    private UserDirectory users(AdministratorPassword administrator) {
        return new UserDirectory(store, new ManualClock(), new AuditLog(), SingleSignOnRules.of(BrokerConfig.of(Map.of())), new Passwords(2),
                new RegisteredBrokers(0), Runnable::run,
                administrator::onPasswordChanged);
    }

    /** Returns the password in the most recent log message. */
    private String loggedPassword() {
        Matcher matcher = Pattern.compile("Milena's console is at /events/ on this server's web port. Log in as admin with the password (\\w{20}) "
                + "and change it there. It is also in " + dir + "/admin-password, which only its owner can read")
                .matcher(log.messages().get(log.messages().size() - 1));
        assertThat(matcher.matches()).as(matcher.toString()).isTrue();
        return matcher.group(1);
    }

    @Test
    void theFirstStartLogsARandomPasswordOnce() throws Exception {
        AdministratorPassword administrator = new AdministratorPassword(dir, null, "/events/", false);
        UserDirectory users = users(administrator);
        administrator.createIfNoUsers(users);
        String password = loggedPassword();
        assertThat(users.login("admin", password, ADDRESS).name()).isEqualTo("admin");
        Path file = dir.resolve("admin-password");
        assertThat(Files.readString(file).strip()).isEqualTo(password);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file))).isEqualTo("rw-------");

        administrator.createIfNoUsers(users(administrator));
        assertThat(log.messages()).as("the second start logs nothing").hasSize(1);
        users.setPassword(new Caller("admin", Caller.Origin.CONSOLE, ADDRESS), "admin", "a new password");
        assertThat(file).as("the file with the outdated password").doesNotExist();
    }

    @Test
    void aSecuredBrokerLogsOnlyTheFileName() throws Exception {
        AdministratorPassword administrator = new AdministratorPassword(dir, null, "/events/", true);
        administrator.createIfNoUsers(users(administrator));
        Path file = dir.resolve("admin-password");
        assertThat(log.messages()).singleElement().asString().contains(file.toString()).doesNotContain(Files.readString(file).strip());
    }

    @Test
    void aResetFileInTheDataDirectoryResetsThePassword() throws Exception {
        AdministratorPassword administrator = new AdministratorPassword(dir, null, "/events/", false);
        UserDirectory users = users(administrator);
        administrator.createIfNoUsers(users);
        String first = loggedPassword();
        administrator.resetIfRequested(users);
        assertThat(loggedPassword()).isEqualTo(first);
        Files.createFile(dir.resolve("reset-admin-password"));
        administrator.resetIfRequested(users);
        assertThat(loggedPassword()).isNotEqualTo(first);
        assertThat(users.login("admin", loggedPassword(), ADDRESS).name()).isEqualTo("admin");
        administrator.resetIfRequested(users);
        assertThat(log.messages()).as("the reset file was deleted, so there is no second reset").hasSize(2);
    }

    @Test
    void aConfiguredPasswordIsNeitherLoggedNorWrittenToAFile() throws Exception {
        AdministratorPassword administrator = new AdministratorPassword(dir, "of the company", "/milena/", false);
        UserDirectory users = users(administrator);
        administrator.createIfNoUsers(users);
        assertThat(users.login("admin", "of the company", ADDRESS).name()).isEqualTo("admin");
        assertThat(log.messages()).containsExactly("Milena's console is at /milena/ on this server's web port. "
                + "Log in as admin with the password of milena.admin.password");
        assertThat(dir).isEmptyDirectory();
    }
}

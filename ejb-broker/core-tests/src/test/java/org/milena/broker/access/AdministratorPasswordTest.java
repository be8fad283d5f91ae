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

/** How the first administrator gets in, and one who has lost the password. */
class AdministratorPasswordTest {

    private static final String HERE = "192.0.2.1";

    @TempDir
    Path dir;
    private final Logged log = new Logged(AdministratorPassword.class.getName());
    private final InMemoryAccessStore store = new InMemoryAccessStore();

    @AfterEach
    void close() {
        log.close();
    }

    private UserDirectory users(AdministratorPassword administrator) {
        return new UserDirectory(store, new Ticking(), new AuditLog(), CompanyLogin.of(BrokerConfig.of(Map.of())), new Passwords(2),
                new RegisteredBrokers(0), new RegisteredBrokers(0), Runnable::run,
                administrator::changed);
    }

    /** That the log tells last. */
    private String told() {
        Matcher words = Pattern.compile("Milena's console is at /events/ on this server's web port. Log in as admin with the password (\\w{20}) "
                + "and change it there. It is also in " + dir + "/admin-password, which only its owner can read")
                .matcher(log.messages().get(log.messages().size() - 1));
        assertThat(words.matches()).as(words.toString()).isTrue();
        return words.group(1);
    }

    @Test
    void theFirstStartTellsARandomPasswordOnce() throws Exception {
        AdministratorPassword administrator = new AdministratorPassword(dir, null, "/events/", false);
        UserDirectory users = users(administrator);
        administrator.makeFirst(users);
        String password = told();
        assertThat(users.login("admin", password, HERE).name()).isEqualTo("admin");
        Path file = dir.resolve("admin-password");
        assertThat(Files.readString(file).strip()).isEqualTo(password);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file))).isEqualTo("rw-------");

        administrator.makeFirst(users(administrator));
        assertThat(log.messages()).as("of the second start").hasSize(1);
        users.setPassword(new Caller("admin", Caller.Origin.CONSOLE, HERE), "admin", "a new password");
        assertThat(file).as("it would be wrong").doesNotExist();
    }

    @Test
    void aSecuredBrokerLogsOnlyTheFileName() throws Exception {
        AdministratorPassword administrator = new AdministratorPassword(dir, null, "/events/", true);
        administrator.makeFirst(users(administrator));
        Path file = dir.resolve("admin-password");
        assertThat(log.messages()).singleElement().asString().contains(file.toString()).doesNotContain(Files.readString(file).strip());
    }

    @Test
    void aFileInTheDataDirectorySetsItAnew() throws Exception {
        AdministratorPassword administrator = new AdministratorPassword(dir, null, "/events/", false);
        UserDirectory users = users(administrator);
        administrator.makeFirst(users);
        String first = told();
        administrator.resetIfAsked(users);
        assertThat(told()).isEqualTo(first);
        Files.createFile(dir.resolve("reset-admin-password"));
        administrator.resetIfAsked(users);
        assertThat(told()).isNotEqualTo(first);
        assertThat(users.login("admin", told(), HERE).name()).isEqualTo("admin");
        administrator.resetIfAsked(users);
        assertThat(log.messages()).as("the file is gone").hasSize(2);
    }

    @Test
    void theConfiguredOneIsWrittenNowhere() throws Exception {
        AdministratorPassword administrator = new AdministratorPassword(dir, "of the company", "/milena/", false);
        UserDirectory users = users(administrator);
        administrator.makeFirst(users);
        assertThat(users.login("admin", "of the company", HERE).name()).isEqualTo("admin");
        assertThat(log.messages()).containsExactly("Milena's console is at /milena/ on this server's web port. "
                + "Log in as admin with the password of milena.admin.password");
        assertThat(dir).isEmptyDirectory();
    }
}

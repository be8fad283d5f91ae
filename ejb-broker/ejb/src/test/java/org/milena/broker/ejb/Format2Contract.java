package org.milena.broker.ejb;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.milena.broker.api.access.AuditTrail.Entry;
import org.milena.broker.api.access.User;
import org.milena.testing.Wait;

/** What must be found in data of format 2, which release 0.2 wrote. */
abstract class Format2Contract extends ReleasedDataContract {

    /** As it was typed into the console's form. The release decoded its UTF-8 bytes as Latin-1 before it hashed them. */
    private static final String CONSOLE_PASSWORD = "Köln 5 € 암호";

    Format2Contract(Fixture fixture) {
        super(fixture);
    }

    @Override
    List<User> releasedUsers() {
        return List.of(ADMINISTRATOR, OPERATOR, READER);
    }

    @Test
    void aPasswordOfTheReleaseGainsScramSha256WithALogin() throws Exception {
        Instant changedAt = users().passwordChangedAt("admin");
        assertThat(users().loginMethods(ADMIN, "admin").mechanisms()).contains("PLAIN", "SCRAM-SHA-512");
        Wait.until("the password is renewed", () -> {
            users().login("admin", "released-admin", ADDRESS);
            return users().loginMethods(ADMIN, "admin").mechanisms().contains("SCRAM-SHA-256");
        });
        assertThat(users().passwordChangedAt("admin")).isEqualTo(changedAt);
    }

    @Test
    void aPasswordThatTheConsoleStoredGarbledKeepsWorking() throws Exception {
        assertThat(users().login("minji", new String(CONSOLE_PASSWORD.getBytes(UTF_8), ISO_8859_1), ADDRESS)).isEqualTo(READER);
        assertThat(users().login("minji", CONSOLE_PASSWORD, ADDRESS)).isEqualTo(READER);
    }

    @Test
    void theAuditKeepsAnEntryOfTheConsole() {
        assertThat(audit("minji")).extracting(Entry::user, Entry::origin, Entry::operation).contains(tuple("admin", "console", "SetPassword"));
    }
}

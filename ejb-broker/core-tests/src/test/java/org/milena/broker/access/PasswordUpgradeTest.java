package org.milena.broker.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.milena.broker.access.LoginFixture.ADMIN;
import static org.milena.broker.access.LoginFixture.HERE;
import static org.milena.broker.access.LoginFixture.loginOf;

import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData.ScramCredentialDeletion;
import org.junit.jupiter.api.Test;
import org.milena.broker.access.AccessStore.StoredUser;
import org.milena.broker.api.access.Role;
import org.milena.broker.api.operation.OperationException;
import org.milena.broker.authentication.Login;
import org.milena.broker.cluster.Feature;
import org.milena.broker.testing.Logged;

/** Passwords during and after a rolling upgrade from release 0.2, whose broker is played by its hash function and its way of saving. */
class PasswordUpgradeTest {

    private static final String PASSWORD = "Köln 5 € 암호";
    private static final List<String> ALL = List.of("SCRAM-SHA-256", "SCRAM-SHA-512", "PLAIN");

    private final LoginFixture broker = new LoginFixture();

    PasswordUpgradeTest() throws Exception {
        broker.features.lacking(Feature.SECURITY, List.of(2));
        broker.create("anna", Role.VIEWER, null);
        setAtOldBroker(PASSWORD);
        broker.users.accounts().reload();
    }

    private static String oldHash(String password, String salt, int iterations) throws Exception {
        PBEKeySpec key = new PBEKeySpec(password.toCharArray(), Base64.getDecoder().decode(salt), iterations, 512);
        return "PBKDF2WithHmacSHA512:" + iterations + ":" + salt + ":"
                + Base64.getEncoder().encodeToString(SecretKeyFactory.getInstance("PBKDF2WithHmacSHA512").generateSecret(key).getEncoded());
    }

    private void setAtOldBroker(String password) throws Exception {
        String hash = oldHash(password, "c2l4dGVlbiBieXRlcyEhIQ==", 4096);
        broker.clock.advance(Duration.ofSeconds(1));
        broker.store.update("anna", stored -> stored.withPassword(hash, stored.scramKeys(), broker.clock.instant()));
    }

    private StoredUser stored() {
        return broker.store.users().stream().filter(each -> each.user().name().equals("anna")).findAny().orElseThrow();
    }

    private void assertOldBrokerAccepts(String password) throws Exception {
        String[] parts = stored().legacyPasswordHash().split(":");
        assertThat(stored().legacyPasswordHash()).isEqualTo(oldHash(password, parts[2], Integer.parseInt(parts[1])));
    }

    @Test
    void anOldPasswordWorksAtOnceAndWithSha256AfterAPasswordLogin() throws Exception {
        String hash = stored().legacyPasswordHash();
        assertThat(broker.accepting("anna", PASSWORD)).containsExactly("SCRAM-SHA-512", "PLAIN");
        assertThat(broker.accepting("anna", PASSWORD)).isEqualTo(ALL);
        assertThat(stored().legacyPasswordHash()).as("an old broker must not see a changed password").isEqualTo(hash);
        broker.users.passwordChanges().convertLegacyHashes();
        assertOldBrokerAccepts(PASSWORD);
    }

    @Test
    void onlyAPasswordOfAnOldBrokerIsLoggedAsConverted() throws Exception {
        try (Logged log = new Logged(PasswordChanges.class.getName())) {
            broker.create("ben", Role.VIEWER, "set at a new broker");
            broker.users.accounts().reload();
            broker.features.finishUpgrade();
            broker.users.passwordChanges().convertLegacyHashes();
            assertThat(broker.store.users()).allMatch(user -> user.legacyPasswordHash() == null);
            assertThat(log.messages()).singleElement().asString().startsWith("Converted the passwords of 1 users");
        }
    }

    @Test
    void aPasswordChangedAtAnOldBrokerWinsOverTheKeys() throws Exception {
        broker.users.setPassword(ADMIN, "anna", "set at a new broker");
        assertOldBrokerAccepts("set at a new broker");
        setAtOldBroker("set at an old broker");
        broker.users.accounts().reload();
        assertThat(broker.accepting("anna", "set at a new broker")).isEmpty();
        assertThat(broker.accepting("anna", "set at an old broker")).containsExactly("SCRAM-SHA-512", "PLAIN");
    }

    @Test
    void neitherARenewalNorARoleChangeUndoesAPasswordChangedElsewhere() throws Exception {
        setAtOldBroker("not seen here yet");
        broker.users.login("anna", PASSWORD, HERE);
        assertOldBrokerAccepts("not seen here yet");
        setAtOldBroker("nor is this one");
        broker.create("anna", Role.READER, null);
        assertOldBrokerAccepts("nor is this one");
    }

    @Test
    void afterTheUpgradeTheHashIsRemovedAndTheNextLoginChangesTheSalt() throws Exception {
        Login login = loginOf(broker.login("SCRAM-SHA-512", "anna", PASSWORD));
        Instant changedAt = broker.users.passwordChangedAt("anna");
        String[] old = stored().legacyPasswordHash().split(":");
        broker.clock.advance(Duration.ofSeconds(1));
        broker.features.finishUpgrade();

        broker.users.passwordChanges().convertLegacyHashes();
        assertThat(stored().legacyPasswordHash()).isNull();
        assertThat(stored().scramKeys()).contains(old[2]).doesNotContain(old[3]);

        broker.users.login("anna", PASSWORD, HERE);
        String renewed = stored().scramKeys();
        assertThat(renewed).doesNotContain(old[2]);
        assertThat(broker.accepting("anna", PASSWORD)).isEqualTo(ALL);
        assertThat(stored().scramKeys()).as("renewed only once").isEqualTo(renewed);
        assertThat(broker.users.passwordChangedAt("anna")).isEqualTo(changedAt);
        assertThat(login.revoked().getAsBoolean()).isFalse();
    }

    @Test
    void whatAnOldBrokerWouldMisreadIsRefused() {
        for (Runnable change : List.<Runnable>of(() -> broker.create("anna", Role.NONE, null), () -> broker.create("a:b", Role.VIEWER, null),
                () -> broker.create("x".repeat(101), Role.VIEWER, null), () -> broker.users.createApplicationUser(ADMIN, "app", null),
                () -> broker.users.setLinked(ADMIN, "anna", true),
                () -> broker.credentials.delete(new ScramCredentialDeletion().setName("anna").setMechanism((byte) 2), true))) {
            assertThatThrownBy(change::run).isInstanceOf(OperationException.class).hasMessageEndingWith("Finish the rolling upgrade first");
        }
    }
}

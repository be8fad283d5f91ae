package org.milena.broker.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.milena.broker.access.LoginFixture.ADMIN;

import java.util.List;
import java.util.Set;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData.ScramCredentialDeletion;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData.ScramCredentialUpsertion;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.junit.jupiter.api.Test;
import org.milena.broker.api.access.Role;
import org.milena.broker.api.access.User;
import org.milena.broker.api.operation.OperationException;
import org.milena.broker.authentication.Login;

/** What a change through the SCRAM API does to a user's password. */
class ScramCredentialsTest {

    private static final ScramMechanism SHA_256 = ScramMechanism.SCRAM_SHA_256;
    private static final ScramMechanism SHA_512 = ScramMechanism.SCRAM_SHA_512;

    private final LoginFixture broker = new LoginFixture();

    private static ScramCredentialUpsertion upsertion(String name, ScramMechanism mechanism, String password) throws Exception {
        byte[] salt = Secrets.randomBytes(26);
        return new ScramCredentialUpsertion().setName(name).setMechanism(mechanism.type()).setIterations(4096).setSalt(salt)
                .setSaltedPassword(new ScramFormatter(mechanism).saltedPassword(password, salt, 4096));
    }

    private void delete(String name, ScramMechanism mechanism, boolean byAdministrator) {
        broker.credentials.delete(new ScramCredentialDeletion().setName(name).setMechanism(mechanism.type()), byAdministrator);
    }

    private static void assertRefused(Errors error, Runnable change) {
        assertThatThrownBy(change::run).isInstanceOfSatisfying(OperationException.class, e -> assertThat(e.error()).isEqualTo(error.name()));
    }

    @Test
    void aCredentialReplacesAConsolePasswordForAllMechanisms() throws Exception {
        broker.create("anna", Role.VIEWER, "from the console");
        broker.credentials.upsert(upsertion("anna", SHA_256, "from the API"), true);
        assertThat(broker.accepting("anna", "from the console")).isEmpty();
        assertThat(broker.accepting("anna", "from the API")).containsExactly("SCRAM-SHA-256", "PLAIN");
        assertThat(broker.users.login("anna", "from the API", LoginFixture.THERE).role()).isEqualTo(Role.VIEWER);
    }

    @Test
    void credentialsFromTheApiAreSeparateAndPlainUsesTheLatest() throws Exception {
        broker.credentials.upsert(upsertion("app", SHA_512, "first"), false);
        broker.credentials.upsert(upsertion("app", SHA_256, "second"), false);
        assertThat(broker.accepting("app", "first")).containsExactly("SCRAM-SHA-512");
        assertThat(broker.accepting("app", "second")).containsExactly("SCRAM-SHA-256", "PLAIN");
        Login login = LoginFixture.loginOf(broker.login("SCRAM-SHA-512", "app", "first"));
        delete("app", SHA_512, false);
        assertThat(login.revoked().getAsBoolean()).isTrue();
        assertThat(broker.users.find("app").map(User::role)).contains(Role.NONE);
        delete("app", SHA_256, false);
        assertThat(broker.users.find("app")).isEmpty();
    }

    @Test
    void theCredentialsOfAUserWithARoleNeedAnAdministrator() throws Exception {
        new LoginFixture(broker.store).create("anna", Role.VIEWER, "from the console");
        ScramCredentialUpsertion takeover = upsertion("anna", SHA_256, "mine now");
        assertRefused(Errors.CLUSTER_AUTHORIZATION_FAILED, () -> broker.credentials.upsert(takeover, false));
        assertRefused(Errors.CLUSTER_AUTHORIZATION_FAILED, () -> delete("anna", SHA_256, false));
        delete("anna", SHA_256, true);
        delete("anna", SHA_512, true);
        assertThat(broker.users.loginMethods(ADMIN, "anna").mechanisms()).isEmpty();
    }

    @Test
    void theLastAdministratorKeepsACredential() {
        broker.users.generatePassword(ADMIN, "admin", null);
        delete("admin", SHA_256, true);
        assertRefused(Errors.POLICY_VIOLATION, () -> delete("admin", SHA_512, true));
    }

    @Test
    void invalidCredentialsGetKafkasErrors() throws Exception {
        broker.users.loginByOidc("kim", Set.of("ops"), LoginFixture.HERE);
        ScramCredentialUpsertion valid = upsertion("app", SHA_256, "secret");
        for (ScramCredentialUpsertion invalid : List.of(valid.duplicate().setName(""), valid.duplicate().setName("ANONYMOUS"),
                valid.duplicate().setName("*"),
                valid.duplicate().setName("kim"), valid.duplicate().setIterations(4095), valid.duplicate().setIterations(16_385),
                valid.duplicate().setSalt(new byte[0]), valid.duplicate().setSaltedPassword(new byte[3]))) {
            assertRefused(Errors.UNACCEPTABLE_CREDENTIAL, () -> broker.credentials.upsert(invalid, true));
        }
        assertRefused(Errors.UNSUPPORTED_SASL_MECHANISM, () -> broker.credentials.upsert(valid.duplicate().setMechanism((byte) 0), true));
        assertRefused(Errors.RESOURCE_NOT_FOUND, () -> delete("app", SHA_256, true));
    }
}

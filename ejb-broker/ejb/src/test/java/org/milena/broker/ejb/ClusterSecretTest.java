package org.milena.broker.ejb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.Base64;
import org.apache.kafka.common.config.ConfigException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.handler.member.MembershipHandshake;
import org.milena.persistence.Database;
import org.milena.persistence.DatabaseSettings;

/** The column of the cluster's secret, as an operator sets it for a rotation. */
class ClusterSecretTest {

    private static void set(Database database, String value) {
        database.callDurably(entities -> entities.createNativeQuery("update milena_controller set secret = ?1").setParameter(1, value)
                .executeUpdate());
    }

    @Test
    void theColumnHoldsOneSecretOrTwo(@TempDir Path dir) {
        try (Database database = Database.open(DatabaseSettings.h2File(dir.resolve("m")))) {
            DatabaseMemberStore store = new DatabaseMemberStore(database);
            byte[] former = store.secret();
            byte[] next = MembershipHandshake.newChallenge();
            String encoded = Base64.getEncoder().encodeToString(next);
            set(database, encoded + "," + Base64.getEncoder().encodeToString(former));
            assertThat(store.secrets()).containsExactly(next, former);

            set(database, encoded + ",c2hvcnQ=");
            assertThatThrownBy(store::secrets).isInstanceOf(ConfigException.class).hasMessageContaining("milena_controller.secret")
                    .hasMessageNotContaining(encoded);
        }
    }
}

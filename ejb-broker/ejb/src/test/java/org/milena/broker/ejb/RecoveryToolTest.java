package org.milena.broker.ejb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.command.Installation;

/** The commands see the node that the server will be. */
class RecoveryToolTest {

    private static final String POSTGRESQL = "jdbc:postgresql://db/milena";

    @TempDir
    Path server;

    private Installation installation(Map<String, String> environment) {
        return RecoveryTool.installation(new Settings(new Settings.PlainSource(name -> null, environment::get), Optional.of(server)));
    }

    @Test
    void aBrokerOnH2IsStandalone() {
        Installation node = installation(Map.of("MILENA_DATASOURCE_URL", "jdbc:h2:file:/srv/meta;LOCK_TIMEOUT=1"));
        assertThat(node.kind()).isEqualTo(Installation.Kind.STANDALONE);
        assertThat(node.config().logDirs()).containsExactly(server.resolve("milena/logs"));
        assertThat(node.databaseFiles()).containsExactly(server.resolve("milena/metadata/milena.mv.db"), Path.of("/srv/meta.mv.db"));
    }

    @Test
    void aBrokerOfAClusterHasItsConfiguredOrItsStoredId() throws IOException {
        assertThat(installation(Map.of("MILENA_DATASOURCE_URL", POSTGRESQL)).kind()).isEqualTo(Installation.Kind.CLUSTERED_WITHOUT_ID);

        Files.writeString(server.resolve("milena/meta.properties"), "version=1\nnode.id=3\n");
        assertThat(installation(Map.of("MILENA_DATASOURCE_JNDI", "java:/milena")).config().nodeId()).isEqualTo(3);
        Installation configured = installation(Map.of("MILENA_DATASOURCE_URL", POSTGRESQL, "MILENA_NODE_ID", "2"));
        assertThat(configured.kind()).isEqualTo(Installation.Kind.CLUSTERED);
        assertThat(configured.config().nodeId()).isEqualTo(2);
    }

    @Test
    void theSystemPropertiesOfWildFlyCountUnlessTheyAreExpressions() throws IOException {
        Path file = Files.writeString(server.resolve("standalone.xml"), """
                <server xmlns="urn:jboss:domain:20.0">
                  <system-properties>
                    <property name="milena.log.dirs" value="/data/a&amp;b"/>
                    <property name="milena.node.id" value="${env.ID}"/>
                    <property name="shop.home" value="${jboss.home.dir}"/>
                  </system-properties>
                  <profile><property name="node.id" value="9"/></profile>
                </server>""");
        assertThat(WildFlyProperties.read(file, "milena.node.id"::equals)).isEqualTo(Map.of("milena.log.dirs", "/data/a&b"));
        assertThatThrownBy(() -> WildFlyProperties.read(file, name -> false)).hasMessageContaining("environment variable MILENA_NODE_ID");
    }
}

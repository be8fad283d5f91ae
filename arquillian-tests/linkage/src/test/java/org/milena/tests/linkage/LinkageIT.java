package org.milena.tests.linkage;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every shipped archive has what its code needs. {@code -Dmilena.test.checkout=DIR} checks the archives of another build. */
class LinkageIT {

    private static final Path CHECKOUT = Path.of(System.getProperty("milena.test.checkout", "../.."));
    private static final String JMS_RAR = "jca-connector/jms/rar/target/milena-jms.rar";
    private static final String CONNECT = "ecosystem/connect/target/milena-connect.war";

    @TempDir
    private Path scratch;

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "ear,     true,  .*,                    ear/target/milena.ear",
        "rar,     true,  .*,                    jca-connector/rar/target/milena-connector.rar",
        "jms-rar, true,  .*,                    " + JMS_RAR,
        "jms-jar, true,  .*,                    jca-connector/jms/jar/target/milena-jms.jar",
        "jdbc,    false, .*,                    jca-connector/jdbc/target/milena-postgresql.jar",
        "connect, true,  .*,                    " + CONNECT,
        "sql,     true,  (?!WEB-INF/engine/).*, ecosystem/sql/target/milena-sql.war",
        "engine,  false, WEB-INF/(engine|lib)/(?!milena-service-support).*, ecosystem/sql/target/milena-sql.war",
        "test,    false, META-INF/milena-test/.*, jca-connector/test/target/milena-test.jar",
        "secure,  false, .*,                    deploy/setup/target/milena-secure.jar",
        "tool,    false, .*,                    ejb-broker/tools/target/milena-transactions.jar"})
    void everyReferenceResolves(String name, boolean deployed, String entries, String file) throws IOException {
        List<String> unresolved = unresolved(name, deployed, entries, file);
        Path report = Files.write(Path.of("target", "unresolved-" + name + ".txt"), unresolved);
        assertThat(unresolved.stream().limit(20))
                .as("Add the library to %s, or explain in optional-references.txt why it is never needed. %s has all references", file, report)
                .isEmpty();
    }

    /** Payara shows the classes of a resource adapter to every application, and the plain jar is on an application's class path. */
    @ParameterizedTest
    @CsvSource({"jca-connector/jms/ra/target/milena-jms-adapter.jar", "jca-connector/jms/jar/target/milena-jms.jar"})
    void theJmsProviderShadowsNoOtherClasses(String file) throws IOException {
        try (JarFile jar = new JarFile(CHECKOUT.resolve(file).toFile())) {
            assertThat(jar.stream().filter(entry -> !entry.isDirectory()).map(JarEntry::getName))
                    .allMatch(name -> name.matches("(META-INF/services/)?org.milena.jms.*|META-INF/(?!services/|versions/).*"));
        }
    }

    /** Release 0.3 had both faults in its Connect WAR: a class that needs an excluded library, and a class that Kafka had moved. */
    @Test
    void findsWhatConnectLacksWithoutItsReplacementsOfKafkasClasses() throws IOException {
        assertThat(unresolved("connect", true, "(?!WEB-INF/classes/org/apache/).*", CONNECT))
                .contains("org.apache.kafka.connect.runtime.rest.RestServer -> org.eclipse.jetty.server.Server")
                .anyMatch(reference -> reference.endsWith("-> org.apache.kafka.common.utils.AppInfoParser"));
    }

    private List<String> unresolved(String name, boolean deployed, String entries, String file) throws IOException {
        List<String[]> optional = Files.readAllLines(Path.of("src/test/resources/optional-references.txt")).stream()
                .map(line -> line.split(" +")).filter(columns -> List.of(columns[0].split(",")).contains(name)).toList();
        try (Archive archive = new Archive(CHECKOUT.resolve(file), Pattern.compile(entries).asMatchPredicate(), scratch)) {
            assertThat(archive.entryPoints()).anyMatch(type -> type.startsWith("org/milena/"));
            return Linkage.check(archive, deployed).stream().filter(missing -> optional.stream().noneMatch(columns ->
                    missing.from().startsWith(columns[1]) && Stream.of(columns).skip(2).anyMatch(missing.target()::startsWith)))
                    .map(Object::toString).sorted().toList();
        }
    }
}

package org.milena.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.milena.setup.TestCluster.THREE_ZONES;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The files that the command writes. The script {@code production-cluster} starts real servers from them. */
class ClusterCommandTest {

    private Path directory;
    private TestCluster cluster;

    @BeforeEach
    void chooseDirectory(@TempDir Path temporary) throws IOException {
        directory = temporary.toRealPath();
        cluster = new TestCluster(directory.resolve("my cluster"));
    }

    @Test
    void writesSafeDefaultsAndKeepsSecretsPrivate() throws Exception {
        String output = cluster.run("create", THREE_ZONES + " --database db1,db2:5433");

        Bundle bundle = cluster.bundle("two.test");
        BrokerProperties configs = bundle.configs();
        assertThat(List.of("node.id", "broker.rack", "default.replication.factor", "offsets.topic.replication.factor", "min.insync.replicas"))
                .map(configs::require).containsExactly("2", "b", "3", "3", "2");
        assertThat(configs.get("milena.datasource.url")).contains("jdbc:postgresql://db1:5432,db2:5433/milena");
        String admin = configs.require("milena.admin.password");
        String database = configs.require("milena.datasource.password");
        assertThat(cluster.read("admin-kcat.conf")).contains("=one.test:9092,two.test:9092,three.test:9092\n", admin);
        assertThat(output).contains(cluster.read("database.sql"), "do not verify PostgreSQL's certificate").doesNotContain(admin, database, "zones");
        assertThat(TestBase.files(cluster.path)).allSatisfy((file, content) -> assertThat(content)
                .startsWith(file.endsWith("ca.pem") ? "rw-r--r--" : Files.isDirectory(file) ? "rwx------" : "rw-------"));
        try (ZipFile zip = new ZipFile(cluster.file("two.test").toFile())) {
            assertThat(zip.stream().map(ZipEntry::getName)).containsExactly("milena.properties", "broker.pem", "ca.pem", "bundle.properties");
        }
        Path authority = cluster.path.resolve("ca-key.pem");
        assertThat(bundle.key().key()).isNotEqualTo(PemFiles.certifiedKey(authority, authority, null).key());
    }

    @Test
    void computesTheVerifierForTheExampleOfRfc7677() throws Exception {
        assertThat(MetadataDatabase.scramVerifier("pencil", Base64.getDecoder().decode("W22ZaJ0SNY7soEsUEjb6gQ=="))).isEqualTo(
                "SCRAM-SHA-256$4096:W22ZaJ0SNY7soEsUEjb6gQ==$WG5d8oPm3OtcPnkdi4Uo7BkeZkBFzpcXkuLmtbsT4qY="
                        + ":wfPLwcE6nTWhTAmQ7tl2KeoiWGPlZqQxSrmfPwDl2dU=");
    }

    @Test
    void givesLaterBrokersTheSameConfigsAndDatabaseCa() throws Exception {
        Path own = Files.writeString(directory.resolve("own.properties"), "milena.remote.url=s3://bücket\nmilena.min.insync.replicas=3\n");
        String output = cluster.run("create", THREE_ZONES + " --database jdbc:postgresql://db/Events-1?connectTimeout=3 --config " + own
                + " --database-ca src/test/resources/pem/root.crt");
        assertThat(output).contains("CREATE DATABASE \"Events-1\" OWNER \"Events-1\"").doesNotContain("Note:");

        assertThat(cluster.run("add", "--broker four.test=a")).contains("broker 4", "{a=2, b=1, c=1}");
        Bundle added = cluster.bundle("four.test");
        assertThat(List.of("milena.remote.url", "min.insync.replicas", "milena.datasource.user")).map(added.configs()::require)
                .containsExactly("s3://bücket", "3", "Events-1");
        assertThat(added.configs().get("milena.datasource.url"))
                .contains("jdbc:postgresql://db:5432/Events-1?connectTimeout=3&sslmode=verify-full&sslrootcert=security/database-ca.pem");
        assertThat(added.databaseCa()).contains(Files.readString(Path.of("src/test/resources/pem/root.crt")));
        assertThat(added.key().chain().get(1)).isEqualTo(cluster.bundle("one.test").key().chain().get(1));
        assertThat(cluster.read("admin.properties")).contains(",four.test:9092\n");
    }

    @Test
    void neverAssignsAnIdTwice() throws Exception {
        cluster.run("create", "--broker one.test=a --broker two.test=b --database db");
        assertThat(cluster.run("add", "--broker two.test=b")).contains("already broker 2");
        assertThat(cluster.refusal("add", "--broker two.test=c")).contains("already broker 2, in zone b");

        Files.writeString(cluster.path.resolve("cluster.properties"), cluster.read("cluster.properties").replace("broker.2=", "#"));
        cluster.run("add", "--broker two.test=c");
        assertThat(cluster.bundle("two.test").configs().get("node.id")).contains("3");
    }

    @Test
    void warnsOfALayoutThatSurvivesLess() {
        assertThat(cluster.run("create", "--broker one.test=a --broker two.test=b --database db")).contains("fewer than three brokers");
        assertThat(cluster.bundle("one.test").configs().keys(".*replica.*")).isEmpty();
        assertThat(cluster.run("add", "--broker three.test=b")).contains("fewer than three zones", "set min.insync.replicas=2");
    }

    @Test
    void writesNoSqlForAnExistingRole() throws Exception {
        Path own = Files.writeString(directory.resolve("own.properties"), "milena.datasource.user=app\nmilena.datasource.password=a\\\\'b\n");

        assertThat(cluster.run("create", "--broker one.test=a --database db --config " + own)).doesNotContain("CREATE");
        assertThat(cluster.bundle("one.test").configs().get("milena.datasource.password")).contains("a\\'b");
        assertThat(cluster.path.resolve("database.sql")).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --broker one.test --database db                                  | is not HOST=ZONE
            --broker one.test= --database db                                 | is not HOST=ZONE
            --broker ../one=a --database db                                  | is not a host name
            --broker 0.0.0.0=a --database db                                 | Nothing can connect
            --broker one.test:9091=a --database db                           | between 9092 and 64637
            --broker one.test=a --broker ONE.test=b --database db            | one.test:9192=b
            --broker one.test=a --broker one.test:9990=b --database db       | the same port
            --broker 127.0.0.1=a --broker 127.0.0.2=b --database db          | the same port
            --broker one.test=a --broker two.test=A --database db            | differ only in case
            --broker localhost=a --broker two.test=b --database db           | cannot reach each other
            --broker one.test=a --database db1,                              | is not a host name
            --broker one.test=a --database db:70000                          | a port up to 65535
            --broker one.test=a --database jdbc:h2:file:/data                | --database must be
            --broker one.test=a --database jdbc:postgresql://db/a";DROP      | The database name
            --broker one.test=a --database jdbc:postgresql://u:secret@db/a   | must not contain a user or password
            --broker one.test=a --database jdbc:postgresql://db/a?password=secret | must not contain a user or password
            --broker one.test=a --database db --database-ca pom.xml          | is not a PEM file
            --broker one.test=a --database db --config missing               | does not exist
            --broker one.test=a --database jdbc:postgresql://db/a?sslmode=require --database-ca pom.xml | would have no effect
            """)
    void refusesBadOptions(String options, String message) throws Exception {
        assertThat(cluster.refusal("create", options)).contains(message).doesNotContain("secret");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            milena.node.id=1                | [milena.node.id], which each bundle sets
            listeners=PLAINTEXT://:9092     | [listeners], which each bundle sets
            milena.datasource.url=x         | give the URL with --database
            milena.datasource.user=app      | or neither
            sasl.enabled.mechanisms=GSSAPI  | no mechanism with which admin can log in
            """)
    void refusesConfigsThatContradictTheBundles(String line, String message) throws Exception {
        Path own = Files.writeString(directory.resolve("own.properties"), line);

        assertThat(cluster.refusal("create", "--broker one.test=a --database db --config " + own)).contains(message);
    }

    @Test
    void usesOnlyADirectoryOfItsOwn() throws Exception {
        String options = "--broker one.test=a --database db";
        Files.createDirectory(cluster.path);
        cluster.run("create", options);
        assertThat(cluster.refusal("create", options)).contains("already has a cluster");

        Files.delete(cluster.path.resolve("cluster.properties")); // as after a crash before the last file
        assertThat(cluster.refusal("create", options)).contains("is not empty");
        assertThat(cluster.refusal("renew", "")).contains("has no readable cluster.properties");

        Path installation = Files.createDirectory(directory.resolve("installation"));
        assertThat(new TestCluster(installation).refusal("create", options)).contains("inside the installation");
        assertThat(cluster.run(2, "add", "")).contains("--broker", "bin/milena cluster add --help");
    }
}

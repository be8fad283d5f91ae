package org.milena.broker.ejb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.broker.api.cluster.ConfigWarning;
import org.milena.broker.config.BrokerConfig;
import org.milena.common.config.ConfigProblem;
import org.milena.common.config.ConfigProblem.Kind;

/** Values that were typed as in a shell, in a new installation and in one that has been running. */
class SettingsReviewTest {

    private final Map<String, String> properties = new HashMap<>();
    private final Map<String, String> environment = new HashMap<>();

    @TempDir
    Path server;

    private Path file;

    @BeforeEach
    void createDataDirectory() throws IOException {
        file = Files.createDirectories(server.resolve("milena")).resolve(Settings.FILE);
    }

    /** In the lines, @ stands for the temporary directory. They follow a comment, so the first is line 2. */
    private Settings settings(String... lines) throws IOException {
        Files.writeString(file, "# first\r\n" + String.join("\r\n", lines).replace("@", server.toString()));
        return new Settings(new Settings.PlainSource(properties::get, environment::get), Optional.of(server));
    }

    private List<ConfigProblem> review(String... lines) throws IOException {
        Settings settings = settings(lines);
        BrokerConfig config = settings.brokerConfig();
        SettingsReview review = new SettingsReview(settings);
        return Stream.concat(review.ofBroker(config).stream(), review.ofServices(config).stream()).toList();
    }

    private void startedBefore(String logDirectory) throws IOException {
        Files.writeString(Files.createDirectories(server.resolve(logDirectory)).resolve("meta.properties"), "node.id=1\n");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '^', value = {"log.dirs=\"@/disk 1\"|Remove the quotes", "log.dirs='@/a,@/b'|Remove the quotes",
        "log.dirs=@/a,~/b|Write the home directory", "milena.log.dir=$HOME/logs|variable's value", "log.dirs=@/${HOSTNAME}|variable's value",
        "log.dirs=@/a # the new one|Move the comment", "log.dirs=D:\\data\\logs|between directories",
        "ssl.keystore.location=~/a.p12|Write the home directory", "listener.name.plaintext.ssl.truststore.location=“/a”|Remove the quotes",
        "milena.datasource.url=jdbc:h2:file:@/db # local;PASSWORD=secret|Move the comment", "milena.remote.url=file:/$HOME|variable's value",
        "milena.connect.plugin.path=~/plugins|Write the home directory", "milena.sql.client.ssl.truststore.location='/a'|Remove the quotes"})
    void aNewInstallationRefusesAPathWithItsLineAndTheRemedy(String line, String remedy) {
        assertThatThrownBy(() -> review(line)).isInstanceOf(ConfigException.class).hasMessageStartingWith(file + ":2: ")
                .hasMessageContaining(remedy).hasMessageNotContaining("secret");
    }

    @Test
    void aVariableAndASystemPropertyAreRefusedToo() {
        environment.put("MILENA_LOG_DIRS", "~/logs");
        assertThatThrownBy(this::review).hasMessageStartingWith("environment variable MILENA_LOG_DIRS: log.dirs has a tilde");
        properties.put("milena.data.dir", server + "/$HOME");
        assertThatThrownBy(this::review).hasMessageStartingWith("system property milena.data.dir: milena.data.dir has a variable");
        assertThat(server.resolve("$HOME")).doesNotExist();
    }

    @Test
    void anInstallationWithDataAtTheLiteralPathGetsAWarningButNoFurtherSuchPath() throws IOException {
        startedBefore("a # new");
        assertThat(review("log.dirs=@/a # new")).singleElement().satisfies(problem -> {
            assertThat(problem.kind()).isEqualTo(Kind.LITERAL_PATH);
            assertThat(problem.detail()).isEqualTo(server + "/a # new");
            assertThat(problem.text()).startsWith(file + ":2: log.dirs has a trailing comment").contains("move the data");
        });
        assertThatThrownBy(() -> review("log.dirs=@/a # new,@/$HOME")).hasMessageContaining("log.dirs has a variable");
    }

    @Test
    void anInstallationThatHasBeenRunningWithAnUnusedPathKeepsStarting() throws IOException {
        startedBefore("a");
        Files.writeString(server.resolve("no directory"), "");
        assertThat(review("log.dirs=@/a,@/no directory/$HOME", "log.dir=~/x", "ssl.key.location=~/k", "milena.connect.plugin.path=~/p"))
                .filteredOn(problem -> problem.kind() == Kind.LITERAL_PATH).extracting(ConfigProblem::key)
                .containsExactlyInAnyOrder("log.dirs", "log.dir", "ssl.key.location", "milena.connect.plugin.path");
    }

    @ParameterizedTest
    @ValueSource(strings = {"milena.admin.password=\"hidden-words\"", "milena.admin.password=hidden-words # initial",
        "milena.admin.password=${HIDDEN}", "super.users=User:a;User:\"hidden\"", "super.users=User:hidden # me", "broker.rack='hidden'",
        "milena.connect.client.ssl.key.password='hidden'"})
    void aPasswordOrPrincipalGetsAWarningWithoutItsValue(String line) throws IOException {
        assertThat(review(line, "milena.acl.mode=enforce")).singleElement().satisfies(problem -> {
            assertThat(problem.kind()).isEqualTo(Kind.LITERAL_VALUE);
            assertThat(problem.place()).isEqualTo(file + ":2");
            assertThat(problem.toString()).doesNotContainIgnoringCase("hidden");
        });
    }

    @Test
    void unusualValuesThatAreMeantLiterallyGetNoWarning() throws IOException {
        assertThat(review("log.dirs=@/o'brien/disk#1,@/a~1/c$", "milena.admin.password=$ecret\"pass#word'", "milena.acl.mode=enforce",
                "super.users=User:CN=\"Doe, J\",O=Shop;User:b", "ssl.principal.mapping.rules=RULE:^CN=(.*)$/$1/,DEFAULT",
                "milena.datasource.url=jdbc:h2:file:~/milena", "milena.connect.worker.ssl.key.password=${env:KEY}", "node.id=1", "node.id = 1 "))
                .isEmpty();
    }

    @Test
    void aRepeatedKeyAndAnIgnoredTypoGetWarningsWithTheirLines() throws IOException {
        assertThat(review("num.partitions=1", "listeners=PLAINTEXT://:1,\\", "  SSL://:2", "num.partitions=3", "milena.node.id=2", "node.id=1",
                "replica.lag.time.max.mss=1", "milena.sql.max.querys=1", "milena.sql.milena.token=t"))
                .extracting(ConfigProblem::kind, ConfigProblem::place, ConfigProblem::detail).containsExactlyInAnyOrder(
                        tuple(Kind.REPEATED_KEY, file + ":5", "2"), tuple(Kind.REPEATED_KEY, file + ":6", "7"),
                        tuple(Kind.UNKNOWN_KEY, file + ":8", "replica.lag.time.max.ms"),
                        tuple(Kind.UNKNOWN_KEY, file + ":9", "milena.sql.max.queries"),
                        tuple(Kind.NEEDS_OTHER_KEY, file + ":10", "milena.sql.milena.url"));
    }

    @Test
    void errorsNameFileAndLine() throws IOException {
        assertThatThrownBy(() -> settings("", "log.dris=/a")).hasMessageStartingWith(file + ":3: ").hasMessageEndingWith("Did you mean log.dirs?");
        assertThatThrownBy(() -> settings("log.dirs=C:\\users")).hasMessageContainingAll(file.toString(), "Line 2", "Double each backslash");

        Settings settings = settings("num.partitions=3 # for now");
        assertThatThrownBy(settings::brokerConfig).satisfies(error -> assertThat(new SettingsReview(settings).withPlaces(error.getMessage()))
                .endsWith("(num.partitions is set in " + file + ":2, and has a trailing comment, but is taken literally)"));
    }

    @Test
    void aMisspelledVariableGetsTheNearestKnownOne() throws IOException {
        environment.put("MILENA_DATASOURCE_PASWORD", "secret");
        Settings settings = settings();
        assertThat(IgnoredVariables.warning(environment, settings, settings.brokerConfig()).orElseThrow())
                .endsWith("Did you mean MILENA_DATASOURCE_PASSWORD?");
    }

    @Test
    void theApiHasEveryKindOfProblem() {
        assertThat(Stream.of(ConfigWarning.Kind.values()).map(Enum::name)).containsAll(Stream.of(Kind.values()).map(Enum::name).toList());
    }
}

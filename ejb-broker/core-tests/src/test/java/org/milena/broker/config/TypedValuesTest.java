package org.milena.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigDef.Type;
import org.apache.kafka.common.config.ConfigException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.milena.common.config.ConfigKey;
import org.milena.common.config.ConfigKeys;
import org.milena.common.config.ConfigProblem;
import org.milena.common.config.services.ConnectKeys;
import org.milena.common.config.services.SqlKeys;

/** Static configs as operators type them: with units, with typos, and without the key that they need. */
class TypedValuesTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"log.retention.ms|7d|604800000", "log.retention.hours|7 days|168", "log.retention.ms|forever|-1",
        "log.retention.ms|7|7", "log.retention.ms|-1|-1", "log.retention.ms|604,800,000|604800000", "log.segment.bytes|1GB|1000000000",
        "log.segment.bytes|1 GiB|1073741824", "quota.window.size.seconds|1min|60", "milena.move.bytes.per.second|10 MB/s|10000000",
        "log.cleaner.io.max.bytes.per.second|1.5E6|1.5E6", "listener.name.plaintext.connections.max.reauth.ms|1h|3600000"})
    void clientsSeeAPlainNumber(String key, String typed, String plain) {
        assertThat(ConfigDescriber.broker(BrokerConfig.of(Map.of(key, typed)))).filteredOn(entry -> entry.key().name().equals(key))
                .extracting(ConfigDescriber.Entry::value, entry -> entry.synonyms().get(0).value()).containsExactly(tuple(plain, plain));
    }

    @Test
    void aTopicInheritsThePlainNumber() {
        assertThat(ConfigDescriber.topic(BrokerConfig.of(Map.of("log.retention.hours", "2d")), Map.of()))
                .filteredOn(entry -> entry.key().name().equals("retention.ms")).extracting(ConfigDescriber.Entry::value).containsExactly("172800000");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"log.retention.ms|6M|minutes or months", "log.retention.hours|90min|whole number of hours",
        "log.retention.bytes|10G|GB for powers of 1000", "log.segment.bytes|4GB|at most 2147483647", "log.retention.ms|1GB|not a duration"})
    void anAmbiguousAmountIsRefused(String key, String typed, String cause) {
        assertThatThrownBy(() -> BrokerConfig.of(Map.of(key, typed))).isInstanceOf(ConfigException.class).hasMessageContainingAll(key, typed, cause);
    }

    @Test
    void everyDurationSizeAndPathIsDeclaredAsOne() {
        for (ConfigKeys keys : List.of(BrokerKeys.KEYS, ConnectKeys.KEYS, SqlKeys.KEYS)) {
            assertThat(keys.all().values()).filteredOn(key -> key.name().matches(".*[.](ms|seconds|minutes|hours|bytes|mb|per[.]second)"))
                    .noneMatch(key -> key.unit() == ConfigKey.Unit.NONE || key.unit() == ConfigKey.Unit.COUNT);
            assertThat(keys.all().values()).filteredOn(key -> key.name().matches(".*[.](dirs?|directories|path|location|file|keytab)"))
                    .filteredOn(key -> key.type() == Type.STRING || key.type() == Type.LIST)
                    .filteredOn(key -> !key.name().equals(CordonedLogDirs.KEY)) // it must name log directories
                    .noneMatch(key -> key.pathUse() == ConfigKey.PathUse.NONE);
        }
    }

    @ParameterizedTest
    @CsvSource({"log.retension.hours, log.retention.hours", "LOG_DIRS, log.dirs", "lgo.dirs, log.dirs", "retention.ms, log.retention.ms",
        "max.message.bytes, message.max.bytes", "datasource.url, milena.datasource.url", "milena.num.partition, milena.num.partitions",
        "auto.create.topics, auto.create.topics.enable", "milena.sq.max.queries, milena.sql.max.queries",
        "listener.name.external.ssl.keystore.locaton, listener.name.external.ssl.keystore.location"})
    void anUnknownKeyGetsTheNearestKnownOne(String typed, String nearest) {
        assertThatThrownBy(() -> BrokerConfig.of(Map.of(typed, "1"))).hasMessageEndingWith("Did you mean " + nearest + "?");
    }

    @Test
    void aKeyThatResemblesNoneGetsNoSuggestion() {
        assertThat(NearestKey.of("delegation.token.secret.key")).isEmpty();
        assertThat(NearestKey.ofIgnored("replica.fetch.min.bytes")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"ssl.keystore.location|/a.p12|listeners=SSL", "sasl.enabled.mechanisms|PLAIN|listeners=SASL_SSL",
        "super.users|User:a|milena.acl.mode", "milena.datasource.password|secret|milena.datasource.url",
        "milena.login.proxies|127.0.0.1|milena.login.user.header", "milena.remote.url|s3://bucket|remote.log.storage.system.enable"})
    void aKeyThatNeedsAnotherGetsAWarning(String key, String value, String needed) {
        assertThat(BrokerConfig.of(Map.of(key, value)).problems()).singleElement().satisfies(problem ->
                assertThat(problem.text()).contains(key + " has no effect without " + needed).doesNotContain("secret"));
    }

    @Test
    void clientAuthWithoutAPrefixDoesNotApplyToSaslSsl() {
        assertThat(BrokerConfig.of(Map.of("listeners", "SASL_SSL://:9092", "ssl.client.auth", "required")).problems())
                .extracting(ConfigProblem::detail).containsExactly("listener.name.<listener>.ssl.client.auth");
        assertThat(BrokerConfig.of(Map.of("listeners", "SSL://:9092", "ssl.client.auth", "required")).problems()).isEmpty();
    }

    @Test
    void aDefaultValueNeedsNothingAndADynamicConfigEndsTheWarning() {
        assertThat(BrokerConfig.of(Map.of("ssl.client.auth", "none", "milena.datasource.password", "")).problems()).isEmpty();
        assertThat(BrokerConfig.of(Map.of("super.users", "User:a")).with(Map.of("milena.acl.mode", "enforce"), Map.of()).problems()).isEmpty();
    }
}

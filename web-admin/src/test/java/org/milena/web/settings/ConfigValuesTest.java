package org.milena.web.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.milena.broker.config.BrokerKeys;
import org.milena.broker.config.TopicKeys;
import org.milena.common.config.ConfigKey;
import org.milena.web.page.InputException;

/** Conversions between typed text and config values. */
class ConfigValuesTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"retention.ms|LONG|7 days|604800000", "retention.ms|LONG|5|5", "retention.ms|LONG|Forever|-1",
        "retention.ms|LONG|무기한|-1", "retention.bytes|LONG|−1|-1", "flush.ms|LONG|unlimited|9223372036854775807", "log.retention.hours|INT|7 d|168",
        "log.retention.hours|INT|1,000|1000", "leader.replication.throttled.rate|LONG|10 MB/s|10000000", "max.connections|INT|10,000|10000",
        "log.cleaner.io.max.bytes.per.second|DOUBLE|1.7976931348623157E308|1.7976931348623157E308", "min.cleanable.dirty.ratio|DOUBLE|0,5|0.5",
        "min.cleanable.dirty.ratio||25 %|0.25", "min.insync.replicas||２|2", "cleanup.policy|LIST|[Compact, delete]|compact,delete",
        "super.users|STRING|User:Ｋim 1,000|User:Ｋim 1,000"})
    void convertsInputToTheUnitOfTheConfig(String name, String type, String typed, String value) {
        assertThat(ConfigValues.parse(name, type, typed)).isEqualTo(value);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"retention.ms|6M|minutes or months", "retention.ms|''|Enter a value", "retention.bytes|7 d|not a size",
        "segment.ms|forever|Enter a limit", "log.retention.hours|90 min|not a multiple"})
    void aRefusalNamesTheConfigAndTheCause(String name, String typed, String cause) {
        assertThatThrownBy(() -> ConfigValues.parse(name, "LONG", typed)).isInstanceOf(InputException.class).hasMessageStartingWith(name)
                .hasMessageContaining(cause);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"log.retention.ms|3600000|1 h", "retention.ms|3600001|≈ 1 h", "log.retention.hours|168|7 d",
        "segment.bytes|1073741824|1 GiB", "max.message.bytes|1048588|≈ 1.0 MB", "retention.ms|-1|forever", "retention.bytes|-1|unlimited",
        "flush.ms|9223372036854775807|unlimited", "delete.retention.ms|-1|''", "num.partitions|100000|''"})
    void showsDurationsAndSizesInReadableUnits(String name, String value, String words) {
        assertThat(ConfigValues.inWords(name, value)).isEqualTo(words);
    }

    @Test
    void theNameOfEveryConfigGivesTheUnitThatTheBrokerDeclares() {
        assertThat(Stream.of(BrokerKeys.KEYS, TopicKeys.KEYS).flatMap(keys -> keys.all().values().stream())
                .filter(key -> key.unit() != ConfigKey.Unit.NONE)
                .filter(key -> !ConfigValues.Unit.of(key.name()).name().equals(key.unit() == ConfigKey.Unit.COUNT ? "NONE" : key.unit().name()))
                .map(ConfigKey::name)).isEmpty();
    }
}

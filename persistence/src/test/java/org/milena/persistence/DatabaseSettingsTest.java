package org.milena.persistence;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The description of a database appears in the log and in health data, which needs no login. */
class DatabaseSettingsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "jdbc:postgresql://a:1,b:2/köln?user=kim@example.org&SslPassword=ge;hëim | jdbc:postgresql://a:1,b:2/köln",
        "jdbc:postgresql://kim:ge@h/ëim@db:5432/köln | jdbc:postgresql://db:5432/köln",
        "jdbc:postgresql://kim:ge?he=ïm@db/köln | jdbc:postgresql://kim",
        "jdbc:h2:file:/data/kim@köln/milena;PASSWORD=ge&hëim | jdbc:h2:file:/data/kim@köln/milena",
    })
    void itNamesTheDatabaseWithoutCredentials(String url, String described) {
        assertThat(DatabaseSettings.url(url, "kim", "gehëim")).hasToString(described);
    }
}

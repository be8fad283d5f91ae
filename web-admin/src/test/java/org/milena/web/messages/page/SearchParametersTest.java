package org.milena.web.messages.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.milena.records.SearchQuery;
import org.milena.records.SearchQuery.Start;
import org.milena.records.filter.Filter;

class SearchParametersTest {

    @Test
    void anAddressIsASearch() {
        assertThat(query("topic", "orders")).isEqualTo(new SearchQuery("orders", Set.of(), Start.NEWEST, 0, null, null, 50, Filter.NONE));
        assertThat(query("topic", "orders", "from", "offset", "offset", "7", "partition", "0, 3-5", "limit", "9", "key", " k ", "header", "a=b"))
                .isEqualTo(new SearchQuery("orders", Set.of(0, 3, 4, 5), Start.OFFSET, 7, null, null, 9, new Filter("k", "", "a=b", "", "")));
        assertThat(query("topic", "orders", "from", "time", "since", "2026-12-24T06:00:00Z").since())
                .isEqualTo(Instant.parse("2026-12-24T06:00:00Z"));
    }

    @Test
    void readsTimesWithAndWithoutAZone() {
        Instant local = LocalDateTime.of(2026, 12, 24, 6, 0).atZone(ZoneId.systemDefault()).toInstant();
        assertThat(SearchParameters.time("2026-12-24T06:00")).isEqualTo(local);
        assertThat(SearchParameters.time("2026-12-24 06:00:00")).isEqualTo(local);
        assertThat(SearchParameters.time("2026-12-24T06:00:00+09:00")).isEqualTo(Instant.parse("2026-12-23T21:00:00Z"));
        assertThat(SearchParameters.time("2026-12-24T06:00:00-05:00")).isEqualTo(Instant.parse("2026-12-24T11:00:00Z"));
        assertThat(SearchParameters.time("1798092000000")).isEqualTo(Instant.ofEpochMilli(1798092000000L));
        assertThat(parameters("since", "2026-12-24T06:00:00Z").localTime("since")).matches("2026-12-2\\dT\\d\\d:\\d\\d:00");
    }

    @Test
    void saysWhatToWriteInstead() {
        assertThatThrownBy(() -> query("topic", "orders", "partition", "a")).hasMessage("Partitions are written like 0, 3-5; not like a");
        assertThatThrownBy(() -> query("topic", "orders", "partition", "0-9999999")).hasMessageContaining("0, 3-5");
        assertThatThrownBy(() -> query("topic", "orders", "limit", "many")).hasMessage("A number is wanted, not many");
        assertThatThrownBy(() -> query("topic", "orders", "from", "time", "since", "noon"))
                .hasMessageContaining("2026-12-24T06:00:00Z; not like noon");
        assertThatThrownBy(() -> query("topic", "orders", "from", "time")).hasMessageContaining("A time is written like");
        assertThat(parameters("since", "noon").localTime("since")).isEmpty();
    }

    private static SearchQuery query(String... parameters) {
        return parameters(parameters).query();
    }

    private static SearchParameters parameters(String... parameters) {
        Map<String, String> map = new HashMap<>();
        for (int i = 0; i < parameters.length; i += 2) {
            map.put(parameters[i], parameters[i + 1]);
        }
        return new SearchParameters(map::get);
    }
}

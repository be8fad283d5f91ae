package org.milena.web.messages.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.milena.records.PageStart;
import org.milena.records.SearchQuery;
import org.milena.records.SearchQuery.Start;
import org.milena.records.filter.Filter;

class SearchParametersTest {

    @Test
    void queryParametersMapToASearchQuery() {
        assertThat(query("topic", "orders")).isEqualTo(new SearchQuery("orders", Set.of(), Start.NEWEST, 0, null, null, 50, Filter.NONE, null));
        assertThat(query("topic", "orders", "from", "offset", "offset", "7", "partition", "0, 3-5", "limit", "9", "key", " k ", "header", "a=b"))
                .isEqualTo(new SearchQuery("orders", Set.of(0, 3, 4, 5), Start.OFFSET, 7, null, null, 9, new Filter("k", "", "a=b", "", ""), null));
        assertThat(query("topic", "orders", "from", "time", "since", "2026-12-24T06:00:00Z").since())
                .isEqualTo(Instant.parse("2026-12-24T06:00:00Z"));
    }

    @Test
    void readsEpochAndRelativeTimes() {
        for (String time : List.of("1798092000", "1798092000000", "-15m", "2026-12-24T15:00:00+09:00")) {
            assertThat(query("topic", "orders", "until", time).until()).as(time).isEqualTo(Instant.parse("2026-12-24T06:00:00Z"));
        }
    }

    @Test
    void aPageStartRoundTripsThroughTheUrl() {
        PageStart start = new PageStart(true, List.of(0L, 1_000_000L, Long.MAX_VALUE));

        assertThat(query("topic", "orders", "before", SearchParameters.encode(start)).page()).isEqualTo(start);
        assertThat(parameters("topic", "orders", "before", "7", "columns", "id", "other", "x").with("before", "", "after", "9"))
                .containsExactly("topic", "orders", "columns", "id", "after", "9");
    }

    @Test
    void rejectsInvalidParametersWithTheCause() {
        assertThatThrownBy(() -> query("topic", "orders", "partition", "a")).hasMessageStartingWith("\"a\" is not a partition");
        assertThatThrownBy(() -> query("topic", "orders", "partition", "0-9999999")).hasMessageContaining("0, 3-5");
        assertThatThrownBy(() -> query("topic", "orders", "limit", "many")).hasMessage("Limit must be a whole number of 0 or more, not \"many\".");
        assertThatThrownBy(() -> query("topic", "orders", "limit", "0")).hasMessageContaining("between 1 and 10000");
        assertThatThrownBy(() -> query("topic", "orders", "from", "time", "since", "noon")).hasMessageContaining("noon");
        assertThatThrownBy(() -> query("topic", "orders", "from", "latest")).hasMessageContaining("newest, oldest");
        assertThatThrownBy(() -> query("topic", "orders", "keyFormat", "short")).hasMessageContaining("long, integer");
        assertThatThrownBy(() -> query("topic", "orders", "after", "1..2")).hasMessageContaining("page position");
    }

    private static SearchQuery query(String... parameters) {
        return parameters(parameters).query();
    }

    private static SearchParameters parameters(String... parameters) {
        Map<String, String> map = new HashMap<>();
        for (int i = 0; i < parameters.length; i += 2) {
            map.put(parameters[i], parameters[i + 1]);
        }
        return new SearchParameters(map::get, Instant.parse("2026-12-24T06:15:00.5Z"));
    }
}

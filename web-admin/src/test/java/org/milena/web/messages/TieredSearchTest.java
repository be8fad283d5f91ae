package org.milena.web.messages;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.testing.TieredFixture;
import org.milena.records.Search;
import org.milena.records.SearchQuery;
import org.milena.records.SearchQuery.Start;
import org.milena.records.Searches;
import org.milena.records.content.ContentReader;
import org.milena.records.filter.Filter;
import org.milena.testing.Wait;

/** The console's pages and searches over a topic whose older records are in remote storage. */
class TieredSearchTest {

    private static final Caller ANNA = new Caller("anna", Caller.Origin.CONSOLE, null);

    private static SearchQuery query(Start start, int limit, Filter filter) {
        return new SearchQuery("history", Set.of(), start, 0, null, null, limit, filter, null);
    }

    private static Search run(Searches searches, SearchQuery query) throws Exception {
        Search search = searches.start(ANNA, query);
        Wait.until("the search has ended", () -> search.state().isTerminal());
        return search;
    }

    private static void assertOffsets(Search search, LongStream offsets) {
        assertThat(search.progress().problems()).isEmpty();
        assertThat(search.messages()).extracting(message -> message.stored().offset()).isEqualTo(offsets.boxed().toList());
    }

    @Test
    void aPageIsCompleteOrSaysWhyNot(@TempDir Path dir) throws Exception {
        try (TieredFixture tiered = new TieredFixture(dir); Searches searches = new Searches(tiered.broker().broker().operations().records(),
                tiered.broker().broker().operations().topics(), new ContentReader(null), Thread::new)) {
            tiered.offload(tiered.create("history"), 23);
            tiered.failDownloads();
            Search newest = run(searches, query(Start.NEWEST, 2, Filter.NONE));
            assertOffsets(newest, LongStream.of(22, 21));
            Search failed = run(searches, query(Start.OLDEST, 2, Filter.NONE));
            assertThat(failed.state()).isEqualTo(Search.State.FAILED);
            assertThat(failed.progress().problems()).singleElement().asString().contains("remote storage");

            tiered.recover();
            assertOffsets(run(searches, newest.query().withPage(newest.older().orElseThrow())), LongStream.of(20, 19));
            assertOffsets(run(searches, query(Start.OLDEST, 50, Filter.NONE)), LongStream.range(0, 23));
            assertOffsets(run(searches, query(Start.NEWEST, 50, new Filter("", "", "", "\"id\":7,", ""))), LongStream.of(7));
        }
    }
}

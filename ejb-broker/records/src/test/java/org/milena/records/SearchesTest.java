package org.milena.records;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.milena.records.SearchTest.orders;
import static org.milena.records.SearchTest.query;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.milena.broker.api.operation.Caller;
import org.milena.records.SearchQuery.Start;
import org.milena.records.content.ContentReader;
import org.milena.records.filter.ExpressionException;
import org.milena.records.filter.Filter;
import org.milena.testing.Wait;

@Timeout(120)
class SearchesTest {

    private static final Filter MATCHES_NOTHING = new Filter("nowhere", "", "", "", "");

    private final MemoryTopic topic = orders(1, 10_000);
    private final AtomicLong nanos = new AtomicLong();
    /** Fair, so that a thread that starts its next search cannot take the permit of one that is already waiting. */
    private final Semaphore pagePermits = new Semaphore(0, true);
    private final AtomicInteger concurrent = new AtomicInteger();
    private final AtomicInteger maxConcurrent = new AtomicInteger();
    private final ConcurrentLinkedQueue<Thread> threads = new ConcurrentLinkedQueue<>();
    private final Searches searches = new Searches(topic, topic.topics(), new ContentReader(null), task -> {
        Thread thread = new Thread(task);
        threads.add(thread);
        return thread;
    }, busyNanos -> {
        maxConcurrent.accumulateAndGet(concurrent.incrementAndGet(), Math::max);
        pagePermits.acquire();
        concurrent.decrementAndGet();
    }, nanos::get);

    @AfterEach
    void close() throws InterruptedException {
        searches.close();
        for (Thread thread : threads) {
            thread.join(TimeUnit.SECONDS.toMillis(30)); // The thread has finished its tasks, but may not have terminated yet.
        }
        assertThat(threads).as("threads end with the application").noneMatch(Thread::isAlive);
    }

    @Test
    void twoSearchesRunAtATimeAndYieldToQueuedOnes() throws Exception {
        List<Search> all = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            all.add(start("kim", MATCHES_NOTHING));
        }
        Wait.until("two searches are running", () -> pagePermits.getQueueLength() == 2);
        assertThat(all.stream().map(Search::state))
                .containsExactly(Search.State.RUNNING, Search.State.RUNNING, Search.State.WAITING, Search.State.WAITING);
        assertThat(all.stream().map(searches::queuePosition)).containsExactly(0, 0, 1, 2);

        nanos.addAndGet(3_000_000_000L);
        pagePermits.release(2);
        Wait.until("the waiting searches have their turn",
                () -> all.get(2).state() == Search.State.RUNNING && all.get(3).state() == Search.State.RUNNING);
        assertThat(all.get(0).state()).isEqualTo(Search.State.WAITING);

        pagePermits.release(1000);
        Wait.until("all searches are done", () -> all.stream().allMatch(search -> search.state() == Search.State.DONE));
        assertThat(all).allSatisfy(search -> assertThat(search.progress().records()).isEqualTo(10_000));
        assertThat(maxConcurrent).hasValue(2);
    }

    @Test
    void aSearchIsVisibleOnlyToItsUserAndExpiresWhenIdle() throws Exception {
        pagePermits.release(1000);
        Search search = start("kim", Filter.NONE);
        Wait.until("the search is done", () -> search.state() == Search.State.DONE);

        assertThat(searches.find("kim", search.id())).containsSame(search);
        assertThat(searches.find("kim", query(Start.OLDEST, 50, Filter.NONE))).containsSame(search);
        assertThat(searches.find("lee", search.id())).isEmpty();
        assertThat(searches.find("lee", search.query())).isEmpty();

        nanos.addAndGet(9 * 60_000_000_000L);
        searches.removeExpired();
        assertThat(searches.find("kim", search.id())).isPresent();
        nanos.addAndGet(11 * 60_000_000_000L);
        searches.removeExpired();
        assertThat(searches.find("kim", search.id())).isEmpty();
    }

    @Test
    void searchesAreLimitedToFivePerUserAndTwentyInTotal() throws Exception {
        Search first = start("kim", MATCHES_NOTHING);
        for (int i = 0; i < 5; i++) {
            start("kim", MATCHES_NOTHING);
        }
        assertThat(first.state()).isEqualTo(Search.State.CANCELLED);
        assertThat(searches.find("kim", first.id())).isEmpty();
        for (int i = 5; i < Searches.MAX_UNFINISHED; i++) {
            start("user" + i, MATCHES_NOTHING);
        }
        assertThatThrownBy(() -> start("lee", MATCHES_NOTHING)).isInstanceOf(TooManySearchesException.class)
                .hasMessageStartingWith("20 searches are already running");
    }

    @Test
    void aRejectedSearchDoesNotRemoveTheOldestOne() throws Exception {
        Search ended = start("kim", MATCHES_NOTHING);
        ended.cancel();
        for (int i = 0; i < Searches.MAX_UNFINISHED; i++) {
            start(i < 4 ? "kim" : i < 9 ? "lee" : "user" + i, MATCHES_NOTHING);
        }
        assertThatThrownBy(() -> start("kim", MATCHES_NOTHING)).isInstanceOf(TooManySearchesException.class);
        assertThat(searches.find("kim", ended.id())).containsSame(ended);
        assertThat(start("lee", MATCHES_NOTHING).state()).as("replaces an unfinished search").matches(state -> !state.isTerminal());
    }

    @Test
    void anUnexpectedExceptionFailsTheSearchAndIsReported() throws Exception {
        topic.beforeRead = () -> {
            throw new IllegalStateException("broken");
        };
        Search search = start("kim", MATCHES_NOTHING);
        Wait.until("the search has failed", () -> search.state() == Search.State.FAILED);
        assertThat(search.progress().problems()).containsExactly("java.lang.IllegalStateException: broken");
    }

    private Search start(String user, Filter filter) throws ExpressionException {
        return searches.start(new Caller(user, Caller.Origin.CONSOLE, null), query(Start.OLDEST, 50, filter));
    }
}

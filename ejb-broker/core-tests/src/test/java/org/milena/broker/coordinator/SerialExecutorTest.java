package org.milena.broker.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.milena.broker.testing.ModelChecker;
import org.milena.testing.SecondTier;
import org.milena.testing.Seeds;

/** Which tasks the submitting thread runs itself, and which are left to the pool. */
class SerialExecutorTest {

    private final Queue<Runnable> pool = new ArrayDeque<>();
    private final SerialExecutor executor = new SerialExecutor(pool::add);
    private final List<String> ran = new ArrayList<>();

    private Runnable task(String name) {
        return () -> ran.add(name);
    }

    @Test
    void aDirectTaskAndItsFollowUpNeedNoOtherThread() {
        executor.executeDirectly(() -> {
            executor.executeDirectly(task("follow-up"));
            ran.add("first");
        });
        assertThat(ran).containsExactly("first", "follow-up");
        assertThat(pool).isEmpty();
    }

    @Test
    void aDirectTaskDoesNotOvertakeAQueuedOne() {
        executor.execute(task("queued"));
        executor.executeDirectly(task("direct"));
        assertThat(ran).isEmpty();
        pool.remove().run();
        assertThat(ran).containsExactly("queued", "direct");
    }

    @Test
    void anOrdinaryTaskIsLeftToThePoolWithAllThatFollowIt() {
        executor.executeDirectly(() -> {
            executor.execute(task("ordinary"));
            executor.executeDirectly(task("direct"));
        });
        assertThat(ran).isEmpty();
        pool.remove().run();
        assertThat(ran).containsExactly("ordinary", "direct");
    }

    @Test
    void theTaskOfAnotherThreadIsLeftToThePool() {
        executor.executeDirectly(() ->
                CompletableFuture.runAsync(() -> executor.executeDirectly(task("other")), work -> new Thread(work).start()).join());
        assertThat(ran).isEmpty();
        pool.remove().run();
        assertThat(ran).containsExactly("other");
    }

    @Test
    @SecondTier
    void concurrentTasksRunOnceAloneAndInOrder() throws Exception {
        ModelChecker.check(SerialExecutorScenario.class, Seeds.isLongRun() ? 5_000 : 200);
    }
}

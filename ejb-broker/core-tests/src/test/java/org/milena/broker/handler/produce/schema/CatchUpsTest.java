package org.milena.broker.handler.produce.schema;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.milena.broker.api.registry.SchemaValidator;

/** When the registry is read on behalf of produce requests. */
class CatchUpsTest {

    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private final AtomicLong now = new AtomicLong();
    private final CatchUps catchUps = new CatchUps(tasks::add, now::get);

    private record Registry(Runnable onCatchUp) implements SchemaValidator {
        @Override
        public boolean isRegistered(int id, String subject) {
            return false;
        }

        @Override
        public boolean exists(int id) {
            return false;
        }

        @Override
        public void catchUp() {
            onCatchUp.run();
        }

        @Override
        public Optional<String> payloadProblem(int id, ByteBuffer payload) {
            return Optional.empty();
        }
    }

    @Test
    void callersShareAReadOnlyUntilItBegins() {
        AtomicReference<CompletableFuture<Boolean>> late = new AtomicReference<>();
        Registry failing = new Registry(() -> {
            throw new IllegalStateException("no leader");
        });
        Registry registry = new Registry(() -> late.set(catchUps.request(failing)));
        CompletableFuture<Boolean> first = catchUps.request(registry);
        assertThat(catchUps.request(registry)).isSameAs(first);
        tasks.remove().run();
        assertThat(first).isCompletedWithValue(true);
        assertThat(late.get()).isNotDone();
        tasks.remove().run();
        assertThat(late.get()).isCompletedWithValue(false);
    }

    @Test
    void knownIdsCauseOneReadInFiveSeconds() {
        Registry registry = new Registry(() -> { });
        catchUps.refreshIfDue(registry);
        assertThat(tasks).isEmpty();
        now.addAndGet(TimeUnit.SECONDS.toNanos(6));
        catchUps.refreshIfDue(registry);
        tasks.remove().run();
        catchUps.refreshIfDue(registry);
        assertThat(tasks).isEmpty();
    }
}

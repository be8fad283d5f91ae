package org.milena.broker.ejb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The factory in front of one that passes its caller's context on, as those of the application servers do. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class FixedContextThreadFactoryTest {

    private final ThreadLocal<String> context = new InheritableThreadLocal<>();
    private final List<Thread> created = new CopyOnWriteArrayList<>();
    private volatile RuntimeException refusal;

    @Test
    void threadsDoNotGetTheCallersContext() {
        try (FixedContextThreadFactory factory = factory()) {
            assertThat(contextOfNewThread(this::managedThread)).isEqualTo("application");
            assertThat(contextOfNewThread(factory)).isEqualTo("broker");
        }
    }

    @Test
    void anInterruptedCallerGetsItsThreadAndStaysInterrupted() {
        try (FixedContextThreadFactory factory = factory()) {
            Thread.currentThread().interrupt();
            assertThat(contextOfNewThread(factory)).isEqualTo("broker");
            assertThat(Thread.interrupted()).isTrue();
        }
    }

    @Test
    void theRefusalOfAStoppingServerReachesTheCaller() {
        try (FixedContextThreadFactory factory = factory()) {
            refusal = new IllegalStateException("stopped");
            created.forEach(Thread::interrupt);
            assertThatThrownBy(() -> contextOfNewThread(factory)).isSameAs(refusal);
        }
    }

    @Test
    void aClosedFactoryHasNoThreadAndStillServesLateCallers() {
        FixedContextThreadFactory factory = factory();
        factory.close();
        assertThat(created).hasSize(1).noneMatch(Thread::isAlive);
        assertThat(contextOfNewThread(factory)).isEqualTo("application");
    }

    /** Constructs it as the broker, and continues as another application. */
    private FixedContextThreadFactory factory() {
        context.set("broker");
        FixedContextThreadFactory factory = new FixedContextThreadFactory(this::managedThread);
        context.set("application");
        return factory;
    }

    private Thread managedThread(Runnable task) {
        if (refusal != null) {
            throw refusal;
        }
        Thread thread = new Thread(task);
        created.add(thread);
        return thread;
    }

    private String contextOfNewThread(ThreadFactory factory) {
        return CompletableFuture.supplyAsync(context::get, task -> factory.newThread(task).start()).join();
    }
}

package org.milena.connect.runtime;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import org.milena.connect.isolation.PluginDirectory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Ends a worker's threads in bounded time. Kafka flushes and closes its clients without a timeout, because a standalone worker can be killed. */
final class WorkerThreads {
    private static final Logger LOG = LoggerFactory.getLogger(WorkerThreads.class);
    private static final Duration FORCED = Duration.ofSeconds(20);
    private static final long PAUSE_MS = 50;
    private static final long CHECK_EVERY_PAUSES = 20;
    /**
     * Connect's threads that may wait for a broker. No others are interrupted: a thread of the broker may have inherited a context class loader from
     * one of them, and the readers of the internal topics would spin.
     */
    private static final Pattern CONNECT = Pattern.compile("(SupervisedHerder|StartAndStopExecutor|ForwardRequestExecutor|SourceTaskOffsetCommitter"
        + "|task-thread|connector-thread)-.*|milena-connect-sweep", Pattern.DOTALL);

    private WorkerThreads() {
    }

    /**
     * Runs {@code orderly} and waits for the worker's threads. After {@code grace}, or once waiting is {@code hopeless}, it runs {@code abort} and
     * interrupts them until they end: each interrupt ends one wait, and makes a closing producer drop its unsent records, whose offsets are not
     * committed. An interrupt can also cut a cleanup short, so {@code sweep} then repeats those of the worker.
     */
    static void stop(PluginDirectory plugins, Duration grace, BooleanSupplier hopeless, Runnable orderly, Runnable abort, Runnable sweep) {
        Thread stopper = start("milena-connect-stop", orderly, plugins);
        if (!await(stopper, plugins, grace, hopeless, false)) {
            LOG.warn("The Connect worker cannot stop in an orderly way and is interrupted. Connectors resume from their committed offsets.");
            RunningWorker.quietly("admin client", abort);
            boolean ended = await(stopper, plugins, FORCED, () -> false, true);
            if (!await(start("milena-connect-sweep", sweep, plugins), plugins, ended ? FORCED : Duration.ofSeconds(1), () -> false, true)) {
                LOG.warn("The Connect threads {} do not end. They keep their plugins in memory until the server restarts.",
                    running(plugins).stream().map(Thread::getName).toList());
            }
        }
        RunningWorker.quietly("admin client", abort);
    }

    private static Thread start(String name, Runnable work, PluginDirectory plugins) {
        Thread thread = new Thread(work, name);
        thread.setDaemon(true);
        thread.setContextClassLoader(plugins.plugins().delegatingLoader());
        thread.start();
        return thread;
    }

    private static boolean await(Thread stopper, PluginDirectory plugins, Duration limit, BooleanSupplier hopeless, boolean interrupt) {
        long pauses = 0;
        long deadline = System.nanoTime() + limit.toNanos();
        for (List<Thread> threads = running(plugins); stopper.isAlive() || !threads.isEmpty(); threads = running(plugins)) {
            if (System.nanoTime() - deadline > 0 || ++pauses % CHECK_EVERY_PAUSES == 0 && hopeless.getAsBoolean()) {
                return false;
            }
            if (interrupt) {
                threads.stream().filter(thread -> !isStoppingAReader(thread)).forEach(Thread::interrupt);
            }
            try {
                Thread.sleep(PAUSE_MS);
            } catch (InterruptedException e) {
                LOG.debug("Interrupted while the worker is stopping already", e);
            }
        }
        return true;
    }

    /** That wait is short, and an interrupt would leave the reader's clients open. */
    private static boolean isStoppingAReader(Thread thread) {
        StackTraceElement[] stack = thread.getStackTrace();
        for (int i = 1; i < stack.length; i++) {
            if (stack[i - 1].getMethodName().equals("join") && stack[i].getClassName().endsWith(".KafkaBasedLog")) {
                return true;
            }
        }
        return false;
    }

    private static List<Thread> running(PluginDirectory plugins) {
        ThreadGroup root = Thread.currentThread().getThreadGroup();
        while (root.getParent() != null) {
            root = root.getParent();
        }
        Thread[] all = new Thread[root.activeCount() * 2 + 16];
        return Arrays.stream(all, 0, root.enumerate(all))
            .filter(thread -> plugins.owns(thread.getContextClassLoader()) && CONNECT.matcher(thread.getName()).matches()).toList();
    }
}

package org.milena.connect.runtime;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import org.milena.connect.isolation.PluginDirectory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Ends a worker's threads in bounded time. Kafka flushes and closes its clients without a timeout, because a standalone worker can be killed. */
final class WorkerThreads {
    private static final Logger LOG = LoggerFactory.getLogger(WorkerThreads.class);
    private static final Duration FORCED = Duration.ofSeconds(20);
    private static final long PAUSE_MS = 50;
    /** Connect's own threads. No others are interrupted: a thread of the broker may have inherited a context class loader from one of them. */
    private static final Pattern CONNECT = Pattern.compile("(SupervisedHerder|StartAndStopExecutor|ForwardRequestExecutor|SourceTaskOffsetCommitter"
        + "|task-thread|connector-thread|KafkaBasedLog Work Thread |status-store-retry)-.*", Pattern.DOTALL);

    private WorkerThreads() {
    }

    /**
     * Runs {@code orderly} and waits for the worker's threads. After {@code grace} it runs {@code abort}, and interrupts them until they end:
     * each interrupt ends one wait, and makes a producer that is closing drop its unsent records. Their offsets are not committed.
     */
    static void stop(PluginDirectory plugins, Duration grace, Runnable orderly, Runnable abort) {
        Thread stopper = new Thread(orderly, "milena-connect-stop");
        stopper.setDaemon(true);
        stopper.start();
        if (!await(stopper, plugins, grace, false)) {
            LOG.warn("The Connect worker did not stop within {} s and is interrupted. Connectors resume from their committed offsets.",
                grace.toSeconds());
            RunningWorker.quietly("admin client", abort);
            if (!await(stopper, plugins, FORCED, true)) {
                LOG.warn("The Connect threads {} do not end. They keep their plugins in memory until the server restarts.",
                    running(plugins).stream().map(Thread::getName).toList());
            }
        }
        RunningWorker.quietly("admin client", abort);
    }

    private static boolean await(Thread stopper, PluginDirectory plugins, Duration limit, boolean interrupt) {
        long deadline = System.nanoTime() + limit.toNanos();
        for (List<Thread> threads = running(plugins); stopper.isAlive() || !threads.isEmpty(); threads = running(plugins)) {
            if (System.nanoTime() - deadline > 0) {
                return false;
            }
            if (interrupt) {
                threads.forEach(Thread::interrupt);
            }
            try {
                Thread.sleep(PAUSE_MS);
            } catch (InterruptedException e) {
                LOG.debug("Interrupted while the worker is stopping already", e);
            }
        }
        return true;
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

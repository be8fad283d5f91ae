package org.milena.web.deadletters;

import jakarta.annotation.PreDestroy;
import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedThreadFactory;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.LinkedHashMap;
import java.util.Map;
import org.milena.web.page.InputException;
import org.milena.web.page.Texts;

/**
 * Starts the console's {@link LetterJob}s, and keeps the latest one of each dead-letter topic. Each runs on its own thread, so it continues after
 * the user has left the page. Running jobs are stopped with the application. Thread-safe.
 */
@ApplicationScoped
public class LetterJobs {

    private static final int MAX_RETAINED = 100;
    private static final long STOP_TIMEOUT_MS = 10_000;

    @Resource
    private ManagedThreadFactory threads;

    private final Map<String, LetterJob> latestByTopic = new LinkedHashMap<>();

    /** @throws InputException if a job of the topic is running on this server, because the page shows one */
    synchronized void start(String topic, LetterJob job) {
        LetterJob previous = latestByTopic.get(topic);
        if (previous != null && isRunning(previous)) {
            throw new InputException(Texts.of("Letters", "job.busy", topic));
        }
        threads.newThread(job).start();
        latestByTopic.remove(topic); // moves the topic to the end of the map, so that the oldest jobs are evicted first
        latestByTopic.put(topic, job);
        latestByTopic.values().removeIf(each -> latestByTopic.size() > MAX_RETAINED && !isRunning(each));
    }

    private static boolean isRunning(LetterJob job) {
        return job.report().state() == LetterJob.State.RUNNING;
    }

    /** Returns the latest job of a topic, or null if there has been none since the application started or it is no longer retained. */
    synchronized LetterJob latest(String topic) {
        return latestByTopic.get(topic);
    }

    @PreDestroy
    synchronized void stop() {
        latestByTopic.values().forEach(LetterJob::stop);
        latestByTopic.values().forEach(job -> job.await(STOP_TIMEOUT_MS));
    }
}

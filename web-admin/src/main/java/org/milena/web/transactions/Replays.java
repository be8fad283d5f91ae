package org.milena.web.transactions;

import jakarta.annotation.PreDestroy;
import jakarta.annotation.Resource;
import jakarta.ejb.EJB;
import jakarta.enterprise.concurrent.ManagedThreadFactory;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.operation.GroupOperations;
import org.milena.broker.api.operation.RecordOperations;
import org.milena.broker.api.operation.TopicOperations;
import org.milena.web.page.InputException;
import org.milena.web.page.Texts;

/**
 * Starts {@link Replay}s, which produce dead letters to their original topics again, and keeps the latest replay of each dead-letter topic. Each
 * replay runs on its own thread, so it continues after the user has left the page. Running replays are stopped with the application. Thread-safe.
 */
@ApplicationScoped
public class Replays {

    private static final int MAX_RETAINED = 100;
    private static final long STOP_TIMEOUT_MS = 10_000;

    @EJB
    private TopicOperations topics;

    @EJB
    private RecordOperations records;

    @EJB
    private GroupOperations groups;

    @Resource
    private ManagedThreadFactory threads;

    private final Map<String, Replay> latestByTopic = new LinkedHashMap<>();

    /**
     * Starts a replay.
     *
     * @param selected the dead letters to replay, or null for all pending ones
     * @throws InputException if a replay of the topic is already running, because both would send the same records
     */
    synchronized Replay start(Caller caller, String topic, List<Replay.Location> selected) {
        Replay previous = latestByTopic.get(topic);
        if (previous != null && previous.getState() == Replay.State.RUNNING) {
            throw new InputException(Texts.of("Transactions", "replay.busy", topic));
        }
        Replay replay = new Replay(topics, records, groups, caller, topic, selected);
        threads.newThread(replay).start();
        latestByTopic.remove(topic); // moves the topic to the end of the map, so that the oldest replays are evicted first
        latestByTopic.put(topic, replay);
        latestByTopic.entrySet().removeIf(entry -> latestByTopic.size() > MAX_RETAINED && entry.getValue().getState() != Replay.State.RUNNING);
        return replay;
    }

    /** Returns the latest replay of a topic, or null if there has been none since the application started or it is no longer retained. */
    synchronized Replay latest(String topic) {
        return latestByTopic.get(topic);
    }

    @PreDestroy
    synchronized void stop() {
        latestByTopic.values().forEach(Replay::stop);
        latestByTopic.values().forEach(replay -> replay.await(STOP_TIMEOUT_MS));
    }
}

package org.milena.persistence;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;

/** An entry of the metadata change log, which lists what a recent change affected. Other brokers use it to read only the changed metadata. */
@Entity
@Table(name = "milena_change")
public class Change {

    /** The maximum number of topic ids in an entry. For a larger change, the entry records only that any topic may have changed. */
    public static final int MAX_TOPICS = 100;

    /** The change number: the count of all changes up to and including this one. */
    @Id
    private long id;

    /** Comma-separated topic ids, or null if there are more than {@link #MAX_TOPICS}. */
    @Column(length = 4000)
    private String topics;

    /** Whether configs of resources other than topics have changed. */
    @Column(nullable = false)
    private boolean settings;

    protected Change() {
    }

    Change(long id, Collection<UUID> topics, boolean settings) {
        this.id = id;
        this.topics = topics.size() > MAX_TOPICS ? null : topics.stream().map(UUID::toString).collect(Collectors.joining(","));
        this.settings = settings;
    }

    /** Returns the ids of the changed topics, including deleted ones; null if any topic may have changed. */
    public List<UUID> getTopics() {
        return topics == null ? null : topics.isEmpty() ? List.of() : Arrays.stream(topics.split(",")).map(UUID::fromString).toList();
    }

    /** Whether configs of resources other than topics have changed. */
    public boolean isSettings() {
        return settings;
    }
}

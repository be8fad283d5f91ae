package org.milena.sql.store;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.milena.sql.message.Correction;
import org.milena.sql.message.Warning;
import org.milena.sql.message.rest.StateTtl;
import org.milena.sql.protocol.Json;
import org.milena.sql.store.StoredQuery.Target;

/**
 * The content of the store's topic. Only replaying a record changes it, and the result is the same after compaction. Thread-safe.
 *
 * <p>A key is a type, a slash and an id. Each type has its own key, so that concurrent requests on different servers never overwrite each other: a
 * late resume cannot bring a dropped query back. Of two queries with one name, the one with the lower offset counts.
 */
public final class StoreState {

    static final String DEFINITION = "query/";
    static final String TARGET = "target/";
    static final String STATE_TTL = "state-ttl/";
    static final String DROP = "drop/";
    static final String STATUS = "status/";
    static final String CORRECTION = "table/";
    static final String HEARTBEAT = "active/";

    private final Map<String, QueryDefinition> definitions = new LinkedHashMap<>();
    private final Map<String, List<Warning>> planFaults = new HashMap<>();
    private final Map<String, Target> targets = new HashMap<>();
    private final Map<String, Long> generations = new HashMap<>();
    private final Map<String, StateTtl> ttls = new HashMap<>();
    private final Set<String> drops = new HashSet<>();
    private final Map<String, QueryStatus> statuses = new HashMap<>();
    private final Map<String, Correction> corrections = new HashMap<>();
    private final String restoredPoint;
    private Heartbeat heartbeat;
    private long heartbeatNanos;

    public StoreState() {
        this(null);
    }

    /** @param restoredPoint the recovery point from which the cluster was last restored, or null */
    StoreState(String restoredPoint) {
        this.restoredPoint = restoredPoint;
    }

    /** Ignores keys of unknown types, which a later version may write. */
    synchronized void replay(String key, byte[] value, long offset) throws IOException {
        String type = key.substring(0, key.indexOf('/') + 1);
        String id = key.substring(type.length());
        switch (type) {
            case DEFINITION -> {
                replay(definitions, id, value, QueryDefinition.class);
                planFaults.compute(id, (ignored, old) -> value == null ? null : definitions.get(id).auditPlan());
            }
            case STATUS -> {
                replay(statuses, id, value, QueryStatus.class);
                boolean hadNoPlan = value != null && definitions.containsKey(id) && definitions.get(id).exactPlan() != null
                        && !Json.MAPPER.readTree(value).has(QueryStatus.READS_EXACT_PLANS);
                statuses.computeIfPresent(id, (ignored, status) -> status.withoutFailureOfOlderServer(hadNoPlan));
            }
            case STATE_TTL -> replay(ttls, id, value, StateTtl.class);
            case CORRECTION -> replay(corrections, id, value, Correction.class);
            case TARGET -> {
                replay(targets, id, value, Target.class);
                generations.compute(id, (ignored, old) -> value == null ? null : offset);
            }
            case DROP -> {
                drops.remove(id);
                if (value != null) {
                    drops.add(id);
                }
            }
            case HEARTBEAT -> {
                heartbeat = value == null ? null : Json.MAPPER.readValue(value, Heartbeat.class);
                heartbeatNanos = System.nanoTime();
            }
            default -> {
            }
        }
    }

    private static <T> void replay(Map<String, T> map, String id, byte[] value, Class<T> type) throws IOException {
        if (value == null) {
            map.remove(id);
        } else {
            map.put(id, Json.MAPPER.readValue(value, type));
        }
    }

    /** All queries in the order of their creation, the dropped ones too. */
    public synchronized List<StoredQuery> all() {
        List<StoredQuery> queries = new ArrayList<>();
        Set<String> names = new HashSet<>();
        definitions.forEach((id, definition) -> queries.add(new StoredQuery(definition, targets.getOrDefault(id, Target.INITIAL),
                generations.getOrDefault(id, -1L), drops.contains(id) || !names.add(definition.name()), statuses.get(id),
                ttls.containsKey(id) ? ttls.get(id).stateTtlMs() : null, planFaults.get(id))));
        return queries;
    }

    /** The queries that users see. */
    public List<StoredQuery> queries() {
        return all().stream().filter(query -> !query.dropped()).toList();
    }

    public Optional<StoredQuery> query(String name) {
        return queries().stream().filter(query -> query.name().equals(name)).findFirst();
    }

    /** Whether the checkpoints of all queries are in the directory with this id. A query that predates a restore needs none. */
    public boolean isStoredIn(String storage) {
        return queries().stream().filter(query -> !query.definition().predatesRestore(restoredPoint))
                .allMatch(query -> query.status() == null || storage.equals(query.status().storage()));
    }

    /** The users' corrections of inferred columns, by topic. */
    public synchronized Map<String, Correction> tableCorrections() {
        return Map.copyOf(corrections);
    }

    public synchronized Optional<Heartbeat> heartbeat() {
        return Optional.ofNullable(heartbeat);
    }

    /** The time since this server read the last heartbeat. The heartbeat is at least so old, whatever the servers' clocks show. */
    public synchronized Duration heartbeatAge() {
        return Duration.ofNanos(System.nanoTime() - heartbeatNanos);
    }
}

package org.milena.broker.ejb;

import static org.milena.broker.ejb.MetadataRows.TOPIC;
import static org.milena.broker.ejb.MetadataRows.toJavaUuid;

import jakarta.persistence.EntityManager;
import jakarta.persistence.OptimisticLockException;
import jakarta.persistence.PersistenceException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.NotControllerException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicIdException;
import org.milena.broker.metadata.AclMetadata;
import org.milena.broker.metadata.MetadataStore;
import org.milena.broker.metadata.OutcomeUnknownException;
import org.milena.persistence.ClusterRepository;
import org.milena.persistence.ConfigRepository;
import org.milena.persistence.Database;
import org.milena.persistence.Partition;
import org.milena.persistence.PartitionTable;
import org.milena.persistence.PartitionTable.State;
import org.milena.persistence.Topic;
import org.milena.persistence.TopicRepository;

/** The metadata store over the relational database. Epochs, incarnations and producer ids are synced to disk before they are used. */
public final class DatabaseMetadataStore implements MetadataStore {

    /** How often a counter is tried again when another broker was faster, and the database asked, once a second, after its answer was lost. */
    private static final int ATTEMPTS = 20;
    /** More are not named in a query. */
    private static final int FEW_TOPICS = 100;

    private final Database database;
    private volatile long controllerEpoch;
    private volatile long lastChange;

    /** @param database may be shared with other brokers; each has a store of its own */
    public DatabaseMetadataStore(Database database) {
        this.database = database;
    }

    @Override
    public Snapshot load() {
        return database.read(entities -> new MetadataRows(entities).readSnapshot());
    }

    @Override
    public Map<String, Map<String, String>> loadConfigs(String type) {
        return database.read(entities -> new MetadataRows(entities).readConfigs(type));
    }

    @Override
    public void decideAs(long controllerEpoch) {
        this.controllerEpoch = controllerEpoch;
        this.lastChange = 0;
    }

    @Override
    public long lastChange() {
        return lastChange;
    }

    @Override
    public void countAbove(long changes, long epoch) {
        refuseUnlessDeciding();
        database.callDurably(entities -> {
            MetadataTransaction.begin(entities, controllerEpoch, lastChange).raiseCountersAbove(changes, epoch);
            return null;
        });
    }

    @Override
    public Changes changesSince(long changes) {
        return database.read(entities -> {
            if (!database.isShared()) {
                new ClusterRepository(entities).takeTurn(true); // else half of a change could be seen
            }
            return new MetadataRows(entities).changesSince(changes);
        });
    }

    @Override
    public String clusterId(String preferred) {
        return retrying(entities -> new ClusterRepository(entities).clusterId(
            () -> Objects.requireNonNullElseGet(preferred, () -> Uuid.randomUuid().toString())));
    }

    @Override
    public long lastIncarnation() {
        return retrying(entities -> new ClusterRepository(entities).lastIncarnation());
    }

    @Override
    public long newIncarnation(int brokerId, long above) {
        return retrying(entities -> new ClusterRepository(entities).newIncarnation(brokerId, above));
    }

    @Override
    public void createTopic(TopicRow topic) {
        TopicExistsException exists = new TopicExistsException("Topic '" + topic.name() + "' already exists.");
        try {
            change(turn -> {
                TopicRepository repository = new TopicRepository(turn.entities());
                if (repository.named(topic.name()).isPresent()) {
                    throw exists;
                }
                Topic stored = new Topic(toJavaUuid(topic.id()), topic.name(), topic.internal(), topic.configsHeld());
                repository.add(stored);
                turn.entities().flush();
                topic.partitions().forEach(p -> repository.add(partition(stored.getId(), p)));
                ConfigRepository configs = new ConfigRepository(turn.entities());
                configs.deleteAll(TOPIC, topic.name());
                configs.alter(TOPIC, topic.name(), topic.configs());
                turn.markTopicChanged(stored.getId());
            }, entities -> new TopicRepository(entities).topic(toJavaUuid(topic.id())).isPresent());
        } catch (PersistenceException e) {
            if (database.<Boolean>call(entities -> new TopicRepository(entities).named(topic.name()).isPresent())) {
                throw exists;
            }
            throw e;
        }
    }

    @Override
    public void deleteTopic(Uuid id) {
        change(turn -> {
            TopicRepository repository = new TopicRepository(turn.entities());
            repository.topic(toJavaUuid(id)).ifPresent(topic -> {
                repository.delete(topic);
                new ConfigRepository(turn.entities()).deleteAll(TOPIC, topic.getName());
                turn.markTopicChanged(topic.getId());
            });
        }, entities -> new TopicRepository(entities).topic(toJavaUuid(id)).isEmpty());
    }

    /** Whatever a power cut brings back is forgotten again: on H2 this is not worth a sync. */
    @Override
    public void forgetDeleted(Collection<Uuid> ids) {
        Function<EntityManager, Long> work = entities -> {
            MetadataTransaction turn = MetadataTransaction.begin(entities, controllerEpoch, lastChange);
            if (new TopicRepository(entities).forgetDeleted(ids.stream().map(MetadataRows::toJavaUuid).toList())) {
                turn.markDeletedTopicsChanged();
            }
            return turn.end();
        };
        refuseUnlessDeciding();
        lastChange = database.isShared() ? database.callDurably(work) : database.call(work);
    }

    @Override
    public void addPartitions(Uuid topicId, List<PartitionRow> added) {
        change(turn -> {
            TopicRepository repository = new TopicRepository(turn.entities());
            known(repository, topicId);
            int next = repository.partitionCount(toJavaUuid(topicId));
            for (PartitionRow row : added) {
                if (row.index() > next) {
                    throw new IllegalArgumentException("Partition " + row.index() + " cannot be added, because the topic's next partition is "
                            + next);
                }
                if (row.index() == next) { // else it is there since an attempt whose outcome was not known
                    repository.add(partition(toJavaUuid(topicId), row));
                    next++;
                }
            }
            turn.markTopicChanged(toJavaUuid(topicId));
        }, entities -> added.stream().allMatch(row -> new TopicRepository(entities).partition(toJavaUuid(topicId), row.index()).isPresent()));
    }

    @Override
    public void removePartitions(Uuid topicId, int from) {
        change(turn -> {
            new TopicRepository(turn.entities()).removeUnled(toJavaUuid(topicId), from);
            turn.markTopicChanged(toJavaUuid(topicId));
        }, entities -> new PartitionTable(entities).ofTopics(List.of(toJavaUuid(topicId))).stream()
            .noneMatch(p -> p.index() >= from && p.leaderEpoch() < 0));
    }

    @Override
    public boolean updatePartition(Uuid topicId, PartitionRow next, long expectedVersion) {
        return updatePartitions(List.of(new PartitionUpdate(topicId, next, expectedVersion)));
    }

    /** One transaction and one statement: a start or a failover changes every partition of a broker. */
    @Override
    public boolean updatePartitions(List<PartitionUpdate> updates) {
        List<State> states = updates.stream().map(DatabaseMetadataStore::state).toList();
        Set<UUID> topics = states.stream().map(State::topicId).collect(Collectors.toSet());
        try {
            change(turn -> {
                if (!new PartitionTable(turn.entities()).compareAndSet(states)) {
                    throw new VersionMismatchException();
                }
                topics.forEach(turn::markTopicChanged);
            }, entities -> {
                PartitionTable table = new PartitionTable(entities);
                Map<Partition.Key, Long> stored = (topics.size() > FEW_TOPICS ? table.all() : table.ofTopics(topics)).stream()
                    .collect(Collectors.toMap(DatabaseMetadataStore::key, State::version));
                return states.stream().allMatch(state -> stored.getOrDefault(key(state), -1L) > state.version());
            });
            return true;
        } catch (VersionMismatchException e) {
            return false;
        }
    }

    /** Rolls back the transaction of a compare-and-set that has failed for some of its partitions. */
    private static final class VersionMismatchException extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    private static State state(PartitionUpdate update) {
        PartitionRow next = update.next();
        return new State(toJavaUuid(update.topicId()), next.index(), next.leader(), next.leaderEpoch(),
            new Partition.Replicas(next.replicas(), next.reassignment().adding(), next.reassignment().removing()),
            new Partition.Isr(next.isr(), next.eligible(), next.reconciliation().isDue(), next.reconciliation().unconfirmedEpoch()),
            update.expectedVersion());
    }

    private static Partition.Key key(State state) {
        return new Partition.Key(state.topicId(), state.index());
    }

    @Override
    public void alterConfigs(String type, String name, Map<String, String> changes) {
        change(turn -> {
            new ConfigRepository(turn.entities()).alter(type, name, changes);
            if (type.equals(TOPIC)) {
                new TopicRepository(turn.entities()).named(name).ifPresent(topic -> turn.markTopicChanged(topic.getId()));
            } else if (type.equals(AclMetadata.TYPE)) { // logged by id like topics, so that followers read only these rows
                changes.keySet().forEach(key -> turn.markTopicChanged(UUID.fromString(key)));
            } else {
                turn.markConfigsChanged();
            }
        }, entities -> changes.entrySet().stream()
            .allMatch(change -> Objects.equals(new ConfigRepository(entities).value(type, name, change.getKey()), change.getValue())));
    }

    @Override
    public void releaseConfigs(Uuid topicId) {
        change(turn -> {
            known(new TopicRepository(turn.entities()), topicId).setConfigsHeld(false);
            turn.markTopicChanged(toJavaUuid(topicId));
        }, entities -> !known(new TopicRepository(entities), topicId).isConfigsHeld());
    }

    @Override
    public long allocateProducerIds(long above, int size) {
        return retrying(entities -> new ClusterRepository(entities).takeProducerIds(above, size));
    }

    /**
     * An error may come in place of the commit's answer: then the database is asked, for some time, whether the change is {@code made}.
     *
     * @throws OutcomeUnknownException it does not answer
     */
    private void change(Consumer<MetadataTransaction> change, Predicate<EntityManager> made) {
        refuseUnlessDeciding();
        long[] written = new long[] {-1};
        try {
            database.callDurably(entities -> {
                MetadataTransaction turn = MetadataTransaction.begin(entities, controllerEpoch, lastChange);
                change.accept(turn);
                written[0] = turn.end();
                return null;
            });
        } catch (RuntimeException e) {
            if (written[0] < 0 || !isMade(made, e)) {
                throw e;
            }
        }
        lastChange = written[0];
    }

    private void refuseUnlessDeciding() {
        if (controllerEpoch < 0) {
            throw new NotControllerException("This broker is not the controller");
        }
    }

    private boolean isMade(Predicate<EntityManager> made, RuntimeException lost) {
        for (int attempt = 1;; attempt++) {
            try {
                return database.callDurably(entities -> {
                    new ClusterRepository(entities).takeTurn(false); // the commit may be under way still: a standby's answer, say, is awaited
                    return made.test(entities);
                });
            } catch (RuntimeException e) {
                if (attempt == ATTEMPTS || !pause()) {
                    throw new OutcomeUnknownException("The metadata database failed during a commit and has not responded since, "
                            + "so the outcome is unknown: " + e.getMessage(), lost);
                }
            }
        }
    }

    /** @return false if the broker stops */
    private static boolean pause() {
        try {
            Thread.sleep(1000);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private <T> T retrying(Function<EntityManager, T> work) {
        for (int attempt = 1;; attempt++) {
            try {
                return database.callDurably(work);
            } catch (PersistenceException e) {
                // Two brokers that insert the first row meet as a violated key, and only once; two that update it as a lost race.
                if (attempt == ATTEMPTS || !(isLostRace(e) || isDuplicate(e))) {
                    throw e;
                }
            }
        }
    }

    private static boolean isLostRace(Throwable error) {
        return error instanceof OptimisticLockException || error.getCause() != null && isLostRace(error.getCause());
    }

    private static boolean isDuplicate(Throwable error) {
        return error instanceof java.sql.SQLIntegrityConstraintViolationException
            || error instanceof java.sql.SQLException sql && "23505".equals(sql.getSQLState())
            || error.getCause() != null && isDuplicate(error.getCause());
    }

    private static Topic known(TopicRepository repository, Uuid topicId) {
        return repository.topic(toJavaUuid(topicId)).orElseThrow(() -> new UnknownTopicIdException("No topic has the id " + topicId));
    }

    private static Partition partition(UUID topicId, PartitionRow row) {
        return new Partition(topicId, row.index(), row.leader(), row.leaderEpoch(), row.replicas(), row.isr());
    }
}

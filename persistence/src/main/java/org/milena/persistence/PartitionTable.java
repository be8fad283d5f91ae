package org.milena.persistence;

import jakarta.persistence.EntityManager;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hibernate.Session;
import org.milena.persistence.Partition.Isr;
import org.milena.persistence.Partition.Replicas;

/**
 * Reads and updates partition states with JDBC, within the transaction of the entity manager. A failover changes every partition of a broker, and
 * clients wait until the controller has written those rows and the other brokers have read them. Entities would make that several times slower.
 *
 * <p>It does not see entities that have not been flushed. Rows with equal replicas or an equal ISR share one immutable value.
 */
public record PartitionTable(EntityManager entities) {

    private static final String SELECT = "select topic_id, partition_index, leader, leader_epoch, replicas, isr, version from milena_partition";

    private static final String ORDER = " order by topic_id, partition_index";

    private static final String UPDATE_ONE = "update milena_partition set leader = ?, leader_epoch = ?, replicas = ?, isr = ?, version = version + 1 "
        + "where topic_id = ? and partition_index = ? and version = ?";

    /** For PostgreSQL. It takes one array for each parameter of {@link #UPDATE_ONE}. */
    private static final String UPDATE_ALL = "update milena_partition p set leader = n.leader, leader_epoch = n.leader_epoch, replicas = n.replicas, "
        + "isr = n.isr, version = p.version + 1 "
        + "from unnest(?, ?, ?, ?, ?, ?, ?) as n (leader, leader_epoch, replicas, isr, topic_id, partition_index, version) "
        + "where p.topic_id = n.topic_id and p.partition_index = n.partition_index and p.version = n.version";

    private static final List<String> ARRAY_TYPES = List.of("int4", "int4", "varchar", "varchar", "uuid", "int4", "int8");

    /**
     * One row.
     *
     * @param leader -1 for none
     */
    public record State(UUID topicId, int index, int leader, int leaderEpoch, Replicas replicas, Isr isr, long version) {
    }

    /** The partitions of all topics; those of one topic are ordered by index. */
    public List<State> all() {
        return select(SELECT + ORDER, List.of());
    }

    /** The partitions of these topics; those of one topic are ordered by index. */
    public List<State> ofTopics(Collection<UUID> topicIds) {
        String placeholders = String.join(", ", Collections.nCopies(topicIds.size(), "?"));
        return topicIds.isEmpty() ? List.of() : select(SELECT + " where topic_id in (" + placeholders + ")" + ORDER, topicIds);
    }

    private List<State> select(String sql, Collection<UUID> parameters) {
        return entities.unwrap(Session.class).doReturningWork(connection -> {
            try (PreparedStatement statement = connection.prepareStatement(sql)) {
                bind(statement, parameters.toArray());
                try (ResultSet rows = statement.executeQuery()) {
                    return states(rows);
                }
            }
        });
    }

    private static List<State> states(ResultSet rows) throws SQLException {
        Map<String, Replicas> replicas = new HashMap<>();
        Map<String, Isr> isrs = new HashMap<>();
        List<State> states = new ArrayList<>();
        while (rows.next()) {
            states.add(new State((UUID) rows.getObject(1), rows.getInt(2), rows.getInt(3), rows.getInt(4),
                replicas.computeIfAbsent(rows.getString(5), Replicas::parse), isrs.computeIfAbsent(rows.getString(6), Isr::parse), rows.getLong(7)));
        }
        return states;
    }

    /**
     * Stores each state whose version is the stored one, and increments that version.
     *
     * @param states at most one for a partition
     * @return false if a partition is missing or has another version. The others have been updated, so the caller must roll back
     */
    public boolean compareAndSet(List<State> states) {
        List<Object[]> rows = new ArrayList<>(states.size());
        for (State state : states) {
            rows.add(new Object[] {state.leader, state.leaderEpoch, state.replicas.text(), state.isr.text(), state.topicId, state.index,
                state.version});
        }
        int updated = entities.unwrap(Session.class).doReturningWork(connection ->
            connection.getMetaData().getDatabaseProductName().equals("PostgreSQL") ? updateAll(connection, rows) : updateEach(connection, rows));
        return updated == states.size();
    }

    private static int updateAll(Connection connection, List<Object[]> rows) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(UPDATE_ALL)) {
            for (int column = 0; column < ARRAY_TYPES.size(); column++) {
                Object[] values = new Object[rows.size()];
                for (int row = 0; row < values.length; row++) {
                    values[row] = rows.get(row)[column];
                }
                statement.setArray(column + 1, connection.createArrayOf(ARRAY_TYPES.get(column), values));
            }
            return statement.executeUpdate();
        }
    }

    private static int updateEach(Connection connection, List<Object[]> rows) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(UPDATE_ONE)) {
            for (Object[] row : rows) {
                bind(statement, row);
                statement.addBatch();
            }
            return Arrays.stream(statement.executeBatch()).sum();
        }
    }

    private static void bind(PreparedStatement statement, Object[] parameters) throws SQLException {
        for (int i = 0; i < parameters.length; i++) {
            statement.setObject(i + 1, parameters[i]);
        }
    }
}

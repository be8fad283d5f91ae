package org.milena.persistence;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import javax.sql.DataSource;

/**
 * Writes a broker's heartbeat to PostgreSQL and reads the state of the cluster. Both happen in one statement, because every broker does this
 * continuously. The commit is asynchronous: it does not wait for the disk.
 *
 * <p>Thread-safe.
 */
final class Heartbeat {

    private static final String HEARTBEAT_SQL = """
        with beaten as (update milena_member set beats = beats + 1 where id = ? and incarnation = ? returning id)
        select c.broker, c.epoch, c.changes, m.id, m.incarnation, m.beats, m.member_state, m.addresses, m.rack, m.member_level,
            coalesce((select next_value - 1 from milena_counter where name = 'level'), 1) as cluster_level,
            (extract(epoch from clock_timestamp()) * 1000)::bigint as time_ms, set_config('synchronous_commit', 'off', true)
        from milena_controller c cross join milena_member m where exists (select 1 from beaten) order by m.id""";

    private final DataSource source;

    Heartbeat(DataSource source) {
        this.source = source;
    }

    /**
     * Increments the broker's heartbeat counter and returns the state of the cluster.
     *
     * @param incarnation the number of this start of the broker, comparable to Kafka's broker epoch
     * @return empty if the broker is no longer registered with this incarnation
     */
    synchronized Optional<ClusterState> send(int broker, long incarnation) throws SQLException {
        try (Connection connection = source.getConnection()) {
            return send(connection, broker, incarnation);
        }
    }

    private static Optional<ClusterState> send(Connection connection, int broker, long incarnation) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(HEARTBEAT_SQL)) {
            statement.setInt(1, broker);
            statement.setLong(2, incarnation);
            try (ResultSet rows = statement.executeQuery()) {
                ClusterState state = null;
                List<RegisteredMember> members = new ArrayList<>();
                while (rows.next()) {
                    members.add(new RegisteredMember(rows.getInt("id"), rows.getLong("incarnation"), rows.getLong("beats"),
                        rows.getString("member_state"), rows.getString("addresses"), rows.getString("rack"), rows.getInt("member_level")));
                    state = new ClusterState(rows.getInt("broker"), rows.getLong("epoch"), rows.getLong("changes"), rows.getInt("cluster_level"),
                        members, OptionalLong.of(rows.getLong("time_ms")));
                }
                return Optional.ofNullable(state);
            }
        }
    }
}

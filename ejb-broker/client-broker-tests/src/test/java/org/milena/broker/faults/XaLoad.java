package org.milena.broker.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.XAConnection;
import javax.sql.XADataSource;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.apache.kafka.common.TopicPartition;
import org.milena.client.ClientConfig;
import org.milena.client.ClientException;
import org.milena.client.Cluster;
import org.milena.client.Endpoint;
import org.milena.client.ResourceManager;
import org.milena.client.ServerProcess;
import org.milena.client.SocketIo;
import org.milena.connector.OutboundRecord;
import org.milena.testing.Wait;

/**
 * Simulates an application and its transaction manager. It writes each number to a table and to two partitions of a topic in one distributed
 * transaction, as the connector does with a remote broker. The application crashes at random times, and then recovers its in-doubt branches from the
 * commit decisions that it logged before the crash.
 */
public final class XaLoad implements AutoCloseable {

    private static final int FORMAT_ID = 0x4c6f6164;
    private static final int MAX_CRASH_DELAY_MS = 4_000;
    private static final int BRANCH_TIMEOUT_MS = 60_000;

    private record Id(String application, int number) implements Xid {

        @Override
        public int getFormatId() {
            return FORMAT_ID;
        }

        @Override
        public byte[] getGlobalTransactionId() {
            return (application + ":" + number).getBytes(StandardCharsets.UTF_8);
        }

        @Override
        public byte[] getBranchQualifier() {
            return new byte[] {1};
        }

        /** Returns null if the Xid belongs to another application. */
        static Id of(Xid xid, String application) {
            String[] parts = new String(xid.getGlobalTransactionId(), StandardCharsets.UTF_8).split(":");
            boolean ours = xid.getFormatId() == FORMAT_ID && parts[0].equals(application);
            return ours ? new Id(application, Integer.parseInt(parts[1])) : null;
        }
    }

    private final String bootstrap;
    private final String topic;
    private final int partitions;
    private final XADataSource database;
    private final Random random;
    private final Thread thread;
    private final AtomicReference<Throwable> error = new AtomicReference<>();
    /** The transaction manager's log of commit decisions. Any transaction that is not listed here must be rolled back. */
    private final Set<Integer> decided = new ConcurrentSkipListSet<>();
    private final AtomicLong committed = new AtomicLong();
    private final AtomicLong incarnations = new AtomicLong();
    private int number;
    private volatile boolean stopping;

    /**
     * @param topic    an existing, empty topic. Its name is also used for the application and for the table, which this class creates
     * @param database a database that allows prepared transactions
     */
    public XaLoad(String bootstrap, String topic, int partitions, XADataSource database, long seed) {
        this.bootstrap = bootstrap;
        this.topic = topic;
        this.partitions = partitions;
        this.database = database;
        this.random = new Random(seed);
        this.thread = new Thread(this::runIncarnations, topic + "-application");
        thread.start();
    }

    private void runIncarnations() {
        try {
            execute("create table " + topic + " (number integer)");
            for (boolean isLast = false; !isLast && error.get() == null; incarnations.incrementAndGet()) {
                isLast = stopping; // the last incarnation only recovers
                try (Incarnation incarnation = new Incarnation(new ServerProcess(topic, String.valueOf(incarnations)))) {
                    // Most crashes are scheduled after recovery, or on a slow machine no incarnation would get past it.
                    boolean recoversFirst = random.nextInt(4) > 0;
                    if (!isLast && !recoversFirst) {
                        scheduleCrash(incarnation);
                    }
                    incarnation.recover();
                    if (!isLast && recoversFirst) {
                        scheduleCrash(incarnation);
                    }
                    while (!incarnation.crashed && !stopping) {
                        incarnation.transaction(number++);
                    }
                }
            }
        } catch (Throwable e) {
            error.compareAndSet(null, e);
        }
    }

    private void scheduleCrash(Incarnation incarnation) {
        CompletableFuture.delayedExecutor(random.nextInt(MAX_CRASH_DELAY_MS), TimeUnit.MILLISECONDS).execute(incarnation::crash);
    }

    private void execute(String sql) throws SQLException {
        XAConnection connection = database.getXAConnection();
        try (Statement statement = connection.getConnection().createStatement()) {
            statement.execute(sql);
        } finally {
            connection.close();
        }
    }

    /** One run of the application, from its recovery until it crashes. */
    private final class Incarnation implements AutoCloseable {

        private final SocketIo sockets = new SocketIo(Endpoint.parse(bootstrap), daemonThreadExecutor());
        private final Cluster cluster = new Cluster(sockets, ClientConfig.DEFAULT);
        private final ResourceManager topics;
        private XAConnection connection;
        private volatile boolean crashed;

        Incarnation(ServerProcess process) {
            topics = new ResourceManager(process, "i");
        }

        private static Executor daemonThreadExecutor() {
            return task -> {
                Thread io = new Thread(task, "xa-load-sockets");
                io.setDaemon(true);
                io.start();
            };
        }

        /** Simulates the death of the process: its in-flight requests to the broker get no response. */
        void crash() {
            crashed = true;
            cluster.close();
        }

        void transaction(int number) throws InterruptedException, XAException {
            Id xid = new Id(topic, number);
            try {
                write(xid);
                topics.prepare(cluster, xid);
                connection.getXAResource().prepare(xid);
            } catch (ClientException | SQLException | XAException e) {
                rollback(xid);
                return;
            }
            if (crashed) {
                return;
            }
            decided.add(number);
            if (!tryCommit(xid)) {
                recover(); // retries until the transaction is committed
            }
            if (!crashed) {
                committed.incrementAndGet();
            }
        }

        private boolean tryCommit(Id xid) throws XAException {
            try {
                topics.commit(cluster, xid, false);
            } catch (XAException e) {
                checkTemporary(e);
                return false;
            }
            try {
                connection.getXAResource().commit(xid, false);
                return true;
            } catch (SQLException | XAException e) {
                return false; // the database is unavailable
            }
        }

        /** Rethrows all but temporary errors, because any other error means that the broker has not carried out a decision. */
        private void checkTemporary(XAException e) throws XAException {
            if (e.errorCode != XAException.XAER_RMFAIL && e.errorCode != XAException.XAER_NOTA) {
                throw e;
            }
        }

        private void write(Id xid) throws ClientException, SQLException, XAException {
            XAResource table = connection.getXAResource();
            Connection sql = connection.getConnection();
            table.start(xid, XAResource.TMNOFLAGS);
            try (PreparedStatement insert = sql.prepareStatement("insert into " + topic + " values (?)")) {
                insert.setInt(1, xid.number);
                insert.execute();
            }
            table.end(xid, XAResource.TMSUCCESS);
            String value = String.valueOf(xid.number);
            topics.begin(cluster, xid, BRANCH_TIMEOUT_MS).send(List.of(OutboundRecord.to(topic).partition(xid.number % partitions).value(value),
                    OutboundRecord.to(topic).partition((xid.number + 1) % partitions).value(value)));
        }

        private void rollback(Id xid) throws InterruptedException, XAException {
            if (crashed) {
                return;
            }
            try {
                topics.rollback(cluster, xid);
            } catch (XAException e) {
                checkTemporary(e); // either the branch is prepared and recovery rolls it back, or it was never started
            }
            recover();
        }

        /** Retries recovery until no branch is in doubt or this incarnation crashes. */
        void recover() throws InterruptedException, XAException {
            while (!crashed && !(tryRecoverTopics() && tryRecoverTable())) {
                TimeUnit.MILLISECONDS.sleep(100);
            }
        }

        private boolean tryRecoverTopics() throws XAException {
            try {
                for (Xid xid : topics.recover(cluster)) {
                    if (isDecided(xid)) {
                        topics.commit(cluster, xid, false);
                    } else {
                        topics.rollback(cluster, xid);
                    }
                }
                return true;
            } catch (XAException e) {
                checkTemporary(e);
                return false;
            }
        }

        private boolean tryRecoverTable() {
            try {
                reconnect();
                XAResource table = connection.getXAResource();
                for (Xid xid : table.recover(XAResource.TMSTARTRSCAN | XAResource.TMENDRSCAN)) {
                    if (Id.of(xid, topic) == null) {
                        continue; // the branch belongs to another application
                    }
                    if (isDecided(xid)) {
                        table.commit(xid, false);
                    } else {
                        table.rollback(xid);
                    }
                }
                return true;
            } catch (SQLException | XAException e) {
                return false; // the database is unavailable
            }
        }

        private boolean isDecided(Xid xid) {
            return decided.contains(Id.of(xid, topic).number);
        }

        /** Replaces the connection, which makes the database roll back any work that the previous connection had not prepared. */
        private void reconnect() throws SQLException {
            disconnect();
            connection = database.getXAConnection();
        }

        private void disconnect() throws SQLException {
            if (connection != null) {
                connection.close();
                connection = null;
            }
        }

        @Override
        public void close() throws SQLException {
            cluster.close();
            sockets.close();
            disconnect();
        }
    }

    /** Returns the number of distributed transactions that were committed in both the table and the topic. */
    public long committed() {
        return committed.get();
    }

    /** Returns how many runs of the application have ended. Each run begins with recovery. */
    public long incarnations() {
        return incarnations.get();
    }

    /** Waits until five more transactions have been committed. */
    public void awaitProgress() throws Exception {
        long target = committed() + 5;
        Wait.until("new distributed transactions", () -> {
            check();
            return committed() >= target;
        });
    }

    private void check() {
        if (error.get() != null) {
            throw new AssertionError("The application failed", error.get());
        }
    }

    /** Stops the application after a final recovery, so that no branch stays in doubt. */
    public void finish() throws InterruptedException {
        stopping = true;
        thread.join(TimeUnit.SECONDS.toMillis(2 * Scene.PATIENCE_S));
        assertThat(thread.isAlive()).as(thread.getName() + " is still running").isFalse();
        check();
    }

    /** Asserts that the table and the topic contain each committed number exactly once, and nothing else. */
    public void verify() throws SQLException {
        List<Integer> table = new ArrayList<>();
        XAConnection connection = database.getXAConnection();
        try (Statement statement = connection.getConnection().createStatement();
             ResultSet rows = statement.executeQuery("select number from " + topic)) {
            while (rows.next()) {
                table.add(rows.getInt(1));
            }
        } finally {
            connection.close();
        }
        verify("the table", decided, table);
        for (int i = 0; i < partitions; i++) {
            int partition = i;
            List<Integer> records = new ArrayList<>();
            Scene.readCommitted(bootstrap, new TopicPartition(topic, i), record -> records.add(Integer.parseInt(new String(record.value()))));
            verify("partition " + i, decided.stream().filter(each -> each % partitions == partition || (each + 1) % partitions == partition).toList(),
                    records);
        }
    }

    static void verify(String location, Collection<Integer> decided, List<Integer> found) {
        Set<Integer> seen = new HashSet<>();
        assertThat(found.stream().filter(each -> !seen.add(each)).toList()).as("twice in " + location).isEmpty();
        assertThat(decided.stream().filter(each -> !seen.contains(each)).toList()).as("committed, and not in " + location).isEmpty();
        seen.removeAll(Set.copyOf(decided));
        assertThat(seen).as("not committed, and in " + location).isEmpty();
    }

    @Override
    public void close() throws InterruptedException {
        stopping = true;
        thread.interrupt();
        thread.join(Duration.ofSeconds(30).toMillis());
    }
}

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
 * An application and its transaction manager: writes each number to a table and to two partitions of a topic in one distributed transaction, as the
 * connector does with a remote broker. It is cut off at random moments, and then recovers by what it had decided before.
 */
public final class XaLoad implements AutoCloseable {

    private static final int FORMAT_ID = 0x4c6f6164;
    private static final int LONGEST_LIFE_MS = 4_000;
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

        /** Null: another application's. */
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
    /** The transaction manager's log: what is not here is to be rolled back. */
    private final Set<Integer> decided = new ConcurrentSkipListSet<>();
    private final AtomicLong committed = new AtomicLong();
    private final AtomicLong lives = new AtomicLong();
    private int number;
    private volatile boolean stopping;

    /**
     * @param topic    exists and is empty; its name is also that of the table, which is made, and of the application
     * @param database allows prepared transactions
     */
    public XaLoad(String bootstrap, String topic, int partitions, XADataSource database, long seed) {
        this.bootstrap = bootstrap;
        this.topic = topic;
        this.partitions = partitions;
        this.database = database;
        this.random = new Random(seed);
        this.thread = new Thread(this::liveAgainAndAgain, topic + "-application");
        thread.start();
    }

    private void liveAgainAndAgain() {
        try {
            execute("create table " + topic + " (number integer)");
            for (boolean over = false; !over && error.get() == null; lives.incrementAndGet()) {
                over = stopping; // the last life only recovers
                try (Life life = new Life(new ServerProcess(topic, String.valueOf(lives)))) {
                    boolean recovers = random.nextInt(4) > 0; // else it may be cut off before: on a slow machine each time
                    if (!over && !recovers) {
                        cutSoon(life);
                    }
                    life.recover();
                    if (!over && recovers) {
                        cutSoon(life);
                    }
                    while (!life.cut && !stopping) {
                        life.transaction(number++);
                    }
                }
            }
        } catch (Throwable e) {
            error.compareAndSet(null, e);
        }
    }

    private void cutSoon(Life life) {
        CompletableFuture.delayedExecutor(random.nextInt(LONGEST_LIFE_MS), TimeUnit.MILLISECONDS).execute(life::cut);
    }

    private void execute(String sql) throws SQLException {
        XAConnection connection = database.getXAConnection();
        try (Statement statement = connection.getConnection().createStatement()) {
            statement.execute(sql);
        } finally {
            connection.close();
        }
    }

    /** One run of the application, from its recovery until it is cut off. */
    private final class Life implements AutoCloseable {

        private final SocketIo sockets = new SocketIo(Endpoint.parse(bootstrap), inThread());
        private final Cluster cluster = new Cluster(sockets, ClientConfig.DEFAULT);
        private final ResourceManager topics;
        private XAConnection connection;
        private volatile boolean cut;

        Life(ServerProcess process) {
            topics = new ResourceManager(process, "i");
        }

        private static Executor inThread() {
            return task -> {
                Thread io = new Thread(task, "xa-load-sockets");
                io.setDaemon(true);
                io.start();
            };
        }

        /** The process dies: what it was asking of the broker has no answer. */
        void cut() {
            cut = true;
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
            if (cut) {
                return;
            }
            decided.add(number);
            if (!isCommitted(xid)) {
                recover(); // it goes on until it is committed
            }
            if (!cut) {
                committed.incrementAndGet();
            }
        }

        private boolean isCommitted(Id xid) throws XAException {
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
                return false; // the database is away
            }
        }

        /** Anything else would be a decision that the broker has not carried out. */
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
            if (cut) {
                return;
            }
            try {
                topics.rollback(cluster, xid);
            } catch (XAException e) {
                checkTemporary(e); // prepared, and recovery rolls it back; or never begun
            }
            recover();
        }

        /** Until nothing is in doubt any more, or it is cut off. */
        void recover() throws InterruptedException, XAException {
            while (!cut && !(topicsRecovered() && tableRecovered())) {
                TimeUnit.MILLISECONDS.sleep(100);
            }
        }

        private boolean topicsRecovered() throws XAException {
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

        private boolean tableRecovered() {
            try {
                connect();
                XAResource table = connection.getXAResource();
                for (Xid xid : table.recover(XAResource.TMSTARTRSCAN | XAResource.TMENDRSCAN)) {
                    if (Id.of(xid, topic) == null) {
                        continue; // another application's
                    }
                    if (isDecided(xid)) {
                        table.commit(xid, false);
                    } else {
                        table.rollback(xid);
                    }
                }
                return true;
            } catch (SQLException | XAException e) {
                return false; // the database is away
            }
        }

        private boolean isDecided(Xid xid) {
            return decided.contains(Id.of(xid, topic).number);
        }

        /** Anew, whereby the database rolls back what the connection before has not prepared. */
        private void connect() throws SQLException {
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

    /** Distributed transactions that are committed, in the table and in the topic. */
    public long committed() {
        return committed.get();
    }

    /** How often the application began, and recovered. */
    public long lives() {
        return lives.get();
    }

    /** Waits until transactions have been committed since now. */
    public void awaitProgress() throws Exception {
        long enough = committed() + 5;
        Wait.until("new distributed transactions", () -> {
            check();
            return committed() >= enough;
        });
    }

    private void check() {
        if (error.get() != null) {
            throw new AssertionError("The application failed", error.get());
        }
    }

    /** Stops it, and leaves nothing in doubt. */
    public void finish() throws InterruptedException {
        stopping = true;
        thread.join(TimeUnit.SECONDS.toMillis(2 * Scene.PATIENCE_S));
        assertThat(thread.isAlive()).as(thread.getName() + " still waits").isFalse();
        check();
    }

    /** The table and the topic hold what was decided, once, and nothing else. */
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

    static void verify(String where, Collection<Integer> decided, List<Integer> found) {
        Set<Integer> once = new HashSet<>();
        assertThat(found.stream().filter(each -> !once.add(each)).toList()).as("twice in " + where).isEmpty();
        assertThat(decided.stream().filter(each -> !once.contains(each)).toList()).as("committed, and not in " + where).isEmpty();
        once.removeAll(Set.copyOf(decided));
        assertThat(once).as("not committed, and in " + where).isEmpty();
    }

    @Override
    public void close() throws InterruptedException {
        stopping = true;
        thread.interrupt();
        thread.join(Duration.ofSeconds(30).toMillis());
    }
}

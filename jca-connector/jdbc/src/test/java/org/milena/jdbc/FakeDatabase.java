package org.milena.jdbc;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.XAConnection;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.milena.jdbc.Session.Status;
import org.milena.jdbc.Session.TransactionId;

/** A database with one branch, whose sessions fail at the step that a test chooses. A step is a method of the session, or "driver." and one of XA. */
final class FakeDatabase {

    private record Id(String server, List<String> fields) implements TransactionId {
    }

    final Database database = new Database("fake " + UUID.randomUUID(), new Database.Login(UUID.randomUUID().toString(), null, null), true,
            FakeSession::new);
    /** The steps of all sessions, in their order, including those that have failed. */
    final List<String> steps = new CopyOnWriteArrayList<>();
    /** Null if no branch is prepared. */
    volatile Xid prepared;
    /** What the database reports for the branch while it is not prepared. */
    volatile Status status = Status.IN_PROGRESS;
    /** The branch whose prepare is still on its way, and arrives just before the session that has sent it ends. */
    volatile Xid latePrepare;
    volatile boolean isReadOnly;
    private volatile Server server = new Server("primary", "1", false, false, true);
    private final Map<String, Exception> failures = new ConcurrentHashMap<>();

    FakeDatabase() {
        database.history().connected(database, server);
    }

    GuardedResource connect() {
        return new GuardedResource(database, new FakeSession());
    }

    /** The next call of the step fails, and has no effect. */
    void failOnce(String step, Exception failure) {
        failures.put(step, failure);
    }

    /** Promotes a standby that has the branch's prepare, but not its commit. */
    void failOver(Xid xid) {
        prepared = xid;
        status = Status.IN_PROGRESS;
        server = new Server("standby", "2", false, true, false);
    }

    private TransactionId id() {
        return new Id(server.id(), List.of("1"));
    }

    private void step(String name) throws SQLException {
        steps.add(name);
        Exception failure = failures.remove(name);
        if (failure != null) {
            throw (SQLException) failure;
        }
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(FakeDatabase.class.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private final class FakeSession implements Session {

        @Override
        public XAResource resource() {
            return proxy(XAResource.class, (proxy, method, arguments) -> {
                String name = "driver." + method.getName();
                steps.add(name);
                Exception failure = failures.remove(name);
                if (failure != null) {
                    throw failure;
                }
                if (name.equals("driver.commit")) {
                    status = Status.COMMITTED;
                } else if (name.equals("driver.rollback")) {
                    status = Status.ROLLED_BACK;
                }
                return null;
            });
        }

        @Override
        public TransactionId prepare(Xid xid, TransactionId id) throws SQLException {
            step("prepare");
            prepared = xid;
            step("prepare.response");
            return id;
        }

        @Override
        public TransactionId commit(Xid xid, TransactionId id) throws SQLException {
            complete("commit", Status.COMMITTED);
            return id;
        }

        @Override
        public void rollBack(Xid xid, TransactionId id) throws SQLException {
            complete("rollBack", Status.ROLLED_BACK);
        }

        private void complete(String name, Status outcome) throws SQLException {
            step(name);
            if (prepared == null) {
                throw new SQLException("The branch is not prepared");
            }
            status = outcome;
            prepared = null;
            step(name + ".response");
        }

        @Override
        public Xid[] preparedBranches() {
            return prepared == null ? new Xid[0] : new Xid[] {prepared};
        }

        @Override
        public TransactionId findPrepared(Xid xid, TransactionId known) throws SQLException {
            step("findPrepared");
            return prepared == null ? null : id();
        }

        @Override
        public boolean endOtherSession(Xid xid, TransactionId id) throws SQLException {
            boolean isFirstRequest = !steps.contains("endOtherSession");
            step("endOtherSession");
            if (latePrepare == null) {
                return false;
            }
            if (!isFirstRequest) {
                prepared = latePrepare;
                latePrepare = null;
            }
            return isFirstRequest;
        }

        @Override
        public Status status(TransactionId id) {
            return status;
        }

        @Override
        public void runReplicated(Work driverCall) throws SQLException, XAException {
            driverCall.run();
            awaitReplication();
        }

        @Override
        public void awaitReplication() throws SQLException {
            step("awaitReplication");
        }

        @Override
        public void checkCommittable() throws SQLException {
            step("checkCommittable");
        }

        @Override
        public void branchStarted() {
            steps.add("branchStarted");
        }

        @Override
        public void close() {
            steps.add("close");
        }

        @Override
        public boolean hasFailedOnReadOnlyServer() {
            return isReadOnly;
        }

        @Override
        public void runWithTimeout(Work work) throws SQLException, XAException {
            work.run();
        }

        @Override
        public TransactionId beforePrepare() {
            return id();
        }

        @Override
        public TransactionId restore(List<String> fields) {
            return id();
        }

        @Override
        public TransactionId adopt(TransactionId id) {
            return id;
        }

        @Override
        public Server server() {
            return server;
        }

        @Override
        public Connection jdbc() {
            return proxy(Connection.class, (proxy, method, arguments) -> null);
        }

        @Override
        public XAConnection pooled() {
            throw new UnsupportedOperationException();
        }

        @Override
        public void dedicateToGuard() {
        }
    }
}

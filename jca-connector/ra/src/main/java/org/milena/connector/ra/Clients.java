package org.milena.connector.ra;

import jakarta.transaction.Status;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.Executor;
import org.apache.kafka.common.Uuid;
import org.milena.client.Cluster;
import org.milena.client.Dialer;
import org.milena.client.Endpoint;
import org.milena.client.InVm;
import org.milena.client.SocketIo;

/**
 * The clients of this resource adapter: one for each broker and configuration, opened with the first connection of a pool and closed with the
 * last, so that an application that goes leaves nothing. Thread-safe.
 */
final class Clients implements AutoCloseable {

    private final Executor threads;
    private final TransactionSynchronizationRegistry transactions;
    private final AutomaticRecovery recovery;
    private final CompletionWatch completions;
    private final PendingCommitWatch pendingCommits;
    private final boolean createsTopics;
    private final Map<ClientSettings, Shared> open = new HashMap<>();
    private boolean closed;

    Clients(Executor threads, TransactionSynchronizationRegistry transactions, AutomaticRecovery recovery) {
        this(threads, transactions, recovery, true);
    }

    Clients(Executor threads, TransactionSynchronizationRegistry transactions, AutomaticRecovery recovery, boolean createsTopics) {
        this.createsTopics = createsTopics;
        this.threads = threads;
        this.transactions = transactions;
        this.recovery = recovery;
        this.completions = new CompletionWatch(transactions);
        this.pendingCommits = new PendingCommitWatch(this, threads);
    }

    TransactionSynchronizationRegistry transactions() {
        return transactions;
    }

    /** The caller's JTA transaction can't commit any more: said now, so that the container hands on why, and not only that its commit failed. */
    void doomTransaction() {
        if (transactions.getTransactionStatus() == Status.STATUS_ACTIVE) {
            transactions.setRollbackOnly();
        }
    }

    /** Whether the caller's thread is in a JTA transaction, however that stands. */
    boolean isInTransaction() {
        return transactions.getTransactionStatus() != Status.STATUS_NO_TRANSACTION;
    }

    PendingCommitWatch pendingCommits() {
        return pendingCommits;
    }

    /** A client, to be given back with {@link Lease#close()}. */
    synchronized Lease acquire(ClientSettings settings) {
        if (closed) {
            throw new IllegalStateException("The resource adapter has stopped");
        }
        Shared shared = open.computeIfAbsent(settings, this::start);
        shared.users++;
        return new Lease(this, settings, shared, shared.freeNumbers.isEmpty() ? shared.numbers++ : shared.freeNumbers.remove());
    }

    private Shared start(ClientSettings settings) {
        List<Endpoint> bootstrap = settings.bootstrapServers() == null ? List.of() : Endpoint.parse(settings.bootstrapServers());
        SocketIo sockets = new SocketIo(bootstrap, threads, settings.security());
        Dialer dialer = settings.bootstrapServers() == null ? new InVm(new LocalBroker(), sockets) : sockets;
        return new Shared(dialer, cluster(dialer, settings), sockets);
    }

    /** It makes topics as they are declared. */
    private Cluster cluster(Dialer dialer, ClientSettings settings) {
        if (!createsTopics) {
            return Cluster.withoutTopicCreation(dialer, settings.config());
        }
        return new Cluster(dialer, settings.config(), topic -> TopicDeclaration.definition(settings.bootstrapServers(), topic));
    }

    private void release(ClientSettings settings, Shared shared, int number) {
        synchronized (this) {
            shared.freeNumbers.add(number);
            if (--shared.users > 0) {
                return;
            }
            open.remove(settings, shared);
        }
        shared.close();
    }

    @Override
    public void close() {
        pendingCommits.close();
        List<Shared> left;
        synchronized (this) {
            closed = true;
            left = List.copyOf(open.values());
            open.clear();
        }
        for (Shared shared : left) { // no method reference: Payara may have closed our class loader, and nothing new can be linked
            shared.close();
        }
    }

    private static final class Shared {

        private final Dialer dialer;
        private final Cluster cluster;
        private final SocketIo sockets;
        private final SendWarnings warnings = new SendWarnings();
        private int users;
        /** Transactional ids are this and a number: of each incarnation its own, used again by later connections. */
        private final Uuid incarnation = Uuid.randomUuid();
        private final Queue<Integer> freeNumbers = new PriorityQueue<>();
        private int numbers;
        /** What another API has built on this client, or null. Guarded by this. */
        private BranchClient.Layer layer;

        private Shared(Dialer dialer, Cluster cluster, SocketIo sockets) {
            this.dialer = dialer;
            this.cluster = cluster;
            this.sockets = sockets;
        }

        private void close() {
            BranchClient.Layer built;
            synchronized (this) {
                built = layer;
            }
            if (built != null) {
                built.close();
            }
            cluster.close();
            sockets.close();
        }
    }

    /** The use of a client by one pooled connection. */
    static final class Lease implements AutoCloseable {

        private final Clients clients;
        private final ClientSettings settings;
        private final int number;
        private final SendWarnings warnings;
        private Shared shared;

        private Lease(Clients clients, ClientSettings settings, Shared shared, int number) {
            this.clients = clients;
            this.settings = settings;
            this.shared = shared;
            this.number = number;
            this.warnings = shared.warnings;
        }

        /** Nobody else's while this is open. */
        String transactionalId() {
            return settings.config().clientId() + "-" + shared.incarnation + "-" + number;
        }

        /** Empty unless the client logs in with a password. */
        String userName() {
            return settings.security().userName();
        }

        Cluster cluster() {
            return shared.cluster;
        }

        SendWarnings warnings() {
            return warnings;
        }

        /** Another one, with connections of its own; closed by whoever asks for it, before this. */
        Cluster openCluster() {
            return clients.cluster(shared.dialer, settings);
        }

        /** A further lease on a client of the same adapter. */
        Lease acquire(ClientSettings wanted) {
            return clients.acquire(wanted);
        }

        ClientSettings settings() {
            return settings;
        }

        /** Returns the layer of this client. The first call builds it. */
        BranchClient.Layer layer(BranchClient.LayerBuilder builder) {
            Shared client = shared;
            synchronized (client) {
                if (client.layer == null) {
                    Clients owner = clients;
                    ClientSettings same = settings;
                    client.layer = builder.build(client.cluster, () -> owner.cluster(client.dialer, same), owner.threads);
                }
                return client.layer;
            }
        }

        TransactionSynchronizationRegistry transactions() {
            return clients.transactions;
        }

        void doomTransaction() {
            clients.doomTransaction();
        }

        boolean isInTransaction() {
            return clients.isInTransaction();
        }

        /** Of what the branches of this leave in doubt. */
        AutomaticRecovery recovery() {
            return clients.recovery;
        }

        CompletionWatch completions() {
            return clients.completions;
        }

        PendingCommitWatch pendingCommits() {
            return clients.pendingCommits;
        }

        /** Idempotent. */
        @Override
        public void close() {
            Shared returned;
            synchronized (this) {
                returned = shared;
                shared = null;
            }
            if (returned != null) {
                clients.release(settings, returned, number);
            }
        }
    }
}

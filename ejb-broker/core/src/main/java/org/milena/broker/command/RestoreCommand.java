package org.milena.broker.command;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.milena.broker.backup.format.BackupException;
import org.milena.broker.backup.format.PointHeader;
import org.milena.broker.backup.format.Snapshot;
import org.milena.broker.backup.restore.Nodes;
import org.milena.broker.backup.restore.PointFinder;
import org.milena.broker.backup.restore.RestoredNode;
import org.milena.broker.backup.restore.Restorer;
import org.milena.broker.backup.restore.Standby;
import org.milena.broker.config.BrokerConfig;

/** The commands that change this node's log directories. The server must not run. */
final class RestoreCommand {

    /** In the data directory. While it exists, the launchers deploy neither Connect nor SQL. */
    static final String REHEARSAL_FILE = "rehearsal";

    private static final System.Logger LOG = System.getLogger(RestoreCommand.class.getName());

    private static final String PASSWORD_FILE = "admin-password";
    private static final long POLL_MS = 1_000;
    private static final long COMPACTION_PAUSE_MS = 15_000;
    /** A compaction that takes longer is discarded, as after a crash. */
    private static final long COMPACTION_END_MS = 2_000;

    private final Session session;
    private final Arguments arguments;
    private final BrokerConfig config;

    RestoreCommand(Session session, Arguments arguments) {
        this.session = session;
        this.arguments = arguments;
        this.config = session.config();
    }

    void restore() {
        use(open(), node -> {
            Restorer restorer = new Restorer(node, session.retries().limited(() -> session.openBucket(clusterId(node))));
            finish(node, session.retries().limited(() -> restorer.restore(arguments.selection(), isRehearsal())));
        });
    }

    /** Returns when the node has been promoted. */
    void follow() {
        use(open(), node -> {
            Standby standby = new Standby(node);
            finish(node, standby.promoted().orElseGet(() -> followUntilPromoted(node, standby)));
        });
    }

    /** Closes the logs with the interrupt suspended, which would otherwise end the wait for their last flush. */
    private void use(RestoredNode node, Consumer<RestoredNode> work) {
        if (arguments.flags().contains(Arguments.INSECURE)) {
            node.allowInsecure();
        }
        try {
            work.accept(node);
        } finally {
            boolean isInterrupted = Thread.interrupted();
            node.close();
            if (isInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private Snapshot followUntilPromoted(RestoredNode node, Standby standby) {
        PointFinder finder = session.retries().forever(() -> session.openBucket(clusterId(node)));
        session.print("Node " + config.nodeId() + " follows cluster " + finder.bucket().clusterId() + " as a standby, until milena promote.");
        Thread compaction = session.platform().threads().factory("standby-compaction").newThread(() -> compact(node));
        compaction.start();
        try {
            while (true) {
                Optional<Snapshot> promoted = session.retries().forever(() -> standby.poll(finder));
                if (promoted.isPresent()) {
                    return promoted.get();
                }
                session.context().sleep(POLL_MS);
            }
        } finally {
            stop(compaction);
        }
    }

    private static void compact(RestoredNode node) {
        try {
            while (!Thread.currentThread().isInterrupted()) {
                if (!compactOnce(node)) {
                    Thread.sleep(COMPACTION_PAUSE_MS);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static boolean compactOnce(RestoredNode node) throws InterruptedException {
        try {
            return node.compact();
        } catch (RuntimeException e) {
            LOG.log(Level.WARNING, "A compaction has failed, and will be retried: {0}", e.toString());
            return false;
        }
    }

    private static void stop(Thread compaction) {
        boolean isInterrupted = Thread.interrupted();
        compaction.interrupt();
        try {
            compaction.join(COMPACTION_END_MS);
        } catch (InterruptedException e) {
            isInterrupted = true;
        }
        if (isInterrupted) {
            Thread.currentThread().interrupt();
        }
    }

    void promoteWithoutBucket() {
        ensureNodeId();
        use(new RestoredNode(session.context(), null), node -> {
            Standby standby = new Standby(node);
            List<PointHeader> available = standby.available();
            if (available.isEmpty()) {
                throw new BackupException("The log directories " + config.logDirs() + " have no recovery point. --without-bucket is for the "
                        + "nodes on which restore --follow has run");
            }
            if (arguments.selection().point() == null) {
                session.print("Node " + config.nodeId() + " has these recovery points:");
                available.forEach(point -> session.print("  " + point.describe()));
                session.print("Nothing is promoted yet. On each node, repeat this command with --point and the last point that all nodes have.");
                return;
            }
            finish(node, standby.stopWithoutBucket(arguments.selection().point()));
            session.print("The old cluster is not fenced: make sure that it is stopped. Tiered topics have lost their remote records.");
        });
    }

    private boolean isRehearsal() {
        return arguments.action() == Arguments.Action.REHEARSE;
    }

    private String clusterId(RestoredNode node) {
        return arguments.clusterId() != null ? arguments.clusterId() : node.clusterId().orElse(null);
    }

    /** A database beside an unfinished restore was created by a start that was refused, and the next start checks it. */
    private RestoredNode open() {
        ensureNodeId();
        RestoredNode node = new RestoredNode(session.context(), nodes());
        Optional<Path> database = session.installation().databaseFiles().stream().filter(Files::exists).findFirst();
        if (database.isPresent() && node.clusterId().isEmpty()) {
            node.close();
            throw new BackupException("This node already has a metadata database, " + database.get() + ". A restored cluster needs an empty one. "
                    + "Move that file away, or use a new data directory");
        }
        return node;
    }

    private void ensureNodeId() {
        if (session.installation().kind() == Installation.Kind.CLUSTERED_WITHOUT_ID) {
            throw new BackupException("node.id is not set, and it decides which replicas this node gets. Give each node its own");
        }
    }

    /** Null for the brokers of the point. */
    private Nodes nodes() {
        Nodes given = arguments.nodes();
        if (session.installation().kind() != Installation.Kind.STANDALONE) {
            return given;
        }
        if (given != null && given.racks().size() > 1) {
            throw new BackupException("--nodes lists several nodes, but this broker is standalone. Set milena.datasource.url to the cluster's "
                    + "PostgreSQL database, or leave out --nodes");
        }
        return given != null ? given : new Nodes(Map.of(config.nodeId(), ""));
    }

    private void finish(RestoredNode node, Snapshot point) {
        Nodes nodes = node.nodes().orElseThrow();
        PointHeader header = point.header();
        markRehearsal();
        session.print("Node " + config.nodeId() + " is restored to recovery point " + header.describe() + ", from cluster "
                + node.clusterId().orElseThrow() + ".");
        Summary.contents(point).forEach(session::print);
        Summary.losses(header, arguments.selection(), node.hasGaps()).forEach(session::print);
        Summary.heldCleanup(point.catalog(), config).forEach(session::print);
        warnOfOtherRack(nodes);
        session.print("Users and passwords are those of the point, also admin's.");
        setAsidePassword();
        if (isRehearsal()) {
            session.print("This is a rehearsal: the cluster only reads the bucket, and runs neither Connect nor SQL.");
        }
        Summary.nextSteps(header, nodes, isRehearsal(), node.hasGaps()).forEach(session::print);
    }

    private void warnOfOtherRack(Nodes nodes) {
        String rack = Objects.requireNonNullElse(config.text("broker.rack"), "");
        if (nodes.racks().size() > 1 && !rack.equals(nodes.racks().get(config.nodeId()))) {
            session.print("This node has broker.rack=" + rack + ", but the replicas are placed for the nodes " + nodes
                    + ". Check their racks after the start.");
        }
    }

    private void markRehearsal() {
        Path file = config.dataDir().resolve(REHEARSAL_FILE);
        try {
            if (isRehearsal()) {
                Files.writeString(file, "This broker is the rehearsal of a restore. While this file exists, it starts without Connect and SQL.\n",
                        StandardCharsets.UTF_8);
            } else {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            throw new BackupException("The file " + file + " cannot be changed: " + e + ". Correct that, and repeat this command", e);
        }
    }

    /** The password is that of an earlier start in this data directory, which may or may not have been the restored cluster's. */
    private void setAsidePassword() {
        Path file = config.dataDir().resolve(PASSWORD_FILE);
        Path former = file.resolveSibling(PASSWORD_FILE + ".before-restore");
        try {
            if (Files.exists(file)) {
                Files.move(file, former, StandardCopyOption.REPLACE_EXISTING);
                session.print("  The file " + PASSWORD_FILE + " may be out of date, and is now " + former + ".");
            }
        } catch (IOException e) {
            throw new BackupException("The file " + file + " cannot be renamed: " + e + ". Move it away, and repeat this command", e);
        }
    }
}

package org.milena.broker.handler.transaction;

import java.lang.System.Logger.Level;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.milena.broker.metadata.MetadataCache;
import org.milena.broker.metadata.MetadataImage;

/**
 * Logs a warning if this broker joins a cluster in which another application server has the same XA node name. This is a likely mistake, because
 * application servers share the same default name.
 */
public final class ServerNameCheck implements MetadataCache.Listener {

    private static final System.Logger LOG = System.getLogger(ServerNameCheck.class.getName());

    private final int brokerId;
    private final String serverName;
    private final RemoteNameLookup lookup;
    private final AtomicBoolean checked = new AtomicBoolean();

    public ServerNameCheck(int brokerId, String serverName, RemoteNameLookup lookup) {
        this.brokerId = brokerId;
        this.serverName = serverName;
        this.lookup = lookup;
    }

    /** Checks once, when this broker first appears in the metadata. A broker that joins later runs its own check. */
    @Override
    public void changed(MetadataImage before, MetadataImage after) {
        if (after.brokers().stream().anyMatch(broker -> broker.id() == brokerId) && !checked.getAndSet(true)) {
            lookup.brokersWithServerName(serverName).thenAccept(this::warn);
        }
    }

    private void warn(List<Integer> brokers) {
        if (!brokers.isEmpty()) {
            LOG.log(Level.WARNING, "This application server has the same XA node name, {0}, as that of broker {1}. Enterprise beans of one server "
                    + "cannot send records in transactions while the other runs, and after a crash each may roll back the other''s prepared database "
                    + "transactions. Give each server a unique name: -Djboss.tx.node.id=NAME on WildFly, "
                    + "-Dmilena.connector.server.name=NAME on Payara",
                    serverName, String.join(", ", brokers.stream().map(String::valueOf).toList()));
        }
    }
}

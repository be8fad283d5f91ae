package org.milena.broker.platform;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.milena.broker.cluster.InterBrokerSender;
import org.milena.broker.cluster.PeerListener;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.handler.ApiRegistry;
import org.milena.broker.housekeeping.Pulse;
import org.milena.broker.log.DirectoryExecutor;
import org.milena.broker.metadata.MetadataImage;
import org.milena.broker.metrics.prometheus.BrokerMetrics;
import org.milena.broker.network.ConnectionPolicies;
import org.milena.broker.network.Server;
import org.milena.broker.network.peer.PeerLinks;
import org.milena.broker.resource.DescriptorBudget;
import org.milena.broker.time.Timer;

/** The event loops of a broker, and the connections that they serve. */
public interface Network {

    /** Runs actions on a control loop; they must not block. */
    Timer timer();

    /** One of the control loops, which never wait for a disk. */
    Executor controlExecutor();

    /**
     * Creates the data loops of one log directory.
     *
     * @param readers how many of the loops only read
     */
    DirectoryExecutor newDirectoryLoops(int size, int readers);

    /** Adds the loops to the liveness check and the metrics. Called when the log directories are open. */
    void monitor(Pulse pulse, BrokerMetrics metrics);

    /**
     * Creates the client for requests to other brokers, and adds it to the broker's resources.
     *
     * @param secrets prove membership of the cluster
     */
    InterBrokerSender newPeers(Supplier<MetadataImage> image, List<byte[]> secrets, PeerListener listener);

    /** Present once {@link #newPeers} has been called, if the peers are reached by sockets. */
    default Optional<PeerLinks> peerLinks() {
        return Optional.empty();
    }

    /** Creates the listeners, without binding them, and adds them to the broker's resources. */
    Server newServer(BrokerConfig config, List<DirectoryExecutor> directories, ApiRegistry apis, ConnectionPolicies policies,
                     BrokerMetrics metrics, DescriptorBudget descriptors);
}

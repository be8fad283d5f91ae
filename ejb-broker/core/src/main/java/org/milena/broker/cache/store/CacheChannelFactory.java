package org.milena.broker.cache.store;

import java.net.InetAddress;
import java.util.List;
import java.util.concurrent.ThreadFactory;
import javax.sql.DataSource;
import org.infinispan.remoting.transport.jgroups.JGroupsChannelConfigurator;
import org.jgroups.Address;
import org.jgroups.JChannel;
import org.jgroups.PhysicalAddress;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.conf.ProtocolConfiguration;
import org.jgroups.protocols.FD_ALL3;
import org.jgroups.protocols.FRAG4;
import org.jgroups.protocols.MERGE3;
import org.jgroups.protocols.MFC;
import org.jgroups.protocols.TCPPING;
import org.jgroups.protocols.UFC;
import org.jgroups.protocols.UNICAST3;
import org.jgroups.protocols.VERIFY_SUSPECT2;
import org.jgroups.protocols.pbcast.GMS;
import org.jgroups.protocols.pbcast.NAKACK2;
import org.jgroups.protocols.pbcast.STABLE;
import org.jgroups.util.DefaultThreadFactory;
import org.jgroups.util.Responses;
import org.jgroups.util.SocketFactory;

/**
 * Creates the JGroups channel over which Infinispan shares the segment cache between brokers. The channel's membership view determines only which
 * brokers share a cache. Leader elections do not depend on that view, so the channel's timeouts can be long.
 */
final class CacheChannelFactory implements JGroupsChannelConfigurator {

    private static final long FAILURE_TIMEOUT_MS = 10_000;
    private static final long HEARTBEAT_MS = 2_000;
    private static final long JOIN_TIMEOUT_MS = 2_000;
    private static final int JOIN_ATTEMPTS = 4;
    private static final long RETRANSMIT_INTERVAL_MS = 500;
    private static final long CREDIT_BYTES = 4 << 20;
    private static final int MAX_THREADS = 32;

    private final CacheLink link;
    private final ThreadFactory threads;

    CacheChannelFactory(CacheLink link, ThreadFactory threads) {
        this.link = link;
        this.threads = threads;
    }

    /** A discovery protocol that contacts the brokers of the current metadata image. */
    private final class BrokerDiscovery extends TCPPING {

        BrokerDiscovery() {
            setId(ClassConfigurator.getProtocolId(TCPPING.class));
            setInitialHosts2(List.of(PeerTransport.address(link.brokerId())));
        }

        @Override
        public void findMembers(List<Address> members, boolean initial, Responses responses) {
            setInitialHosts2(link.liveBrokerIds().stream().<PhysicalAddress>map(PeerTransport::address).toList());
            super.findMembers(members, initial, responses);
        }
    }

    @Override
    public JChannel createChannel(String name) throws Exception {
        PeerTransport transport = new PeerTransport(link);
        transport.setBindAddress(InetAddress.getLoopbackAddress()); // nothing is bound; if unset, JGroups searches the interfaces and logs a warning
        transport.setBindPort(1); // a placeholder, like the address
        transport.useVirtualThreads(false);
        transport.getThreadPool().setMaxThreads(MAX_THREADS);
        transport.setThreadFactory(new DefaultThreadFactory("jgroups", true) {
            @Override
            protected Thread newThread(Runnable task, String threadName, String address, String cluster) {
                return threads.newThread(task);
            }
        });
        return new JChannel(transport, new BrokerDiscovery(), new MERGE3().setMinInterval(HEARTBEAT_MS).setMaxInterval(2 * HEARTBEAT_MS),
                new FD_ALL3().setTimeout(FAILURE_TIMEOUT_MS).setInterval(HEARTBEAT_MS), new VERIFY_SUSPECT2(),
                new NAKACK2().useMcastXmit(false).setXmitInterval(RETRANSMIT_INTERVAL_MS).logDiscardMessages(false),
                new UNICAST3().setXmitInterval(RETRANSMIT_INTERVAL_MS),
                new STABLE(), new GMS().printLocalAddress(false).setJoinTimeout(JOIN_TIMEOUT_MS).setMaxJoinAttempts(JOIN_ATTEMPTS),
                new UFC().setMaxCredits(CREDIT_BYTES), new MFC().setMaxCredits(CREDIT_BYTES), new FRAG4());
    }

    @Override
    public String getName() {
        return "milena";
    }

    @Override
    public String getProtocolStackString() {
        return getName();
    }

    @Override
    public List<ProtocolConfiguration> getProtocolStack() {
        return List.of();
    }

    @Override
    public void setSocketFactory(SocketFactory factory) {
        // there are no sockets
    }

    @Override
    public void setDataSource(DataSource source) {
        // members are known from the metadata image
    }
}

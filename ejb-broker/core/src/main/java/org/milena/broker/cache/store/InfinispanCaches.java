package org.milena.broker.cache.store;

import io.reactivex.rxjava3.schedulers.Schedulers;
import java.util.List;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.infinispan.commons.dataconversion.MediaType;
import org.infinispan.commons.executors.NonBlockingResource;
import org.infinispan.configuration.cache.CacheMode;
import org.infinispan.configuration.cache.ConfigurationBuilder;
import org.infinispan.configuration.cache.StorageType;
import org.infinispan.configuration.global.GlobalConfigurationBuilder;
import org.infinispan.configuration.global.ShutdownHookBehavior;
import org.infinispan.conflict.MergePolicy;
import org.infinispan.manager.DefaultCacheManager;
import org.infinispan.partitionhandling.PartitionHandling;
import org.infinispan.remoting.transport.jgroups.JGroupsTransport;
import org.jgroups.Event;
import org.jgroups.JChannel;
import org.jgroups.Version;
import org.jgroups.View;
import org.jgroups.stack.IpAddress;

/**
 * This broker's Infinispan cache manager, which runs one cache for each {@linkplain ReplicaGroups replica group}. Starting or stopping the manager or
 * one of its caches waits for other brokers, so callers must do that on a dedicated thread.
 */
final class InfinispanCaches implements AutoCloseable {

    /**
     * The format version of keys and values. It is part of the cluster name, as are the Infinispan and JGroups versions, so brokers that differ in
     * any of them do not share caches.
     */
    private static final int FORMAT = 1;
    private static final long RESPONSE_TIMEOUT_SECONDS = 5;
    private static final long TRANSFER_TIMEOUT_SECONDS = 60;
    /** The number of chunks in one state transfer message. */
    private static final int CHUNKS_PER_MESSAGE = 8;

    /** The number of running instances in this class loader. It exceeds one only if several brokers share the class loader. */
    private static int runningInstances;

    private final CacheLink link;
    private final DefaultCacheManager manager;

    /** Infinispan requires a marker interface on a factory whose threads are for non-blocking work. */
    private record NonBlocking(ThreadFactory threads) implements ThreadFactory, NonBlockingResource {

        @Override
        public Thread newThread(Runnable task) {
            return threads.newThread(task);
        }
    }

    InfinispanCaches(CacheLink link, String clusterId, ThreadFactory threads) {
        GlobalConfigurationBuilder global = new GlobalConfigurationBuilder().classLoader(InfinispanCaches.class.getClassLoader())
                .cacheManagerName("milena");
        global.transport().defaultTransport().nodeName("broker-" + link.brokerId())
                .clusterName("milena-" + clusterId + "-" + FORMAT + "-infinispan-" + org.infinispan.commons.util.Version.getMajorMinor()
                        + "-jgroups-" + Version.major + "." + Version.minor)
                .distributedSyncTimeout(RESPONSE_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .addProperty(JGroupsTransport.CHANNEL_CONFIGURATOR, new CacheChannelFactory(link, threads));
        global.jmx().disable();
        global.metrics().gauges(false).histograms(false);
        global.shutdown().hookBehavior(ShutdownHookBehavior.DONT_REGISTER);
        global.nonBlockingThreadPool().threadFactory(new NonBlocking(threads));
        global.blockingThreadPool().threadFactory(threads);
        global.expirationThreadPool().threadFactory(threads);
        global.listenerThreadPool().threadFactory(threads);
        this.link = link;
        manager = new DefaultCacheManager(global.build(), false);
        updateSchedulerUsers(1);
        try {
            manager.start();
            ensureNoSockets();
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    /** Stops RxJava's schedulers with the last instance. Their static thread would retain the application's class loader after an undeploy. */
    private static synchronized void updateSchedulerUsers(int delta) {
        runningInstances += delta;
        if (runningInstances == 0) {
            Schedulers.shutdown();
        } else {
            Schedulers.start();
        }
    }

    private JChannel channel() {
        return ((JGroupsTransport) manager.getCacheManagerConfiguration().transport().transport()).getChannel();
    }

    /**
     * Throws unless JGroups uses the broker's own transport. If Infinispan ignores the configured channel, it silently falls back to UDP multicast on
     * the host's network.
     */
    private void ensureNoSockets() {
        if (!(channel().getProtocolStack().getTransport() instanceof PeerTransport)) {
            throw new IllegalStateException("Infinispan created its own JGroups channel instead of using the broker's");
        }
    }

    /**
     * Starts the cache that these brokers share. Infinispan then transfers the chunks of record batches that the other brokers already hold.
     *
     * @param maxBytes the capacity of the Infinispan cache, which bounds that transfer; the segment cache enforces its own limit across all stores
     */
    GroupStore startCache(List<Integer> brokers, long maxBytes) {
        String name = brokers.stream().map(String::valueOf).collect(Collectors.joining("-", "replicas-", ""));
        ConfigurationBuilder cache = new ConfigurationBuilder();
        // With a single hash segment, a joining broker receives everything from one member, whose chunks are consecutive.
        cache.clustering().cacheMode(CacheMode.REPL_SYNC).remoteTimeout(RESPONSE_TIMEOUT_SECONDS, TimeUnit.SECONDS).hash().numSegments(1);
        cache.clustering().stateTransfer().awaitInitialTransfer(false).chunkSize(CHUNKS_PER_MESSAGE)
                .timeout(TRANSFER_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        cache.clustering().partitionHandling().whenSplit(PartitionHandling.ALLOW_READ_WRITES).mergePolicy(MergePolicy.NONE);
        cache.encoding().mediaType(MediaType.APPLICATION_OCTET_STREAM_TYPE);
        cache.memory().storage(StorageType.OFF_HEAP).maxSize(String.valueOf(maxBytes));
        cache.expiration().disableReaper();
        manager.defineConfiguration(name, cache.build());
        try {
            return new GroupStore(manager.<byte[], byte[]>getCache(name).getAdvancedCache());
        } catch (RuntimeException e) {
            manager.stopCache(name);
            throw e;
        }
    }

    /** Closes the store and stops its Infinispan cache on this broker. */
    void stopCache(GroupStore store) {
        store.close();
        manager.stopCache(store.name());
        manager.undefineConfiguration(store.name());
    }

    @Override
    public void close() {
        try {
            if (isCoordinatorGone()) { // disconnect first, or stopping each cache would wait for a response from the dead coordinator
                channel().disconnect();
            }
            manager.stop();
        } finally {
            updateSchedulerUsers(-1);
        }
    }

    /** Returns whether the JGroups coordinator is another broker that the metadata image does not list as live. */
    private boolean isCoordinatorGone() {
        JChannel channel = channel();
        View view = channel == null ? null : channel.getView();
        return view != null && channel.down(new Event(Event.GET_PHYSICAL_ADDRESS, view.getCoord())) instanceof IpAddress address
                && PeerTransport.broker(address) != link.brokerId() && !link.liveBrokerIds().contains(PeerTransport.broker(address));
    }
}

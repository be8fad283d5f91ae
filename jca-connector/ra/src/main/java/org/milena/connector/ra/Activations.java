package org.milena.connector.ra;

import jakarta.resource.NotSupportedException;
import jakarta.resource.ResourceException;
import jakarta.resource.spi.ActivationSpec;
import jakarta.resource.spi.InvalidPropertyException;
import jakarta.resource.spi.endpoint.MessageEndpointFactory;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.lang.management.ManagementFactory;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import javax.management.JMException;
import javax.management.ObjectName;
import javax.management.StandardMBean;
import javax.transaction.xa.XAResource;
import org.milena.client.ClientException;
import org.milena.client.Cluster;
import org.milena.client.ResourceManager;
import org.milena.client.ShareConsumer;
import org.milena.client.ShareGroupConfigs;
import org.milena.client.UndecidedBranch;
import org.milena.client.security.SecurityConfig;

/** The message-driven beans of this resource adapter. Thread-safe. */
final class Activations implements AutoCloseable {

    private static final Logger LOG = System.getLogger(Activations.class.getName());

    /** What is being delivered at the end may take so long. */
    private static final long END_MS = 30_000;

    /** A deployment waits so long to hear whether the broker can prepare transactions. */
    private static final int XA_CHECK_MS = 2_000;

    /** How long a deployment waits to learn whether the cluster accepts a share group's configs. */
    private static final int GROUP_CONFIGS_MS = 5_000;

    private record Key(MessageEndpointFactory factory, RecordActivationSpec spec) {
    }

    /** With everything that ends with it. */
    private record Running(GroupActivation activation, Clients.Lease client, Cluster fetching, Deserialization deserialization, ObjectName control,
                           boolean recovers) implements AutoCloseable {

        @Override
        public void close() {
            activation.stop(END_MS);
            fetching.close();
            client.close();
            try {
                deserialization.close();
                if (control != null) {
                    ManagementFactory.getPlatformMBeanServer().unregisterMBean(control);
                }
            } catch (Exception e) {
                LOG.log(Level.DEBUG, "The end of group " + activation.groupId(), e);
            }
        }
    }

    private final Clients clients;
    private final Executor threads;
    private final Narayana narayana;
    private final AutoCloseable registration;
    private final Map<Key, Running> running = new HashMap<>();
    private final Map<ClientSettings, Clients.Lease> recovering = new HashMap<>();
    /** Null: the transaction manager recovers when it starts, and can't be asked to do so later. */
    private final PromptRecovery recovery;
    private final AutomaticRecovery automatic;
    private boolean warned;

    /**
     * @param narayana  null: the server has another transaction manager, which asks for {@link #recoverable}
     * @param automatic what that other one does after a crash
     */
    Activations(Clients clients, Executor threads, Narayana narayana, AutomaticRecovery automatic) {
        this.automatic = automatic;
        this.clients = clients;
        this.threads = threads;
        this.narayana = narayana;
        this.recovery = narayana == null ? null : new PromptRecovery(narayana, threads);
        this.registration = narayana == null ? () -> { } : narayana.register(this::named);
    }

    /** @throws ResourceException the configuration is wrong, and says how; the broker need not be there */
    void activate(MessageEndpointFactory factory, RecordActivationSpec spec) throws ResourceException {
        ClassLoader application = factory.getEndpointClass().getClassLoader();
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(application);
        try {
            spec.setTopics(DeclaredTopics.names(spec.getTopics(), PayaraTopics.ofReceiver(factory, (MilenaResourceAdapter) spec.getResourceAdapter())));
            Running started = start(factory, spec, spec.config(), application);
            synchronized (this) {
                running.put(new Key(factory, spec), started);
            }
        } catch (IllegalArgumentException e) {
            throw new InvalidPropertyException(e.getMessage(), e);
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    /** @throws ResourceException the broker is there, and can't prepare a transaction */
    private Deliverings transacted(Endpoints endpoints, InboundConfig config, Clients.Lease client) throws ResourceException {
        try {
            client.cluster().checkBranches(XA_CHECK_MS);
        } catch (ClientException e) {
            throw new NotSupportedException("Group " + config.consumer().groupId() + ": " + e.getMessage()
                    + ". A bean whose method has @TransactionAttribute(NOT_SUPPORTED) can consume from there", e);
        }
        ResourceManager manager = manager(config);
        if (recovery != null) {
            recovery.watch(manager, recovering(config.client()));
        }
        warnIfNothingIsRecovered();
        return new Deliverings() {

            @Override
            public Delivering begin() {
                DeliveryResource resource = new DeliveryResource(manager, client.cluster(), config.transactionTimeoutMs(), automatic);
                return new TransactedDelivering(endpoints, resource, narayana == null ? resource : narayana.named(resource, name(config)));
            }

            @Override
            public void settle() {
                manager.settle(client.cluster());
            }

            @Override
            public String outlook(UndecidedBranch branch) {
                if (!branch.isOf(manager.name())) {
                    return Deliverings.super.outlook(branch);
                }
                String command = automatic.command();
                if (command != null) {
                    return "Transaction recovery is disabled on this server. Enable it with \"" + command + "\" and restart the server";
                }
                return recovery != null ? "Recovery has been requested from this server's transaction manager and takes about 30 seconds"
                        : "This server's transaction manager completes the branch when all applications have started, or otherwise at its next start";
            }
        };
    }

    /** Once; better before a crash than after it. */
    private synchronized void warnIfNothingIsRecovered() {
        String command = warned ? null : automatic.command();
        if (command != null && automatic.isLeftToOperator()) {
            warned = true;
            LOG.log(Level.WARNING, "Transaction recovery is disabled on this server, so a crash can block the partitions that its message-driven "
                    + "beans were consuming. Enable it with \"" + command + "\", which takes effect at the next start");
        }
    }

    /** Of the branches of a resource manager at its broker. */
    private static String name(InboundConfig config) {
        String servers = config.client().bootstrapServers();
        return "milena/" + config.resourceManager() + (servers == null ? "" : "@" + servers);
    }

    private static ResourceManager manager(InboundConfig config) {
        if (config.resourceManager() == null) {
            throw new IllegalArgumentException("This server has no name of its own by which its branches could be found again: resourceManager must be set, or"
                    + " the system property " + ServerDefaults.SERVER_NAME);
        }
        return ResourceManagers.of(config.client().bootstrapServers(), config.resourceManager());
    }

    /**
     * What finds the branches in doubt of these, also before they are activated; none, where the recovery manager was told without being asked.
     *
     * @throws ResourceException a configuration is wrong
     */
    XAResource[] recoverable(ActivationSpec[] specs) throws ResourceException {
        return narayana == null ? resources(specs).values().toArray(XAResource[]::new) : new XAResource[0];
    }

    /** What finds the branches in doubt of all that are active now. */
    XAResource[] active() throws ResourceException {
        return resources(specs()).values().toArray(XAResource[]::new);
    }

    private synchronized ActivationSpec[] specs() {
        return running.entrySet().stream().filter(each -> each.getValue().recovers).map(each -> each.getKey().spec).toArray(ActivationSpec[]::new);
    }

    private XAResource[] named() throws ResourceException {
        return resources(specs()).entrySet().stream().map(each -> narayana.named(each.getValue(), each.getKey())).toArray(XAResource[]::new);
    }

    /** One for each resource manager, by its name. */
    private Map<String, XAResource> resources(ActivationSpec[] specs) throws ResourceException {
        Map<String, XAResource> resources = new LinkedHashMap<>();
        for (ActivationSpec spec : specs) {
            if (spec instanceof RecordActivationSpec own) {
                try {
                    InboundConfig config = own.config();
                    if (config.resourceManager() != null) {
                        resources.putIfAbsent(name(config),
                                new BranchResource(manager(config), recovering(config.client()), config.transactionTimeoutMs(), automatic));
                    }
                } catch (IllegalArgumentException e) {
                    throw new InvalidPropertyException(e.getMessage(), e);
                }
            }
        }
        return resources;
    }

    private synchronized Cluster recovering(ClientSettings settings) {
        return recovering.computeIfAbsent(settings, clients::acquire).cluster();
    }

    private Running start(MessageEndpointFactory factory, RecordActivationSpec spec, InboundConfig config, ClassLoader application) throws ResourceException {
        Deserialization deserialization = new Deserialization(factory.getEndpointClass(), spec);
        try {
            return start(factory, config, application, deserialization);
        } catch (ResourceException | RuntimeException | Error e) {
            deserialization.close();
            throw e;
        }
    }

    private Running start(MessageEndpointFactory factory, InboundConfig config, ClassLoader application, Deserialization deserialization)
            throws ResourceException {
        Endpoints endpoints = new Endpoints(factory, config.isBatch());
        Clients.Lease client = clients.acquire(config.client());
        try {
            Deliverings deliverings = endpoints.isTransacted() ? transacted(endpoints, config, client)
                    : () -> new PlainDelivering(endpoints);
            ShareGroupConfigs groupConfigs = config.queue() ? configureShareGroup(config, client) : null;
            Cluster fetching = client.openCluster();
            DeadLetters deadLetters = new DeadLetters(config, client);
            ResourceOutage outage = new ResourceOutage(config, System::nanoTime);
            GroupActivation activation = config.queue()
                    ? new QueueActivation(config, new ShareConsumer(client.cluster(), fetching, config.consumer(), groupConfigs), threads, application,
                            deliverings, deserialization, new QueueDelivery(config, deadLetters, outage, endpoints.isTransacted()))
                    : new Activation(config, client.cluster(), fetching, threads, application, deliverings,
                            new PartitionDelivery.Shared(config, deadLetters, deserialization, outage));
            threads.execute(activation);
            // The identity of a bean without transactions need not have the right to recover.
            boolean recovers = endpoints.isTransacted() || config.client().security().equals(SecurityConfig.PLAINTEXT);
            return new Running(activation, client, fetching, deserialization, register(factory, activation, outage), recovers);
        } catch (ResourceException | RuntimeException | Error e) {
            client.close();
            throw e;
        }
    }

    /** @throws InvalidPropertyException if the cluster is available and cannot honour a property */
    private static ShareGroupConfigs configureShareGroup(InboundConfig config, Clients.Lease client) throws InvalidPropertyException {
        ShareGroupConfigs groupConfigs = new ShareGroupConfigs(client.cluster(), config.consumer(), QueueDelivery.deadLetterCount(config),
                config.deadLetterTopic(config.consumer().topics().get(0)));
        try {
            groupConfigs.applyIfAvailable(GROUP_CONFIGS_MS);
        } catch (ClientException e) {
            throw new InvalidPropertyException(e.getMessage(), e);
        }
        return groupConfigs;
    }

    /** Without management it goes, too. */
    private static ObjectName register(MessageEndpointFactory factory, GroupActivation activation, ResourceOutage outage) {
        try {
            ObjectName name = new ObjectName("org.milena.connector:type=Activation,group=" + ObjectName.quote(activation.groupId())
                    + ",name=" + ObjectName.quote(String.valueOf(factory.getActivationName())));
            Control control = new Control(activation, outage);
            ManagementFactory.getPlatformMBeanServer().registerMBean(new StandardMBean(control, ActivationControlMXBean.class, true), name);
            return name;
        } catch (JMException | RuntimeException e) {
            LOG.log(Level.WARNING, "Group " + activation.groupId() + " can't be managed: " + e.getMessage());
            return null;
        }
    }

    void deactivate(MessageEndpointFactory factory, RecordActivationSpec spec) {
        Running ending;
        synchronized (this) {
            ending = running.remove(new Key(factory, spec));
        }
        if (ending != null) {
            ending.close();
        }
    }

    @Override
    public void close() {
        if (recovery != null) {
            recovery.close();
        }
        List<Running> left;
        synchronized (this) {
            left = List.copyOf(running.values());
            running.clear();
        }
        for (Running each : left) {
            each.close();
        }
        synchronized (this) {
            for (Clients.Lease each : recovering.values()) { // no method reference, see Clients.close
                each.close();
            }
            recovering.clear();
        }
        try {
            registration.close();
        } catch (Exception e) {
            LOG.log(Level.WARNING, "The recovery manager goes on asking for branches of an adapter that has stopped", e);
        }
    }

    private record Control(GroupActivation activation, ResourceOutage outage) implements ActivationControlMXBean {

        @Override
        public String getGroupId() {
            return activation.groupId();
        }

        @Override
        public boolean isMember() {
            return activation.isMember();
        }

        @Override
        public int getPartitions() {
            return activation.partitions();
        }

        @Override
        public boolean isPaused() {
            return activation.isPaused();
        }

        @Override
        public String getResourceOutage() {
            return outage.reason();
        }

        @Override
        public int getAwaitingDeadLetter() {
            return activation.awaitingDeadLetter();
        }

        @Override
        public void pause() {
            activation.pause();
        }

        @Override
        public void resume() {
            activation.resume();
        }
    }
}

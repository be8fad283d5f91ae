package org.milena.jms.ra.move;

import jakarta.jms.JMSException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.function.LongConsumer;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.milena.client.ClientConfig;
import org.milena.client.ClientException;
import org.milena.client.Cluster;
import org.milena.client.ConsumerConfig;
import org.milena.client.CopyProgress;
import org.milena.client.Endpoint;
import org.milena.client.GroupOffset;
import org.milena.client.JmsCatalog;
import org.milena.client.JmsDestination;
import org.milena.client.JmsSubscription;
import org.milena.client.ShareConsumer;
import org.milena.client.ShareOptions;
import org.milena.client.SocketIo;
import org.milena.client.security.SecurityConfig;
import org.milena.connector.OutboundRecord;
import org.milena.jms.error.JmsErrors;
import org.milena.protocol.jms.SubscriptionId;
import org.milena.protocol.selector.InvalidSelectorException;
import org.milena.protocol.selector.Selector;

/**
 * The Milena cluster that receives backlogs. A backlog is first written to a file, which fixes its order. Each transaction then commits a portion
 * of that file with the number of messages sent so far, so a send can be repeated after a failure at any point. Used by one thread.
 */
public final class MoveTarget implements AutoCloseable {

    /** The prefix of the groups and transactional ids. */
    private static final String NAME = "milena-jms-move";
    private static final int TIMEOUT_MS = 60_000;
    private static final int TRANSACTION_TIMEOUT_MS = 3 * TIMEOUT_MS;
    private static final int MAX_REQUEST_BYTES = 100 << 20;
    private static final ClientConfig CONFIG = new ClientConfig(NAME, ClientConfig.DEFAULT.requestTimeoutMs(), TIMEOUT_MS,
            ClientConfig.DEFAULT.retryBackoffMs(), ClientConfig.DEFAULT.metadataMaxAgeMs(), MAX_REQUEST_BYTES);

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final SocketIo sockets;
    private final Cluster cluster;
    private final JmsCatalog catalog;

    /** An argument that is not set is the empty string. */
    public MoveTarget(String bootstrapServers, String clientConfigFile, String addressSettings) {
        Map<String, String> config = clientConfigFile.isEmpty() ? Map.of() : SecurityConfig.read(Path.of(clientConfigFile));
        String servers = bootstrapServers.isEmpty() ? config.getOrDefault("bootstrap.servers", "") : bootstrapServers;
        sockets = new SocketIo(Endpoint.parse(servers), threads, SecurityConfig.of(config));
        cluster = Cluster.withoutTopicCreation(sockets, CONFIG);
        catalog = new JmsCatalog(cluster, TIMEOUT_MS, addressSettings);
    }

    /**
     * Creates the backlog's destination and its file.
     *
     * @throws JMSException if the backlog cannot be moved, or if the destination has its messages from an earlier move
     */
    public BacklogWriter write(Backlog backlog, Path directory) throws JMSException, IOException {
        try {
            String group = backlog.subscription() == null ? null : checkedGroup(backlog.subscription());
            JmsDestination target = resolve(backlog);
            GroupOffset earlier = progress(backlog, target).recover();
            if (earlier != null) {
                throw new JMSException("An earlier move has sent " + earlier.offset() + " of its messages, which might be repeated. Remove them "
                        + "from Milena, and delete the consumer group " + name(backlog));
            }
            return new BacklogWriter(recordsFile(backlog, directory), target, group);
        } catch (ClientException e) {
            throw JmsErrors.of(e);
        }
    }

    private static String checkedGroup(Backlog.Subscription subscription) throws JMSException {
        try {
            Selector.parse(subscription.selector());
            return new SubscriptionId(subscription.clientId(), subscription.name(), true).groupId();
        } catch (InvalidSelectorException | InvalidTopicException e) {
            throw JmsErrors.caused(new JMSException(e.getMessage()), e);
        }
    }

    /** Creates the backlog's subscription if it has one. That happens once, because its consumer may be running when a move is resumed. */
    public void subscribe(Backlog backlog, Path directory) throws JMSException, IOException {
        Backlog.Subscription wanted = backlog.subscription();
        Path marker = directory.resolve(backlog.id() + ".subscribed");
        if (wanted == null || Files.exists(marker)) {
            return;
        }
        try {
            Uuid member = Uuid.randomUuid();
            JmsDestination created = catalog.subscribe(new JmsSubscription(backlog.destination(), wanted.clientId(), wanted.name(), true,
                    wanted.shared(), wanted.selector(), wanted.noLocal()), member.toString());
            ConsumerConfig config = ConsumerConfig.of(created.groupId(), List.of(created.topic()));
            ShareConsumer.ofWholeTopic(cluster, cluster, config, ShareOptions.NONE, member, new Semaphore(1)).leave(TIMEOUT_MS);
        } catch (ClientException e) {
            throw JmsErrors.of(e);
        }
        Files.createFile(marker);
    }

    /**
     * Sends what the cluster still lacks of a backlog's file.
     *
     * @param messages how many the file has
     * @param onCommit receives the number of messages sent so far
     * @return the number of messages that the cluster reports as committed
     */
    public long send(Backlog backlog, Path directory, long messages, LongConsumer onCommit) throws JMSException, IOException {
        Path marker = directory.resolve(backlog.id() + ".started");
        try {
            JmsDestination target = resolve(backlog);
            CopyProgress progress = progress(backlog, target);
            long sent = count(progress.recover());
            if (sent == 0 && Files.exists(marker)) {
                throw new JMSException("Some of its messages were sent, but the offset of the consumer group " + name(backlog) + " has expired or "
                        + "was deleted. To send all of them again, delete " + marker);
            }
            try (BacklogReader reader = new BacklogReader(recordsFile(backlog, directory), target.topic())) {
                reader.skip(sent);
                while (sent < messages) {
                    List<OutboundRecord> portion = reader.nextPortion(messages - sent);
                    sent += portion.size();
                    progress.commit(portion, GroupOffset.at(sent));
                    Files.write(marker, new byte[0]);
                    onCommit.accept(sent);
                }
            }
            return count(progress.recover());
        } catch (ClientException e) {
            throw JmsErrors.of(e);
        }
    }

    private static long count(GroupOffset position) {
        return position == null ? 0 : position.offset();
    }

    private JmsDestination resolve(Backlog backlog) throws ClientException {
        return catalog.resolve(backlog.subscription() == null, backlog.destination(), JmsCatalog.Use.SEND);
    }

    private CopyProgress progress(Backlog backlog, JmsDestination target) {
        return new CopyProgress(cluster, name(backlog), target.topic(), TRANSACTION_TIMEOUT_MS);
    }

    private static String name(Backlog backlog) {
        return NAME + "-" + backlog.id();
    }

    private static Path recordsFile(Backlog backlog, Path directory) {
        return directory.resolve(backlog.id() + ".records");
    }

    @Override
    public void close() {
        cluster.close();
        sockets.close();
        threads.shutdown();
    }
}

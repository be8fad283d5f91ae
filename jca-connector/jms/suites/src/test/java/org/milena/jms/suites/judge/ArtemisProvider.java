package org.milena.jms.suites.judge;

import jakarta.jms.ConnectionFactory;
import jakarta.jms.Session;
import jakarta.jms.XAConnectionFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.NoSuchElementException;
import org.apache.activemq.artemis.api.core.QueueConfiguration;
import org.apache.activemq.artemis.api.core.RoutingType;
import org.apache.activemq.artemis.api.core.SimpleString;
import org.apache.activemq.artemis.core.config.Configuration;
import org.apache.activemq.artemis.core.config.impl.ConfigurationImpl;
import org.apache.activemq.artemis.core.server.ActiveMQServer;
import org.apache.activemq.artemis.core.server.ActiveMQServers;
import org.apache.activemq.artemis.core.server.MessageReference;
import org.apache.activemq.artemis.core.server.Queue;
import org.apache.activemq.artemis.core.server.impl.AddressInfo;
import org.apache.activemq.artemis.core.settings.impl.AddressSettings;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.apache.activemq.artemis.jms.client.ActiveMQSession;
import org.apache.activemq.artemis.utils.collections.LinkedListIterator;
import org.milena.jms.suites.judge.Program.Line;
import org.milena.jms.suites.judge.Step.Bin;
import org.milena.jms.suites.judge.Step.Target;
import org.milena.testing.Wait;

/** Artemis in this JVM, without sockets, persistence or read-ahead. */
final class ArtemisProvider implements Provider {

    private static final String URL = "vm://0";
    private static final long EXPIRY_SCAN_MS = 20;

    private final ActiveMQServer server;
    private final ActiveMQConnectionFactory factory = new ActiveMQConnectionFactory(URL);

    ArtemisProvider(Path dir) throws Exception {
        Configuration config = new ConfigurationImpl().setPersistenceEnabled(false).setSecurityEnabled(false).setJMXManagementEnabled(false)
                .setMessageExpiryScanPeriod(EXPIRY_SCAN_MS).setMaxDiskUsage(-1).addAcceptorConfiguration("in-vm", URL);
        config.setBrokerInstance(dir.toFile());
        server = ActiveMQServers.newActiveMQServer(config);
        server.start();
        factory.setConsumerWindowSize(0);
        factory.setBlockOnAcknowledge(true);
        factory.setCallTimeout(Wait.TIMEOUT.toMillis());
    }

    @Override
    public ConnectionFactory factory() {
        return factory;
    }

    @Override
    public XAConnectionFactory xaFactory() {
        return factory;
    }

    @Override
    public boolean canRun(Program program) {
        return program.runsOnArtemis();
    }

    /** After a {@code receiveNoWait} that has found a message, a rollback lets the consumer read ahead despite its window of 0. */
    @Override
    public boolean receivesWithoutWaiting() {
        return false;
    }

    @Override
    public void prepare(Names names, Program program) throws Exception {
        for (Target target : Target.values()) {
            AddressSettings settings = new AddressSettings().setMaxDeliveryAttempts(Model.DELIVERY_LIMIT)
                    .setDeadLetterAddress(createQueue(names.of(Bin.DEAD_LETTERS, target)));
            if (target == Target.TOPIC) {
                server.addAddressInfo(new AddressInfo(SimpleString.of(names.of(target)), RoutingType.MULTICAST));
            } else {
                settings.setExpiryAddress(createQueue(names.of(Bin.EXPIRED, target)));
            }
            server.getAddressSettingsRepository().addMatch(names.of(target), settings);
            if (target != Target.TOPIC) {
                createQueue(names.of(target));
            }
        }
    }

    private SimpleString createQueue(String name) throws Exception {
        return server.createQueue(QueueConfiguration.of(name).setRoutingType(RoutingType.ANYCAST).setAutoCreateAddress(true)).getName();
    }

    /**
     * A receive withdraws its credit without waiting for a response, and the session's next request is served after that. A browser ends at an
     * expired message that the scan has not yet removed.
     */
    @Override
    public void settle(Names names, Line line, Session session, Duration patience) throws Exception {
        ((ActiveMQSession) session).getCoreSession().addressQuery(SimpleString.of(names.of(Target.TOPIC)));
        for (Target target : Target.values()) {
            for (Queue queue : server.getPostOffice().listQueuesForAddress(SimpleString.of(names.of(target)))) {
                Wait.until("the scan for expired messages", patience, () -> !hasExpiredMessage(queue));
            }
        }
    }

    private boolean hasExpiredMessage(Queue queue) {
        try (LinkedListIterator<MessageReference> references = queue.browserIterator()) {
            while (references.hasNext()) {
                if (references.next().getMessage().isExpired()) {
                    return true;
                }
            }
            return false;
        } catch (NoSuchElementException removedMeanwhile) {
            return true;
        }
    }

    /** The scan for expired messages visits every queue. */
    @Override
    public void cleanUp(Names names) throws Exception {
        for (SimpleString address : server.getPostOffice().getAddresses()) {
            if (address.toString().startsWith(names.clientId() + "-")) {
                server.removeAddressInfo(address, null, true);
                server.getAddressSettingsRepository().removeMatch(address.toString());
            }
        }
    }

    @Override
    public void close() throws Exception {
        factory.close();
        server.stop();
    }

    @Override
    public String toString() {
        return "Artemis";
    }
}

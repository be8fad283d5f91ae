package org.milena.setup.move;

import jakarta.jms.ConnectionFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.apache.activemq.artemis.api.core.QueueConfiguration;
import org.apache.activemq.artemis.api.core.RoutingType;
import org.apache.activemq.artemis.api.core.SimpleString;
import org.apache.activemq.artemis.core.config.Configuration;
import org.apache.activemq.artemis.core.config.impl.ConfigurationImpl;
import org.apache.activemq.artemis.core.server.ActiveMQServer;
import org.apache.activemq.artemis.core.server.ActiveMQServers;
import org.apache.activemq.artemis.core.server.JournalType;
import org.apache.activemq.artemis.core.server.Queue;
import org.apache.activemq.artemis.core.settings.impl.AddressSettings;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;

/** An Artemis with a journal and no sockets. Addresses that begin with {@code paged.} page early, and a rollback makes a dead letter. */
final class OldArtemis {

    private static final String URL = "vm://0";
    /** It would log every message. */
    private static final Logger AUDIT = Logger.getLogger("org.apache.activemq.audit");

    private final Path home;
    private final ActiveMQConnectionFactory factory = new ActiveMQConnectionFactory(URL);
    private ActiveMQServer server;

    OldArtemis(Path home) {
        this.home = home;
        AUDIT.setLevel(Level.OFF);
    }

    void start() throws Exception {
        Configuration config = new ConfigurationImpl().setSecurityEnabled(false).setJMXManagementEnabled(false).setMaxDiskUsage(-1)
                .setJournalType(JournalType.NIO).setJournalDatasync(false).setJournalFileSize(1024 * 1024).setMessageExpiryScanPeriod(-1)
                .setJournalBufferTimeout_NIO(0).addAcceptorConfiguration("in-vm", URL)
                .addQueueConfiguration(QueueConfiguration.of("DLQ").setRoutingType(RoutingType.ANYCAST))
                .addAddressSetting("#", new AddressSettings().setMaxDeliveryAttempts(1).setDeadLetterAddress(SimpleString.of("DLQ")))
                .addAddressSetting("paged.#", new AddressSettings().setMaxSizeBytes(20_000).setPageSizeBytes(10_000));
        config.setBrokerInstance(home.toFile());
        server = ActiveMQServers.newActiveMQServer(config);
        server.start();
    }

    ConnectionFactory factory() {
        return factory;
    }

    ConnectionFactory compressingFactory() {
        return new ActiveMQConnectionFactory(URL + "?compressLargeMessage=true");
    }

    Queue queue(String name) {
        return server.locateQueue(name);
    }

    void stop() throws Exception {
        server.stop();
    }

    MovePlan.Journal journal(Map<String, Long> counts) {
        Configuration config = server.getConfiguration();
        return new MovePlan.Journal(config.getBindingsLocation().toString(), config.getJournalLocation().toString(),
                config.getLargeMessagesLocation().toString(), config.getPagingLocation().toString(), counts);
    }

    /** A hash of each of its files. */
    Map<Path, Integer> files() throws IOException {
        Map<Path, Integer> hashes = new TreeMap<>();
        try (Stream<Path> files = Files.walk(home)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                hashes.put(file, Arrays.hashCode(Files.readAllBytes(file)));
            }
        }
        return hashes;
    }
}

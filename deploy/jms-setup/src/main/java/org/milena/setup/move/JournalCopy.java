package org.milena.setup.move;

import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.stream.Stream;
import org.apache.activemq.artemis.core.config.Configuration;
import org.apache.activemq.artemis.core.config.impl.ConfigurationImpl;
import org.apache.activemq.artemis.core.paging.cursor.PageIterator;
import org.apache.activemq.artemis.core.postoffice.QueueBinding;
import org.apache.activemq.artemis.core.server.ActiveMQServer;
import org.apache.activemq.artemis.core.server.JournalType;
import org.apache.activemq.artemis.core.server.MessageReference;
import org.apache.activemq.artemis.core.server.Queue;
import org.apache.activemq.artemis.core.server.impl.ActiveMQServerImpl;
import org.apache.activemq.artemis.core.server.impl.ServiceRegistryImpl;
import org.apache.activemq.artemis.core.settings.impl.AddressSettings;
import org.apache.activemq.artemis.utils.collections.LinkedListIterator;

/**
 * An Artemis in this process, on a copy of a stopped server's files, because loading a journal changes it. It has no acceptor and runs no timed
 * task, so no message expires, falls due or is delivered while it is read. It holds the messages that the server held in memory, and reads the
 * paged ones a page at a time.
 */
final class JournalCopy implements AutoCloseable {

    /** Receives the messages of a queue. */
    interface Visitor {
        void visit(MessageReference reference) throws IOException;
    }

    private static final int MIN_JOURNAL_FILES = 2;

    private final Path directory;
    private final ActiveMQServer server;

    JournalCopy(MovePlan.Journal original, Path directory) throws IOException {
        this.directory = directory;
        MoveDirectory.deleteTree(directory);
        if (!Files.isDirectory(Path.of(original.messages()))) {
            throw new MoveException("Artemis' journal " + original.messages() + " does not exist. Run the command on the server's machine.");
        }
        Configuration config = new ConfigurationImpl().setBindingsDirectory(copy(original.bindings(), "bindings"))
                .setJournalDirectory(copy(original.messages(), "journal")).setLargeMessagesDirectory(copy(original.largeMessages(), "large"))
                .setPagingDirectory(copy(original.paging(), "paging")).setJournalType(JournalType.NIO).setJournalMinFiles(MIN_JOURNAL_FILES)
                .setJournalDatasync(false).setSecurityEnabled(false).setJMXManagementEnabled(false).setResolveProtocols(false)
                .setCriticalAnalyzer(false).setMaxDiskUsage(-1).setGlobalMaxSize(-1)
                .addAddressSetting("#", new AddressSettings().setAutoDeleteQueues(false).setAutoDeleteAddresses(false).setMaxReadPageMessages(1));
        config.setBrokerInstance(directory.toFile());
        ScheduledThreadPoolExecutor neverRuns = new ScheduledThreadPoolExecutor(1, new ThreadPoolExecutor.DiscardPolicy());
        neverRuns.shutdown();
        ServiceRegistryImpl services = new ServiceRegistryImpl();
        services.setScheduledExecutorService(neverRuns);
        server = new ActiveMQServerImpl(config, null, null, null, services);
        start(original);
    }

    private void start(MovePlan.Journal original) throws IOException {
        Exception[] failure = new Exception[1];
        server.registerActivationFailureListener(cause -> failure[0] = cause);
        try {
            server.start();
        } catch (Exception e) {
            failure[0] = e;
        }
        if (failure[0] != null || !server.isActive()) {
            close();
            throw new MoveException("Artemis cannot load a copy of its journal " + original.messages() + ": " + failure[0]);
        }
    }

    private String copy(String original, String name) throws IOException {
        Path from = Path.of(original);
        Path to = Files.createDirectories(directory.resolve(name));
        if (Files.isDirectory(from)) {
            try (Stream<Path> files = Files.walk(from, FileVisitOption.FOLLOW_LINKS)) {
                for (Iterator<Path> each = files.skip(1).iterator(); each.hasNext();) {
                    Path file = each.next();
                    Files.copy(file, to.resolve(from.relativize(file)));
                }
            }
        }
        return to.toAbsolutePath().toString();
    }

    /** Differs for each Artemis server, and is stored with its journal. */
    String nodeId() {
        return server.getNodeID().toString();
    }

    int transactionsInDoubt() {
        return server.getResourceManager().getPreparedTransactions().size();
    }

    List<Queue> queues() {
        return server.getPostOffice().getAllBindings().filter(QueueBinding.class::isInstance).map(binding -> ((QueueBinding) binding).getQueue())
                .sorted(Comparator.comparing(queue -> queue.getName().toString())).toList();
    }

    /**
     * Visits the messages in the order in which Artemis would deliver them: the journal's by priority, the paged ones, and the scheduled ones.
     * Artemis may load paged messages into the queue at any time, so those are taken only from the pages.
     */
    void read(Queue queue, Visitor visitor) throws IOException {
        try (LinkedListIterator<MessageReference> loaded = queue.iterator()) {
            visitUnlessPaged(loaded, visitor);
        }
        if (queue.getPageSubscription() != null) {
            try (PageIterator paged = queue.getPageSubscription().iterator(true)) {
                while (paged.hasNext()) {
                    visitor.visit(paged.next());
                }
            }
        }
        visitUnlessPaged(queue.getScheduledMessages().iterator(), visitor);
    }

    private static void visitUnlessPaged(Iterator<MessageReference> references, Visitor visitor) throws IOException {
        while (references.hasNext()) {
            MessageReference reference = references.next();
            if (!reference.isPaged()) {
                visitor.visit(reference);
            }
        }
    }

    @Override
    public void close() throws IOException {
        try {
            server.stop();
        } catch (Exception e) {
            throw new IOException("The Artemis on the copy of the journal did not stop", e);
        }
        MoveDirectory.deleteTree(directory);
    }
}

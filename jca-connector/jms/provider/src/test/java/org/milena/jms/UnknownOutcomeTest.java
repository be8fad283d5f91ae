package org.milena.jms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.client.ClientConfig;
import org.milena.client.Cluster;
import org.milena.client.Dialer;
import org.milena.client.Endpoint;
import org.milena.client.ResourceManager;
import org.milena.client.ServerProcess;
import org.milena.client.SocketIo;
import org.milena.client.Transport;
import org.milena.jms.message.ObjectFilter;
import org.milena.jms.session.ConnectionOptions;
import org.milena.jms.session.Domain;
import org.milena.jms.session.JmsClient;
import org.milena.jms.session.MilenaConnection;
import org.milena.protocol.PrivateApiKey;
import org.milena.testing.Wait;

/** The order of a queue's messages while a client cannot reach the coordinator of its transaction. */
class UnknownOutcomeTest {

    private static final ClientConfig CONFIG = new ClientConfig("shop", 30_000, 5_000, 10, 300_000, 1 << 20);
    private static final ConnectionOptions OPTIONS = new ConnectionOptions(Domain.ANY, null, ObjectFilter.of(null), null);
    /** Longer than a client waits by its own clock. */
    private static final long WATCH_MS = 2_500;
    private static final int TRANSACTION_TIMEOUT_MS = 900_000;

    /** The part of a commit's chain of requests that the broker serves. */
    enum Served { NOTHING, ACKNOWLEDGEMENT, ALL }

    private volatile boolean coordinatorIsCutOff;
    private volatile Served served;

    @ParameterizedTest
    @EnumSource
    void noMessageIsLostRepeatedOrOvertaken(Served part, @TempDir Path dir) throws Exception {
        served = part;
        ExecutorService threads = Executors.newCachedThreadPool();
        ResourceManager manager = new ResourceManager(ServerProcess.current("shop"), "1");
        try (EmbeddedBroker broker = EmbeddedBroker.start(dir);
             SocketIo sockets = new SocketIo(Endpoint.parse(broker.bootstrap()), threads);
             Cluster cluster = new Cluster(losingBranchRequests(sockets), CONFIG);
             JmsClient client = new JmsClient(cluster, () -> new Cluster(sockets, CONFIG), threads, () -> manager, TRANSACTION_TIMEOUT_MS);
             MilenaConnection connection = new MilenaConnection(client, OPTIONS, () -> { })) {
            fill(broker);
            connection.open();
            connection.start();
            Session session = connection.createSession(Session.SESSION_TRANSACTED);
            MessageConsumer consumer = session.createConsumer(session.createQueue("orders"));
            assertThat(next(consumer)).isEqualTo("0");
            session.commit();
            assertThat(List.of(next(consumer), next(consumer))).containsExactly("1", "2");

            coordinatorIsCutOff = true;
            assertThatThrownBy(session::commit).hasMessageContaining("It is unknown whether");
            if (part == Served.ACKNOWLEDGEMENT) {
                assertThat(consumer.receive(WATCH_MS)).isNull();
            }
            coordinatorIsCutOff = false;

            for (int expected = part == Served.ALL ? 3 : 1; expected < 5; expected++) {
                assertThat(next(consumer)).isEqualTo(String.valueOf(expected));
            }
            session.commit();
        } finally {
            threads.shutdownNow();
        }
    }

    /** In a transaction and with the default timeouts, so that the coordinators are ready afterwards. */
    private static void fill(EmbeddedBroker broker) {
        try (MilenaConnectionFactory factory = new MilenaConnectionFactory(broker.bootstrap());
             JMSContext context = factory.createContext(JMSContext.SESSION_TRANSACTED)) {
            TestCluster.send(context, context.createQueue("orders"), TestCluster.numbers(5));
            context.commit();
        }
    }

    private static String next(MessageConsumer consumer) throws JMSException {
        return consumer.receive(Wait.TIMEOUT.toMillis()).getBody(String.class);
    }

    private Dialer losingBranchRequests(Dialer sockets) {
        return new Dialer() {
            @Override
            public List<Endpoint> bootstrap() {
                return sockets.bootstrap();
            }

            @Override
            public Transport open(Endpoint endpoint) throws IOException {
                return new Losing(sockets.open(endpoint));
            }
        };
    }

    /** Fails the requests about branches while the coordinator is cut off. */
    private final class Losing implements Transport {

        private final Transport broker;

        private Losing(Transport broker) {
            this.broker = broker;
        }

        @Override
        public CompletionStage<ByteBuffer> send(ByteBuffer frame) {
            short key = frame.getShort(frame.position());
            boolean isChain = key == PrivateApiKey.REQUEST_CHAIN.id();
            if (!coordinatorIsCutOff || !isChain && key != PrivateApiKey.XA_BRANCHES.id()) {
                return broker.send(frame);
            }
            CompletableFuture<ByteBuffer> lost = CompletableFuture.failedFuture(new IOException("The coordinator is cut off"));
            if (!isChain || served == Served.NOTHING) {
                return lost;
            }
            return broker.send(served == Served.ALL ? frame : withFirstRequestOnly(frame)).thenCompose(response -> lost);
        }

        private ByteBuffer withFirstRequestOnly(ByteBuffer chain) {
            ByteBuffer body = chain.duplicate();
            new RequestHeaderData(new ByteBufferAccessor(body), PrivateApiKey.REQUEST_HEADER_VERSION);
            return chain.putInt(body.position(), 1);
        }

        @Override
        public boolean isOpen() {
            return broker.isOpen();
        }

        @Override
        public void close() {
            broker.close();
        }
    }
}

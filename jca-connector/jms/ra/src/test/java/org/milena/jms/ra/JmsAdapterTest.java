package org.milena.jms.ra;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.ejb.MessageDriven;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.Destination;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.JMSSecurityException;
import jakarta.jms.Message;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import jakarta.jms.XAConnection;
import jakarta.jms.XAConnectionFactory;
import jakarta.jms.XASession;
import jakarta.resource.spi.InvalidPropertyException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.milena.broker.metadata.InMemoryMetadataStore;
import org.milena.broker.testing.EmbeddedBroker;
import org.milena.client.BranchXid;
import org.milena.connector.DeadLetter;
import org.milena.jms.destination.MilenaQueue;
import org.milena.jms.destination.MilenaTopic;
import org.milena.jms.error.JmsErrors;
import org.milena.testing.Wait;

/** Factories and beans against one broker. Its second listener enforces ACLs for the user shop, who may use what begins with "shop". */
class JmsAdapterTest {

    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required ";
    private static final String QUEUE = "destinationType=jakarta.jms.Queue";
    private static final String TOPIC = "destinationType=jakarta.jms.Topic";

    @TempDir
    static Path dir;
    private static EmbeddedBroker broker;

    private final BlockingQueue<String> seen = new LinkedBlockingQueue<>();
    private FakeContainer server;
    private ConnectionFactory factory;
    private JMSContext context;

    /** The class of a bean whose destination is its mappedName. */
    @MessageDriven(mappedName = "jms/mapped")
    private final class Mapped implements FakeContainer.Bean {
        @Override
        public void onMessage(Message message) throws JMSException {
            note(message);
        }
    }

    @BeforeAll
    static void startBroker() throws Exception {
        broker = EmbeddedBroker.start(dir, new InMemoryMetadataStore(), Map.of("listeners", "PLAINTEXT://127.0.0.1:0,SASL_PLAINTEXT://127.0.0.1:0",
                "sasl.enabled.mechanisms", "PLAIN", "listener.name.sasl_plaintext.plain.sasl.jaas.config",
                PLAIN + "user_shop=secret user_root=secret;", "milena.acl.mode", "enforce",
                "super.users", "User:ANONYMOUS;User:root", "offsets.topic.num.partitions", "1", "transaction.state.log.num.partitions", "1"));
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrap("SASL_PLAINTEXT"), "security.protocol", "SASL_PLAINTEXT",
                "sasl.mechanism", "PLAIN", "sasl.jaas.config", PLAIN + "username=root password=secret;"))) {
            admin.createAcls(List.of(acl(ResourceType.TOPIC, "shop", AclOperation.READ), acl(ResourceType.TOPIC, "shop", AclOperation.CREATE),
                    acl(ResourceType.GROUP, "shop", AclOperation.READ), acl(ResourceType.TOPIC, "shop.out", AclOperation.WRITE),
                    acl(ResourceType.TRANSACTIONAL_ID, "shop", AclOperation.WRITE))).all().get();
        }
    }

    private static AclBinding acl(ResourceType type, String prefix, AclOperation operation) {
        return new AclBinding(new ResourcePattern(type, prefix, PatternType.PREFIXED),
                new AccessControlEntry("User:shop", "*", operation, AclPermissionType.ALLOW));
    }

    @AfterAll
    static void stopBroker() {
        broker.close();
    }

    @BeforeEach
    void startServer() throws Exception {
        server = new FakeContainer(broker.bootstrap("PLAINTEXT"));
        factory = server.factory();
        context = factory.createContext();
    }

    @AfterEach
    void stopServer() {
        context.close();
        server.close();
        Wait.until("the end of the adapter's threads",
                () -> Thread.getAllStackTraces().keySet().stream().noneMatch(thread -> thread.getName().startsWith("milena-jms-ra-")));
    }

    private void note(Message message) throws JMSException {
        seen.add(message.getBody(String.class) + message.getIntProperty("JMSXDeliveryCount"));
    }

    private List<String> await(int count) {
        Wait.until(count + " deliveries", () -> seen.size() >= count);
        return List.copyOf(seen);
    }

    private void send(String queue, String... texts) {
        Stream.of(texts).forEach(text -> context.createProducer().send(new MilenaQueue(queue), text));
    }

    private Message next(String queue) {
        try (JMSConsumer consumer = context.createConsumer(new MilenaQueue(queue))) {
            return Objects.requireNonNull(consumer.receive(Wait.TIMEOUT.toMillis()), "No message has arrived");
        }
    }

    private String nextText(String queue) throws JMSException {
        return next(queue).getBody(String.class);
    }

    private static String[] secured(String... more) {
        return Stream.concat(Stream.of("bootstrapServers=" + broker.bootstrap("SASL_PLAINTEXT"), "securityProtocol=SASL_PLAINTEXT",
                "saslMechanism=PLAIN"), Stream.of(more)).toArray(String[]::new);
    }

    @Test
    void aSessionFromBeforeTheTransactionWorksInEachOfItsCallersTransactions() throws Exception {
        send("cached", "first");
        server.begin();
        send("cached", "rolled back");
        assertThat(nextText("cached")).isEqualTo("first");
        FakeContainer.Transaction outer = server.current.get();
        server.begin();
        send("cached", "nested");
        server.end(true);
        server.current.set(outer);
        send("cached", "also rolled back");
        server.end(false);
        send("cached", "last");

        assertThat(List.of(nextText("cached"), nextText("cached"), nextText("cached"))).containsExactlyInAnyOrder("first", "nested", "last");
    }

    @Test
    void anXaSessionJoinsTheCallersTransactionUnlessItsOwnResourceHasABranch() throws Exception {
        try (XAConnection connection = ((XAConnectionFactory) factory).createXAConnection()) {
            XASession session = connection.createXASession();
            MessageProducer producer = session.createProducer(new MilenaQueue("xa"));
            for (boolean commit : List.of(false, true)) {
                server.begin();
                producer.send(session.createTextMessage("joined " + commit));
                server.end(commit);
            }
            assertThat(nextText("xa")).isEqualTo("joined true");

            Xid xid = BranchXid.local(new byte[] {1});
            session.getXAResource().start(xid, XAResource.TMNOFLAGS);
            producer.send(session.createTextMessage("own"));
            session.getXAResource().end(xid, XAResource.TMSUCCESS);
            session.getXAResource().rollback(xid);
            producer.send(session.createTextMessage("outside"));
        }
        assertThat(nextText("xa")).isEqualTo("outside");
    }

    @Test
    void withTheStrictOptionAContextCreatesNoOtherContext() {
        context.createContext(JMSContext.AUTO_ACKNOWLEDGE).close();
        System.setProperty("milena.jms.strict", "true");
        try {
            assertThatThrownBy(() -> context.createContext(JMSContext.AUTO_ACKNOWLEDGE)).isInstanceOf(JMSRuntimeException.class);
        } finally {
            System.clearProperty("milena.jms.strict");
        }
    }

    @Test
    void theSwitchCommandLearnsWhetherItCanUseTheBroker() {
        assertThat(SwitchChecks.broker(broker.bootstrap("PLAINTEXT"), "", "#:max-delivery-attempts=3", "shop1")).isEmpty();
        assertThat(SwitchChecks.broker(broker.bootstrap("PLAINTEXT"), "", "#:max-delivery-attempts=1", "").orElseThrow())
                .contains("allows 2 to 10");
    }

    @Test
    void aReceivedDestinationEqualsTheProxyThatWildFlyBinds() {
        MilenaQueue queue = new MilenaQueue("proxied");
        Destination bound = (Destination) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {jakarta.jms.Queue.class},
                (proxy, method, arguments) -> method.invoke(queue, arguments));
        context.createProducer().send(bound, "a");

        assertThat(JmsErrors.get(next("proxied")::getJMSDestination)).isEqualTo(bound).hasSameHashCodeAs(bound);
        assertThat(bound).isEqualTo(queue).isNotEqualTo(new MilenaTopic("proxied"));
        assertThat(new MilenaQueue("other")).isNotEqualTo(bound);
    }

    @Test
    void aSendIsRefusedIfTheServerDoesNotEnlistThePool() throws Exception {
        server.enlists = false;
        server.begin();
        assertThatThrownBy(() -> send("unenlisted", "escaped")).isInstanceOf(JMSRuntimeException.class).hasMessageContaining("XATransaction");
        server.end(true);
        send("unenlisted", "later");

        assertThat(nextText("unenlisted")).isEqualTo("later");
    }

    @Test
    void theTransactedFlagCountsOnlyWithAllowLocalTransactions() throws Exception {
        for (String allowed : List.of("true", "false")) {
            try (Connection connection = server.factory("allowLocalTransactions=" + allowed).createConnection()) {
                Session session = connection.createSession(true, Session.AUTO_ACKNOWLEDGE);
                session.createProducer(new MilenaQueue("uncommitted")).send(session.createTextMessage(allowed));
            }
        }
        assertThat(nextText("uncommitted")).isEqualTo("false");
    }

    @Test
    void theApplicationsCredentialsPrecedeThoseOfTheFactory() throws Exception {
        ConnectionFactory wrong = server.factory(secured("user=shop", "password=wrong", "clientId=shared"));
        assertThatThrownBy(wrong::createConnection).isInstanceOf(JMSSecurityException.class);
        try (JMSContext one = wrong.createContext("shop", "secret"); JMSContext other = wrong.createContext("shop", "secret")) {
            one.createProducer().send(new MilenaQueue("shop.out"), other.getClientID());
        }
        assertThat(nextText("shop.out")).isEqualTo("shared");
    }

    @Test
    void theCredentialsOfAFormerBrokerAreNoErrorWithoutSasl() throws Exception {
        server.deploy(this::note, true, "destination=guests", QUEUE, "user=guest", "password=guest");
        try (JMSContext guest = server.factory("user=guest", "password=guest").createContext("other", "other")) {
            guest.createProducer().send(new MilenaQueue("guests"), "a");
        }
        assertThat(await(1)).containsExactly("a1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void oneSessionKeepsTheOrderThroughTenDeliveriesAndTheDeadLetter(boolean transacted) throws Exception {
        String queue = "poison-" + transacted;
        send(queue, "a", "bad", "b", "c");
        server.deploy(message -> {
            note(message);
            if (message.getBody(String.class).equals("bad")) {
                throw new IllegalStateException("cannot be booked");
            }
        }, transacted, "destination=" + queue, QUEUE, "maxSession=1");

        assertThat(await(13)).containsExactly("a1", "bad1", "bad2", "bad3", "bad4", "bad5", "bad6", "bad7", "bad8", "bad9", "bad10", "b1", "c1");
        assertThat(next(queue + ".DLT").getStringProperty(DeadLetter.CAUSE_MESSAGE)).isEqualTo("cannot be booked");
    }

    @Test
    void whatABeanSendsRollsBackWithItsDeliveryAlsoAfterPrepare() throws Exception {
        send("joined", "a", "b");
        server.deploy(message -> {
            note(message);
            try (JMSContext own = factory.createContext()) {
                own.createProducer().send(new MilenaQueue("joined-out"), message.getBody(String.class) + message.getJMSRedelivered());
            }
            server.current.get().vetoed = seen.size() == 1;
        }, true, "destination=joined", "useJNDI=false", "endpointPoolMaxSize=1");

        assertThat(await(3)).containsExactly("a1", "a2", "b1");
        assertThat(List.of(nextText("joined-out"), nextText("joined-out"))).containsExactlyInAnyOrder("atrue", "bfalse");
    }

    @Test
    void theBrokerWritesTheDeadLetterThatTheBeanMayNotWrite() throws Exception {
        send("shop.in", "bad");
        server.deploy(message -> {
            note(message);
            throw new IllegalStateException("cannot be booked");
        }, true, secured("user=shop", "password=secret", "destination=shop.in", QUEUE, "endpointExceptionRedeliveryAttempts=1"));

        assertThat(nextText("shop.in.DLT")).isEqualTo("bad");
        assertThat(seen).containsExactly("bad1", "bad2");
    }

    @Test
    void aDatabaseOutageDoesNotCountAsADelivery() throws Exception {
        send("outage", "a");
        server.deploy(message -> {
            note(message);
            if (seen.size() == 1) {
                throw new IllegalStateException(new SQLException("Connection refused", "08001"));
            }
        }, true, "destination=outage", QUEUE, "deliveryCountLimit=1");

        assertThat(await(2)).containsExactly("a1", "a1");
    }

    @Test
    void aQueueKeepsWhatTheSelectorExcludesAndDropsWhatHasExpired() throws Exception {
        MilenaQueue queue = new MilenaQueue("selected");
        context.createProducer().setProperty("n", 1).send(queue, "other");
        Message expired = context.createTextMessage("expired");
        context.createProducer().setProperty("n", 2).setTimeToLive(1).send(queue, expired);
        context.createProducer().setProperty("n", 2).send(queue, "match");
        Wait.until("the expiration", () -> System.currentTimeMillis() > expired.getJMSExpiration());
        FakeNaming.BOUND.put("jms/mapped", FakeContainer.proxy(jakarta.jms.Queue.class, (method, arguments) -> "selected"));
        server.deploy(new Mapped(), true, "messageSelector=n = 2", "maxSession=1");

        assertThat(await(1)).containsExactly("match1");
        assertThat(nextText("selected")).isEqualTo("other");
    }

    @Test
    void eachNonDurableBeanGetsEveryMessageFromItsDeploymentOn() throws Exception {
        MilenaTopic topic = new MilenaTopic("news");
        context.createProducer().send(topic, "before");
        for (int i = 0; i < 2; i++) {
            server.deploy(this::note, true, "destinationLookup=news", TOPIC, "subscriptionName=same", "maxSession=1");
        }
        context.createProducer().send(topic, "after");

        assertThat(await(2)).containsExactly("after1", "after1");
    }

    @Test
    void aDurableSubscriptionKeepsWhatMatchesWhileItsBeanIsUndeployed() throws Exception {
        FakeNaming.BOUND.put("jms/factory", server.factory(secured("user=shop", "password=secret")));
        String[] properties = {"destination=shop.prices", TOPIC, "subscriptionDurability=Durable", "clientID=shop", "subscriptionName=s",
            "messageSelector=n = 2", "maxSession=1", "connectionFactoryLookup=jms/factory"};
        server.deploy(this::note, true, properties).run();
        context.createProducer().setProperty("n", 1).send(new MilenaTopic("shop.prices"), "other");
        context.createProducer().setProperty("n", 2).send(new MilenaTopic("shop.prices"), "match");
        server.deploy(this::note, true, properties);

        assertThat(await(1)).containsExactly("match1");
        assertThatThrownBy(() -> server.deploy(this::note, true, "destination=bank", QUEUE, "connectionFactoryLookup=jms/factory"))
                .as("the bean logs in like the factory").hasMessageContaining("bank");
    }

    @Test
    void aBeanThatIsDeployedWithoutABrokerDeclaresItsQueueLater() throws Exception {
        try (FakeContainer local = new FakeContainer(null)) {
            local.deploy(this::note, false, "destination=late", QUEUE);
            send("late", "a");
            FakeNaming.BOUND.put("java:global/milena/broker", broker.broker().inVmAccess());

            assertThat(await(1)).containsExactly("a1");
        } finally {
            FakeNaming.BOUND.remove("java:global/milena/broker");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "subscriptionDurability=Durable | subscriptionName must be set",
        "subscriptionDurability=yes     | subscriptionDurability must be",
        "destination=jms/missing        | destination: jms/missing is not bound",
        "destination=${name}            | has not resolved",
        "destination=__consumer_offsets | reserved",
        "destination=jms/queue          | destinationType is jakarta.jms.Topic",
        "messageSelector=n =            | messageSelector is invalid",
        "acknowledgeMode=Client         | acknowledgeMode must be",
        "maxSession=0                   | maxSession must be at least 1",
        "preAcknowledge=true            | activation property preAcknowledge",
        "addressList=mq://elsewhere     | activation property addressList",
        "connectionFactoryLookup=jms/queue | Name a connection factory of milena-jms.rar"})
    void aDeploymentFailsWithTheNameOfTheProperty(String property, String message) {
        FakeNaming.BOUND.put("jms/queue", new MilenaQueue("queue"));

        assertThatThrownBy(() -> server.deploy(this::note, true, "destination=refused", TOPIC, property))
                .isInstanceOf(InvalidPropertyException.class).hasMessageContaining(message);
    }
}

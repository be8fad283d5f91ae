package org.milena.tests.orders;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jboss.byteman.agent.submit.Submit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.milena.testing.LongRun;
import org.milena.testing.server.AppServer;
import org.milena.tests.server.Recovery;

/** The database is a file of the server's H2: it dies with the server. What it holds in doubt it tells nobody outside. */
@LongRun
class OrderServiceOnH2IT extends OrderService {

    @BeforeAll
    static void start() throws Exception {
        install(Database.h2());
    }

    @Override
    int inDoubt() {
        return 0;
    }

    @Test
    @Order(1)
    void anOrderIsARowAndAShipment() throws Exception {
        send("first", "book", 50);
        topics.flush();
        assertExactlyOnce();
        assertThat(topics.read("shipments")).extracting(ConsumerRecord::value).contains("{\"article\":\"book\",\"order\":\"first7\",\"quantity\":1}");
    }

    @Test
    @Order(2)
    void oneThatFailsOnceComesAgain() throws Exception {
        send("again", "rarity", 1);
        topics.flush();
        assertExactlyOnce();
        assertThat(rows()).containsEntry("again0", 2);
    }

    @Test
    @Order(3)
    void oneThatCanNotBeTakenIsPutAside() throws Exception {
        sendRefused("nothing");
        topics.flush();
        assertExactlyOnce();
        assertThat(topics.read("orders.DLT")).singleElement().satisfies(letter -> {
            assertThat(letter.value()).isEqualTo(order("nothing", "book", 0));
            assertThat(header(letter, "milena.dead-letter.attempts")).isEqualTo("4");
            assertThat(header(letter, "milena.dead-letter.cause.message")).contains("order nothing: quantity 0");
        });
    }

    /** The bean would work in a transaction that does not hold the order's offset. */
    @Test
    @Order(4)
    void whatTheServerCanNotEnlistIsNotDelivered() throws Exception {
        Submit byteman = Byteman.submit("not enlisted", """
            RULE not enlisted
            CLASS org.milena.connector.ra.DeliveryResource
            METHOD start
            AT ENTRY
            IF incrementCounter("not enlisted") <= 5
            DO THROW new javax.transaction.xa.XAException(-7)
            ENDRULE
            """);
        List<String> ids = send("late", "book", 10);
        topics.flush();
        assertExactlyOnce();
        byteman.deleteAllRules();
        assertThat(rows()).containsAllEntriesOf(ids.stream().collect(Collectors.toMap(id -> id, id -> 1)));
    }

    private static String header(ConsumerRecord<String, String> record, String name) {
        return new String(record.headers().lastHeader(name).value(), StandardCharsets.UTF_8);
    }

    /**
     * Broker and database have voted, nothing is decided, and the transaction manager recovers as often as it does for users. On WildFly it must see a branch
     * twice: the passes that it needs are asked for. H2 ends one branch in a pass, so there all three partitions are in doubt; Payara makes one pass.
     */
    @Test
    @Order(6)
    void aPartitionInDoubtGoesOnWithoutWaitingForAPeriodicRecovery() throws Exception {
        Recovery.useStockIntervals(server);
        Byteman.haltAllAt(Point.BEFORE_DECISION, AppServer.isWildFly() ? 3 : 1, server, () -> send("prompt", "book", AppServer.isWildFly() ? 20 : 1));
        server.launch();
        Path passes = server.directory().resolve("passes");
        if (AppServer.isWildFly()) {
            Byteman.noteRecovery(server, passes);
        }
        Sample.awaitReady(server);
        long ready = System.nanoTime();
        topics.flush();
        assertExactlyOnce();
        System.out.println("After a crash all went on " + Duration.ofNanos(System.nanoTime() - ready).toMillis() + " ms after the server was ready");
        if (AppServer.isWildFly()) {
            assertThat(Files.readAllLines(passes)).as("who has recovered").hasSizeGreaterThan(1)
                    .filteredOn(thread -> thread.equals("Periodic Recovery")).as("of its own accord, at the start").hasSizeLessThan(2);
        }
    }

    /** Payara ends its startup while the first transaction creates the thread of the recovery, or just after it has found that thread. */
    @Test
    @Order(7)
    void payaraRecoversAlthoughTheFirstTransactionMeetsTheEndOfItsStartup() throws Exception {
        assumeFalse(AppServer.isWildFly(), "only Payara starts its recovery in a transaction");
        Byteman.haltAllAt(Point.BEFORE_DECISION, 1, server, () -> send("doubtful", "book", 1));
        Byteman.submitAtStart(server, """
            RULE the startup waits for the first transaction
            CLASS com.sun.enterprise.transaction.startup.TransactionLifecycleService
            METHOD onReady
            AT ENTRY
            IF TRUE
            DO waitFor("first transaction", 60000)
            ENDRULE
            RULE the first transaction creates the thread slowly
            CLASS com.sun.jts.CosTransactions.ResyncThread
            METHOD <init>
            AT EXIT
            IF NOT Thread.currentThread().getName().startsWith("RunLevelController")
            DO signalWake("first transaction", true), delay(5000)
            ENDRULE
            RULE the first transaction has found the thread
            CLASS com.sun.jts.CosTransactions.TransactionFactoryImpl
            METHOD <init>
            AT EXIT
            IF TRUE
            DO signalWake("first transaction")
            ENDRULE
            """);
        Sample.start(server);
        send("first-after-", "book", 20);
        topics.flush();
        assertExactlyOnce();
        assertThat(server.log()).noneMatch(line -> line.contains("resyncThread") || line.contains("cannot be prepared"));
    }
}

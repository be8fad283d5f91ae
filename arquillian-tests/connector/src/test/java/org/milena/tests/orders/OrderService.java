package org.milena.tests.orders;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jboss.byteman.agent.submit.Submit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.milena.testing.LongRun;
import org.milena.testing.Seeds;
import org.milena.testing.server.AppServer;
import org.milena.tests.server.Recovery;

/**
 * The sample as its users see it: orders go in by a Kafka client, and each is a row of its database and a record in {@code shipments}, once, whatever
 * becomes of the server meanwhile. Subclasses choose the database and the broker. Only the crash test, whose outcome depends on both,
 * is inherited.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class OrderService {

    private static final Pattern ROW = Pattern.compile("\\{[^{}]*}");
    private static final int LOAD = 200;
    /** For one halt. */
    private static final int ORDERS = 40;

    static AppServer server;
    static Topics topics;
    /** What must be in the database and in shipments: all that was sent and is valid. */
    private static final List<String> EXPECTED = new ArrayList<>();
    /** What must be among the dead letters. */
    private static final List<String> REFUSED = new ArrayList<>();

    static void install(Database database) throws Exception {
        install(database.name(), database, null);
    }

    /** @param remote null: Milena is beside the sample */
    static void install(String label, Database database, Sample.Remote remote) throws Exception {
        EXPECTED.clear();
        REFUSED.clear();
        server = Sample.server("orders-" + label, remote);
        Sample.install(server, database, remote);
        topics = new Topics(remote == null ? server.bootstrap() : remote.bootstrap());
        topics.create("orders.DLT");
        server.await("the topics that the sample declares", () -> topics.exist("orders", "shipments"));
        topics.follow("shipments");
        commitTheFirstTransactionsTogether();
    }

    /** If each of them opened Payara's transaction log, its recovery could not read that. */
    private static void commitTheFirstTransactionsTogether() throws Exception {
        Submit byteman = Byteman.submit("slow log", """
            RULE the log opens slowly
            CLASS com.sun.jts.CosTransactions.Log
            METHOD open
            AT ENTRY
            IF TRUE
            DO java.util.logging.Logger.getGlobal().info("Opening the transaction log"), delay(2000)
            ENDRULE
            """);
        send("together", "book", 12);
        server.await("the first shipments", () -> topics.shipped().containsAll(EXPECTED));
        byteman.deleteAllRules();
        assertThat(server.log()).filteredOn(line -> line.contains("Opening the transaction log")).hasSize(AppServer.isWildFly() ? 0 : 1);
    }

    @AfterAll
    static void stop() throws Exception {
        if (topics != null) {
            topics.close();
            topics = null;
        }
        AppServer stopping = server;
        server = null;
        if (stopping != null) {
            stopping.close();
        }
    }

    /** Branches that the database holds open, as it tells. */
    abstract int inDoubt() throws Exception;

    static String order(String id, String article, int quantity) {
        return "{\"id\":\"" + id + "\",\"article\":\"" + article + "\",\"quantity\":" + quantity + "}";
    }

    static List<String> send(String prefix, String article, int count) {
        List<String> ids = IntStream.range(0, count).mapToObj(i -> prefix + i).toList();
        ids.forEach(id -> topics.send("orders", id, order(id, article, 1)));
        EXPECTED.addAll(ids);
        return ids;
    }

    static void sendRefused(String id) {
        topics.send("orders", id, order(id, "book", 0));
        REFUSED.add(id);
    }

    /** How often each order had to be delivered, by its id. */
    static Map<String, Integer> rows() throws Exception {
        HttpResponse<String> answer = Sample.orders(server);
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        Map<String, Integer> rows = new HashMap<>();
        for (Matcher row = ROW.matcher(answer.body()); row.find();) {
            Integer before = rows.put(row.group().replaceAll(".*\"id\":\"([^\"]*)\".*", "$1"), Integer.valueOf(row.group().replaceAll(".*\"deliveries\":(\\d+).*", "$1")));
            assertThat(before).as(row.group()).isNull();
        }
        return rows;
    }

    /** Everything that was sent has come out at both ends, once; and nobody holds anything open. */
    final void assertExactlyOnce() throws Exception {
        server.await("the shipment of all orders", () -> topics.shipped().containsAll(EXPECTED));
        server.await("all dead letters", () -> keys("orders.DLT").containsAll(REFUSED));
        server.await("the group's offsets at the end of the orders", () -> topics.isConsumed("order-service", "orders"));
        server.await("the end of all transactions", () -> topics.nothingIsOpen() && inDoubt() == 0);
        assertThat(keys("shipments")).containsExactlyInAnyOrderElementsOf(EXPECTED);
        assertThat(keys("orders.DLT")).containsExactlyInAnyOrderElementsOf(REFUSED);
        assertThat(rows()).containsOnlyKeys(EXPECTED);
    }

    private static List<String> keys(String topic) {
        return topics.read(topic).stream().map(ConsumerRecord::key).toList();
    }

    /** Milena, the sample, the transaction manager and, if it is H2, the database die at once, while orders come in. */
    @Test
    @Order(5)
    @LongRun
    void orderRowAndShipmentAgreeAfterTheServerWasKilled() throws Exception {
        int kills = Integer.getInteger("kills", AppServer.isWildFly() ? 5 : 2);
        Random random = Seeds.random();
        for (int kill = 0; kill < kills; kill++) {
            int before = topics.shipped().size();
            int at = before + random.nextInt(LOAD - 50);
            sendRefused("refused" + kill);
            send("kill" + kill + "-", "book", LOAD);
            server.await(at + " shipments", () -> topics.shipped().size() > at);
            server.kill();
            Sample.start(server);
            if (kill % 10 == 9 || kill == kills - 1) { // else the next comes while this one is being recovered
                topics.flush();
                assertExactlyOnce();
            }
        }
    }

    /** The same at a point that was chosen. What has been decided is carried out, what has not comes again, and nobody remembers anything of either. */
    final void haltAt(Point point) throws Exception {
        String id = point + "-" + EXPECTED.size() + "-"; // -Dpoint may name one twice
        int visit = 1 + Seeds.random().nextInt(point.visits(ORDERS / 2));
        System.out.println("halted when " + point + " is reached for time " + visit);
        List<Path> before = Recovery.decisions(server);
        Byteman.haltAt(point, visit, server, () -> {
            send(id + "a", "book", ORDERS / 2);
            sendRefused(id + "refused");
            send(id + "b", "book", ORDERS / 2);
        });
        Sample.start(server);
        topics.flush();
        assertExactlyOnce();
        server.await("the transaction manager's end with its decisions", () -> before.containsAll(Recovery.decisions(server)));
    }
}

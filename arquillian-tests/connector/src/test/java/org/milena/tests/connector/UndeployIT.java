package org.milena.tests.connector;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.EmptyAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;
import org.milena.testing.LongRun;
import org.milena.testing.Wait;
import org.milena.testing.server.AppServer;
import org.milena.tests.server.Recovery;
import org.milena.tests.server.Servers;

/**
 * An application that has received and sent leaves nothing when it is undeployed: no thread, no class loader, nothing at the recovery manager, which
 * looks every few seconds here. Nobody asks it by HTTP: WildFly's HTTP threads may keep a request (docs/internals/threads.md).
 */
@LongRun
class UndeployIT {

    private static final Duration PATIENCE = Duration.ofMinutes(8);
    /** A service thread that was started for the application has its context until it ends, after 20 idle seconds. */
    private static final Duration SERVICE_THREAD_EXPIRY = Duration.ofSeconds(30);

    /** Of the application and of the adapter in it: those which a class loader still has when all is collected that can be. */
    private static List<String> classes(AppServer server) throws Exception {
        server.jcmd("GC.run");
        List<String> left = new ArrayList<>();
        for (String name : List.of("org.milena.connector.ra.MilenaResourceAdapter", Accounts.class.getName())) {
            server.jcmd("VM.class_hierarchy", name).lines().filter(line -> line.contains(name)).forEach(left::add);
        }
        return left;
    }

    /** One transaction: the group's offset, a row, and a record that the bean sends. */
    private static void book(AppServer server, String id) throws Exception {
        Map<String, Object> broker = Map.of("bootstrap.servers", server.bootstrap());
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(broker, new StringSerializer(), new StringSerializer());
             Admin admin = Admin.create(broker)) {
            long offset = producer.send(new ProducerRecord<>(Bookings.TOPIC, id + ",topic")).get().offset();
            server.await("the end of " + id, () -> {
                OffsetAndMetadata group = admin.listConsumerGroupOffsets(Bookings.TOPIC).partitionsToOffsetAndMetadata().get()
                        .get(new TopicPartition(Bookings.TOPIC, 0));
                return group != null && group.offset() > offset;
            });
            assertThat(admin.listTopics().names().get()).as("sent, and not put aside").contains(Accounts.TOPIC).doesNotContain(Bookings.TOPIC + ".DLT");
        }
    }

    @Test
    void anApplicationThatGoesLeavesNothing() throws Exception {
        try (AccountsApplication accounts = new AccountsApplication("undeploy")) {
            AppServer server = accounts.server;
            // Payara's recovery thread keeps the class loader of whoever begins the first XA transaction, with Milena or without, unless it recovers at its start.
            Recovery.enableAtFirstStart(server);
            accounts.install();
            assertUndeploymentLeavesNothing(accounts, "first");
            accounts.deploy(true);
            assertUndeploymentLeavesNothing(accounts, "second");
        }
    }

    /** An idle thread of WildFly's service pool can keep its last task, which has stopped the adapter, until it gets another one. */
    private static void occupyServiceThread(AppServer server) throws IOException {
        Servers.deploy(server, ShrinkWrap.create(WebArchive.class, "empty.war").addAsWebResource(EmptyAsset.INSTANCE, "index.html"));
        server.undeploy("empty.war");
    }

    /** Delivers a booking, and undeploys the application. */
    static void assertUndeploymentLeavesNothing(AccountsApplication accounts, String life) throws Exception {
        AppServer server = accounts.server;
        book(server, life);
        // At least: threads of Payara's keep the class loader that it deployed with for up to a minute.
        assertThat(classes(server)).hasSizeGreaterThanOrEqualTo(2);
        accounts.undeploy();
        AtomicLong nextDeployment = new AtomicLong(System.nanoTime());
        Wait.until("the end of its class loaders in the " + life + " life", PATIENCE, () -> {
            if (AppServer.isWildFly() && System.nanoTime() - nextDeployment.get() >= 0) {
                occupyServiceThread(server);
                nextDeployment.set(System.nanoTime() + SERVICE_THREAD_EXPIRY.toNanos());
            }
            return classes(server).isEmpty();
        }, () -> server.jcmd("GC.heap_dump", server.directory().resolve(life + "-leak.hprof").toString()));
        assertThat(server.jcmd("Thread.print").lines()).noneMatch(line -> line.startsWith("\"milena-connector-"));
    }
}

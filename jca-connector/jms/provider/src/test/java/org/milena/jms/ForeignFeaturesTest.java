package org.milena.jms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.milena.jms.TestCluster.drain;
import static org.milena.jms.TestCluster.next;
import static org.milena.jms.TestCluster.send;

import jakarta.jms.InvalidDestinationRuntimeException;
import jakarta.jms.InvalidSelectorRuntimeException;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSProducer;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.StreamHandler;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.common.ForeignJmsFeature;
import org.milena.jms.error.ForeignFeatures;

/** The names and properties of other providers work, are refused with the strict option, or are warned of. */
class ForeignFeaturesTest {

    private static final String STRICT = "milena.jms.strict";

    @TempDir
    static Path dir;
    private static TestCluster cluster;
    private static MilenaConnectionFactory shop;

    private final Logger logger = Logger.getLogger(ForeignFeatures.class.getName());
    private final List<String> warnings = new CopyOnWriteArrayList<>();
    private final Handler handler = new StreamHandler() {
        @Override
        public void publish(LogRecord record) {
            warnings.add(record.getMessage());
        }
    };
    private JMSContext context;

    @BeforeAll
    static void start() throws Exception {
        cluster = new TestCluster(dir, 1);
        shop = cluster.factory("shop");
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @BeforeEach
    void open() {
        logger.addHandler(handler);
        System.setProperty(STRICT, "true");
        context = shop.createContext();
    }

    @AfterEach
    void close() {
        System.clearProperty(STRICT);
        logger.removeHandler(handler);
        context.close();
    }

    @Test
    void aScheduledDeliveryDelaysTheMessageUnlessTheProducerHasADelay() throws Exception {
        Queue queue = context.createQueue("shop.scheduled");
        long inAnHour = System.currentTimeMillis() + 3_600_000;
        Message later = context.createTextMessage("later");
        context.createProducer().setProperty("_AMQ_SCHED_DELIVERY", inAnHour).send(queue, later)
                .setProperty("_AMQ_SCHED_DELIVERY", String.valueOf(inAnHour)).send(queue, "later as text")
                .setProperty("_AMQ_SCHED_DELIVERY", 1L).send(queue, "past");
        assertThat(later.getJMSDeliveryTime()).isEqualTo(inAnHour);
        JMSConsumer consumer = context.createConsumer(queue);
        assertThat(drain(consumer)).containsExactly("past");

        context.createProducer().setProperty("_AMQ_SCHED_DELIVERY", inAnHour).setDeliveryDelay(1).send(queue, "overridden");
        assertThat(next(consumer).getBody(String.class)).isEqualTo("overridden");
        assertThatThrownBy(() -> context.createProducer().setProperty("_AMQ_SCHED_DELIVERY", "tomorrow").send(queue, "x"))
                .hasMessageContaining("milliseconds since 1970");
    }

    @Test
    void artemisGroupIdIsTheGroup() throws Exception {
        Queue queue = context.createQueue("shop.grouped");
        context.createProducer().setProperty("_AMQ_GROUP_ID", "a").send(queue, "alone");
        context.createProducer().setProperty("JMSXGroupID", "old").setProperty("_AMQ_GROUP_ID", "b").send(queue, "set last");
        JMSConsumer consumer = context.createConsumer(queue);
        assertThat(List.of(next(consumer).getStringProperty("JMSXGroupID"), next(consumer).getStringProperty("JMSXGroupID")))
                .containsExactly("a", "b");
        assertThat(warnings).isEmpty();
    }

    @Test
    void theStrictOptionRefusesNamesWhereverTheyAreUsed() {
        for (String name : List.of("shop.#", "shop.*.eu", "shop.>", "shop.a::shop.a", "shop.b?last-value=true", "jms.queue.shop", "topic://shop",
                "activemq.management")) {
            List<Runnable> uses = List.of(() -> send(context, context.createQueue(name), "x"), () -> context.createBrowser(context.createQueue(name)),
                    () -> context.createConsumer(context.createTopic(name)), () -> context.createSharedConsumer(context.createTopic(name), "shop"));
            for (Runnable use : uses) {
                assertThatThrownBy(use::run).isInstanceOf(InvalidDestinationRuntimeException.class).hasMessageContainingAll(name, STRICT);
            }
        }
        assertThat(List.of("shop.order#1", "jms/queue/shop", "shop:orders", "why?", "a->b", "DLQ")).map(ForeignJmsFeature::ofDestination)
                .containsOnlyNulls();
    }

    @Test
    void theStrictOptionRefusesPropertiesAndSelectorsThatWouldBeIgnored() {
        Queue queue = context.createQueue("shop.refused");
        for (String name : List.of("_AMQ_DUPL_ID", "_AMQ_LVQ_NAME", "_AMQ_ResourceName", "_HQ_SCHED_DELIVERY", "HQ_DUPL_ID", "JMS_SUN_COMPRESS")) {
            assertThatThrownBy(() -> context.createProducer().setProperty(name, "1").send(queue, "refused")).isInstanceOf(JMSRuntimeException.class)
                    .hasMessageContainingAll(name, STRICT);
        }
        assertThatThrownBy(() -> context.createConsumer(queue, "AMQPriority > 4")).isInstanceOf(InvalidSelectorRuntimeException.class)
                .hasMessageContaining("JMSPriority");
        assertThatThrownBy(() -> context.createBrowser(queue, "_AMQ_ORIG_QUEUE = 'a'")).isInstanceOf(InvalidSelectorRuntimeException.class);

        JMSProducer copier = context.createProducer();
        List.of("__AMQ_CID", "_AMQ_ROUTING_TYPE", "_AMQ_ORIG_ADDRESS", "JMS_SUN_DMQ_UNDELIVERED_REASON", "HQ_CITY")
                .forEach(name -> copier.setProperty(name, "1"));
        copier.send(queue, "copied");
        assertThat(drain(context.createConsumer(queue, "HQ_CITY <> 'AMQPriority'"))).containsExactly("copied");
        assertThat(warnings).isEmpty();
    }

    @Test
    void aReceivedMessageIsForwardedWithWhatItCameWith() throws Exception {
        Queue in = context.createQueue("shop.in");
        Queue out = context.createQueue("shop.out");
        System.setProperty(STRICT, "false");
        context.createProducer().setProperty("_AMQ_DUPL_ID", "17").setJMSReplyTo(context.createQueue("jms.queue.shop")).send(in, "payment");
        System.setProperty(STRICT, "true");
        context.createProducer().send(out, next(context.createConsumer(in)));
        assertThat(next(context.createConsumer(out)).getStringProperty("_AMQ_DUPL_ID")).isEqualTo("17");
    }

    @Test
    void withoutTheOptionEachKindIsLoggedOnceForEachDestination() throws Exception {
        System.clearProperty(STRICT);
        for (String name : List.of("shop.warned", "shop.warned.#")) {
            Queue queue = context.createQueue(name);
            context.createProducer().setProperty("_AMQ_DUPL_ID", "17").send(queue, "first").send(queue, "second");
            assertThat(next(context.createConsumer(queue)).getStringProperty("_AMQ_ORIG_QUEUE")).isNull();
        }
        assertThat(warnings).hasSize(5);
        assertThat(warnings).filteredOn(text -> text.contains("_AMQ_DUPL_ID") && text.contains("detect duplicates in the consumer")).hasSize(2);
        assertThat(warnings).filteredOn(text -> text.contains("_AMQ_ORIG_QUEUE") && text.contains("milena.dead-letter.")).hasSize(2);
        assertThat(warnings).filteredOn(text -> text.contains("shop.warned.#") && text.contains("no wildcards")).hasSize(1);
    }
}

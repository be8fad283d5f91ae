package org.milena.jms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.milena.jms.TestCluster.next;
import static org.milena.jms.TestCluster.numbers;
import static org.milena.jms.TestCluster.send;

import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.Queue;
import jakarta.jms.Topic;
import jakarta.jms.TransactionRolledBackRuntimeException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.milena.jms.error.JmsErrors;

/** Connections, consumers and transactions while the leader of their queue stops. */
class FailoverTest {

    private static final int MESSAGES = 600;

    @TempDir
    Path dir;

    @Test
    void transactedSessionsMoveEachMessageOnceAndSubscribersMissNone() throws Exception {
        try (TestCluster cluster = new TestCluster(dir, 3); JMSContext context = cluster.factory("shop").createContext()) {
            Queue in = context.createQueue("shop.in");
            Topic out = context.createTopic("shop.out");
            JMSConsumer plain = context.createConsumer(out);
            JMSConsumer durable = context.createSharedDurableConsumer(out, "shop-archive");
            try (JMSContext filler = context.createContext(JMSContext.SESSION_TRANSACTED)) {
                send(filler, in, numbers(MESSAGES));
                filler.commit();
            }
            int leader = cluster.admin.describeTopics(List.of("shop.in")).allTopicNames().get().get("shop.in").partitions().get(0).leader().id();
            try (JMSContext holder = cluster.factory("shop").createContext(JMSContext.SESSION_TRANSACTED)) {
                send(holder, out, next(holder.createConsumer(in)).getBody(String.class));
                try (JMSContext first = mover(cluster, in, out); JMSContext second = mover(cluster, in, out)) {
                    List<String> seen = new ArrayList<>();
                    while (seen.size() < MESSAGES) {
                        seen.add(next(plain).getBody(String.class));
                        if (seen.size() == MESSAGES / 10) {
                            cluster.brokers.remove(leader - 1).close();
                            assertThatThrownBy(holder::commit).isInstanceOf(TransactionRolledBackRuntimeException.class);
                        }
                    }
                    first.stop();
                    second.stop();
                    assertThat(seen).containsExactlyInAnyOrder(numbers(MESSAGES));
                }
            }
            assertThat(TestCluster.drain(plain)).isEmpty();
            Set<String> archived = new HashSet<>();
            while (archived.size() < MESSAGES) {
                archived.add(next(durable).getBody(String.class));
            }
            assertThat(archived).containsExactlyInAnyOrder(numbers(MESSAGES));
        }
    }

    /** A failed commit is only logged, and its message is delivered again. */
    private static JMSContext mover(TestCluster cluster, Queue in, Topic out) {
        JMSContext context = cluster.factory("shop").createContext(JMSContext.SESSION_TRANSACTED);
        context.createConsumer(in).setMessageListener(message -> {
            try {
                send(context, out, JmsErrors.get(() -> message.getBody(String.class)));
            } catch (JMSRuntimeException e) {
                context.rollback();
                throw e;
            }
            context.commit();
        });
        return context;
    }
}

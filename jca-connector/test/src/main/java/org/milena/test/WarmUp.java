package org.milena.test;

import java.lang.reflect.Field;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;

/**
 * Loads classes on the test's thread while it would only wait for the first broker of the JVM. The start of a broker and the first use of a Kafka
 * client are both mostly class loading, which a second core can do in advance. It stops as soon as the broker runs, and skips any class that is
 * missing, as in other versions of Kafka.
 */
final class WarmUp {

    private final Future<?> start;
    private final Set<Class<?>> linked = new HashSet<>();

    private WarmUp(Future<?> start) {
        this.start = start;
    }

    /** @param loader completes with the broker's class loader, or with null if there is none */
    static void until(Future<?> start, CompletableFuture<ClassLoader> loader) {
        WarmUp warmUp = new WarmUp(start);
        ClassLoader test = WarmUp.class.getClassLoader();
        warmUp.initialize(test, "org.apache.kafka.common.protocol.ApiKeys", "org.apache.kafka.common.protocol.Errors",
                "org.apache.kafka.clients.producer.ProducerConfig", "org.apache.kafka.clients.consumer.ConsumerConfig");
        ClassLoader broker = loader.join();
        if (broker != null) {
            warmUp.initialize(broker, "org.apache.kafka.common.protocol.Errors");
            warmUp.link(broker, "org.apache.kafka.common.requests.AbstractRequest", "org.apache.kafka.common.requests.AbstractResponse",
                    "org.milena.broker.Apis", "org.milena.broker.network.BrokerServer", "org.milena.broker.network.Connection",
                    "io.netty.channel.socket.nio.NioSocketChannel");
        }
        warmUp.link(test, "org.apache.kafka.common.requests.AbstractRequest", "org.apache.kafka.common.requests.AbstractResponse",
                "org.apache.kafka.clients.NetworkClient", "org.apache.kafka.common.network.Selector",
                "org.apache.kafka.clients.producer.KafkaProducer", "org.apache.kafka.clients.consumer.internals.ClassicKafkaConsumer");
    }

    /** Only for classes whose static initializers form no cycle with others: two threads could deadlock in one. */
    private void initialize(ClassLoader loader, String... names) {
        for (String name : names) {
            load(name, true, loader);
        }
    }

    /** Loads and verifies the classes, and transitively the types of their fields. It runs no static initializer. */
    private void link(ClassLoader loader, String... names) {
        Deque<Class<?>> pending = new ArrayDeque<>();
        for (String name : names) {
            pending.add(load(name, false, loader));
        }
        while (!pending.isEmpty() && !start.isDone()) {
            Class<?> type = pending.remove();
            if (type.getClassLoader() == loader && linked.add(type)) {
                try {
                    for (Field field : type.getDeclaredFields()) {
                        pending.add(field.getType());
                    }
                } catch (LinkageError e) {
                    // The type of a field belongs to an optional library.
                }
            }
        }
    }

    /** Returns {@code Object} for a class that is skipped. */
    private Class<?> load(String name, boolean initialize, ClassLoader loader) {
        try {
            return start.isDone() ? Object.class : Class.forName(name, initialize, loader);
        } catch (ClassNotFoundException | LinkageError e) {
            return Object.class;
        }
    }
}

package org.milena.connector.ra;

import jakarta.resource.spi.endpoint.MessageEndpointFactory;
import jakarta.transaction.TransactionManager;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * What an activation delivers to: a message-driven bean or a listener method.
 *
 * @param context wraps the deliveries of one thread in what the application server does not provide
 */
record Receiver(MessageEndpointFactory factory, Function<RecordActivationSpec, Deserialization> deserialization, UnaryOperator<Delivering> context,
                DeliveryStatistics statistics) {

    static Receiver ofBean(MessageEndpointFactory factory) {
        return new Receiver(factory,
                spec -> new Deserialization(factory.getEndpointClass(), spec, new BeanContext(factory, spec instanceof BatchActivationSpec)),
                UnaryOperator.identity(), new DeliveryStatistics());
    }

    /** @param seconds 0 for the server's default */
    Receiver withTransactionTimeout(int seconds) {
        if (seconds == 0) {
            return this;
        }
        TransactionManager manager = ServerTransactions.manager();
        return new Receiver(factory, deserialization, delivering -> new TimedDelivering(manager, seconds, context.apply(delivering)), statistics);
    }

    ClassLoader classes() {
        return factory.getEndpointClass().getClassLoader();
    }
}

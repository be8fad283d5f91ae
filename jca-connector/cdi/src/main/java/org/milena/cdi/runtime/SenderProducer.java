package org.milena.cdi.runtime;

import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.spi.InjectionPoint;
import org.milena.cdi.Sender;
import org.milena.cdi.Topic;

/** Produces the senders of all topics and types. */
@Dependent
public class SenderProducer {

    @Produces
    @Topic("")
    <V> Sender<V> sender(InjectionPoint point, ApplicationRuntime runtime, MilenaExtension extension) {
        SenderDefinition sender = extension.register(SenderDefinition.of(point));
        return new InjectedSender<>(runtime, sender.id(), sender.owner());
    }
}

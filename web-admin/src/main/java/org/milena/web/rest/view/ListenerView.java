package org.milena.web.rest.view;

import java.util.List;
import org.milena.broker.api.access.SecurityConfiguration.ClientAuth;
import org.milena.broker.api.access.SecurityConfiguration.Listener;

/** A listener of the Kafka port. */
public record ListenerView(String name, String protocol, List<String> mechanisms, ClientAuth clientAuth, List<String> bootstrapServers) {

    public static ListenerView of(Listener listener) {
        return new ListenerView(listener.name(), listener.protocol(), listener.mechanisms(), listener.clientAuth(), listener.bootstrapServers());
    }
}

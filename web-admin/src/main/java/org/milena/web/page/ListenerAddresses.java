package org.milena.web.page;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Named;
import java.util.List;
import org.milena.broker.api.access.SecurityConfiguration;
import org.milena.broker.api.access.SecurityConfiguration.Listener;

/** The addresses of every listener, for the pages that otherwise show only one address for each broker. */
@Named
@RequestScoped
public class ListenerAddresses {

    @EJB
    private SecurityConfiguration configuration;

    /** One line for each listener; empty if there is only one. */
    public List<String> getLines() {
        return lines(configuration.listeners());
    }

    static List<String> lines(List<Listener> listeners) {
        return listeners.size() < 2 ? List.of() : listeners.stream().map(ListenerAddresses::line).toList();
    }

    private static String line(Listener listener) {
        String protocol = listener.name().equals(listener.protocol()) ? "" : " (" + listener.protocol() + ")";
        return listener.name() + protocol + ": " + String.join(", ", listener.bootstrapServers());
    }
}

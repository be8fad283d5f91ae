package org.milena.web.brokers;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.milena.broker.api.Monitoring;
import org.milena.broker.api.Monitoring.Client;
import org.milena.broker.api.Monitoring.Clients;
import org.milena.broker.api.Monitoring.Source;
import org.milena.broker.api.Monitoring.Totals;
import org.milena.broker.api.operation.BrokerOperations;
import org.milena.broker.api.operation.BrokerOperations.BrokerAddress;
import org.milena.broker.api.operation.BrokerOperations.Cluster;
import org.milena.web.login.CurrentUser;
import org.milena.web.page.Await;
import org.milena.web.page.ListParameters;
import org.milena.web.page.Texts;
import org.omnifaces.util.Faces;

/**
 * The page that shows the brokers of the cluster and the clients that are connected to this broker. A {@link Client} stands for all connections of
 * one version of a client library. Each of its {@link Source}s groups the connections with the same client id, address, user, listener and SASL
 * mechanism.
 */
@Named
@RequestScoped
public class BrokerPage {

    /** The number of connection sources that are listed for each client library, unless the user requests all of them. */
    private static final int DEFAULT_SOURCE_COUNT = 5;

    @EJB
    private BrokerOperations brokers;

    @EJB
    private Monitoring monitoring;

    @Inject
    private CurrentUser me;

    @Inject
    private ListParameters parameters;

    private Cluster cluster;
    private Clients clients;
    private List<Client> matchingClients;

    public Cluster getCluster() {
        if (cluster == null) {
            cluster = Await.result(brokers.cluster(me.caller()));
        }
        return cluster;
    }

    /** Returns the address of a broker, or null if the broker is not running. */
    public BrokerAddress address(int broker) {
        return getCluster().brokers().stream().filter(address -> address.id() == broker).findAny().orElse(null);
    }

    public Totals getTotals() {
        return monitoring.totals();
    }

    /** Returns the total number of client connections, regardless of the search. */
    public int getConnections() {
        return allClients().connections();
    }

    private Clients allClients() {
        if (clients == null) {
            clients = monitoring.clients();
        }
        return clients;
    }

    /** Returns the number of connections from outdated client libraries. */
    public int getOld() {
        return allClients().clients().stream().filter(Client::old).mapToInt(Client::connections).sum();
    }

    /** Returns the client libraries whose name, version, request versions or connection sources contain the search text. */
    public List<Client> getClients() {
        if (matchingClients == null) {
            String search = parameters.getSearch().toLowerCase(Locale.ROOT);
            matchingClients = allClients().clients().stream().filter(client -> anyContains(search, client.requests(), title(client))
                    || client.sources().stream().anyMatch(source -> matches(source, search))).toList();
        }
        return matchingClients;
    }

    /**
     * Returns the connection sources to list for a client library: the sources that match the search, or all sources if none matches. Only the first
     * {@value #DEFAULT_SOURCE_COUNT} are returned unless {@link #isWhole} is true.
     */
    public List<Source> sources(Client client) {
        String search = parameters.getSearch().toLowerCase(Locale.ROOT);
        List<Source> matching = client.sources().stream().filter(source -> matches(source, search)).toList();
        List<Source> shown = matching.isEmpty() ? client.sources() : matching;
        return isWhole() ? shown : shown.subList(0, Math.min(DEFAULT_SOURCE_COUNT, shown.size()));
    }

    /** Whether clients are connected through more than one listener. Only then is it useful to show the listener of each source. */
    public boolean isSeveralListeners() {
        return allClients().clients().stream().flatMap(client -> client.sources().stream()).map(Source::listener).distinct().count() > 1;
    }

    /** Whether the URL requests the complete list of connection sources (parameter {@code all}). */
    public boolean isWhole() {
        return Faces.getRequestParameter("all") != null;
    }

    private static boolean matches(Source source, String search) {
        return anyContains(search, source.clientId(), source.address(), source.user(), source.mechanism(), source.listener());
    }

    private static boolean anyContains(String search, String... texts) {
        return Stream.of(texts).anyMatch(text -> text.toLowerCase(Locale.ROOT).contains(search));
    }

    /** Returns the name and version of a client library. If the name is unknown, the text is "No requests yet" or "Unknown library". */
    public String title(Client client) {
        return !client.name().isEmpty() ? client.name() + " " + client.version()
                : Texts.of("Brokers", client.requests().isEmpty() ? "silent" : "unknown");
    }
}

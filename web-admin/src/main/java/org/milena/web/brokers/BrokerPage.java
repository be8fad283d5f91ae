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
import org.milena.web.page.Answers;
import org.milena.web.page.ListParameters;
import org.milena.web.page.Texts;
import org.omnifaces.util.Faces;

/** The brokers of the cluster, and who is connected to this one. */
@Named
@RequestScoped
public class BrokerPage {

    /** Of a client's sources, as long as nobody asks for all. */
    private static final int FEW = 5;

    @EJB
    private BrokerOperations brokers;

    @EJB
    private Monitoring monitoring;

    @Inject
    private CurrentUser me;

    @Inject
    private ListParameters asked;

    private Cluster cluster;
    private Clients clients;
    private List<Client> found;

    public Cluster getCluster() {
        if (cluster == null) {
            cluster = Answers.of(brokers.cluster(me.caller()));
        }
        return cluster;
    }

    /** Null for a broker that doesn't run. */
    public BrokerAddress address(int broker) {
        return getCluster().brokers().stream().filter(each -> each.id() == broker).findAny().orElse(null);
    }

    public Totals getTotals() {
        return monitoring.totals();
    }

    /** All connections. */
    public int getConnections() {
        return all().connections();
    }

    private Clients all() {
        if (clients == null) {
            clients = monitoring.clients();
        }
        return clients;
    }

    /** Connections of software that is old. */
    public int getOld() {
        return all().clients().stream().filter(Client::old).mapToInt(Client::connections).sum();
    }

    /** Those with the searched text in the library's name or version, or in what is known of one of their connections. */
    public List<Client> getClients() {
        if (found == null) {
            String search = asked.getSearch().toLowerCase(Locale.ROOT);
            found = all().clients().stream().filter(client -> has(search, client.requests(), title(client))
                    || client.sources().stream().anyMatch(source -> matches(source, search))).toList();
        }
        return found;
    }

    /** The first of them, or all when the address asks for it: those that match when something is searched for that is theirs alone. */
    public List<Source> sources(Client client) {
        String search = asked.getSearch().toLowerCase(Locale.ROOT);
        List<Source> matching = client.sources().stream().filter(source -> matches(source, search)).toList();
        List<Source> shown = matching.isEmpty() ? client.sources() : matching;
        return isWhole() ? shown : shown.subList(0, Math.min(FEW, shown.size()));
    }

    /** Which one a client came through tells something. */
    public boolean isSeveralListeners() {
        return all().clients().stream().flatMap(client -> client.sources().stream()).map(Source::listener).distinct().count() > 1;
    }

    /** Every source is listed. */
    public boolean isWhole() {
        return Faces.getRequestParameter("all") != null;
    }

    private static boolean matches(Source source, String search) {
        return has(search, source.clientId(), source.address(), source.user(), source.mechanism(), source.listener());
    }

    private static boolean has(String search, String... texts) {
        return Stream.of(texts).anyMatch(text -> text.toLowerCase(Locale.ROOT).contains(search));
    }

    /** The library and its version, as far as anything is known. */
    public String title(Client client) {
        return !client.name().isEmpty() ? client.name() + " " + client.version()
                : Texts.of("Brokers", client.requests().isEmpty() ? "silent" : "unknown");
    }
}

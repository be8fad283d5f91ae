package org.milena.service;

import java.net.URI;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.resource.ResourceType;
import org.milena.common.config.services.ServiceKeys;

/**
 * What a service needs from the cluster besides Kafka's protocol. Implementations are thread-safe and cache no decision.
 * Every call may block for some seconds and throws {@link BrokerUnavailableException} while the broker cannot be reached, so a service
 * retries in the background and shows the message as its state.
 */
public interface ServiceOperations extends AutoCloseable {

    /** A name for {@link #authorize} that no prefix covers, so that only a right on all topics allows it. */
    String ANY_TOPIC = "*";

    /**
     * Chooses the cluster by the settings, without contacting it: Apache Kafka if {@code bootstrap.servers} is set, a remote Milena if
     * {@code milena.url} is set, and otherwise the broker in this application server.
     *
     * @throws ConfigException if the settings contradict each other or are incomplete
     */
    static ServiceOperations of(ServiceSettings settings) {
        boolean kafka = settings.find(ServiceKeys.BOOTSTRAP_SERVERS).isPresent();
        Optional<URI> remote = Urls.setting(settings, ServiceKeys.MILENA_URL);
        if (kafka && remote.isPresent()) {
            throw new ConfigException("Only one of " + settings.fullKey(ServiceKeys.BOOTSTRAP_SERVERS) + " and "
                    + settings.fullKey(ServiceKeys.MILENA_URL) + " can be set");
        }
        if (kafka) {
            return new KafkaOperations(settings);
        }
        return new MilenaOperations(settings, remote.isPresent() ? new RemoteBroker(settings, remote.get()) : LocalBroker.inJndi(settings));
    }

    /** The operations of an embedded broker, such as {@code EmbeddedBroker.services()}. It has a registry only if {@code registry.url} is set. */
    static ServiceOperations of(ServiceSettings settings, Supplier<BiFunction<String, Map<String, Object>, Map<String, Object>>> broker) {
        return new MilenaOperations(settings, new LocalBroker(settings.kind(), broker, Optional::empty));
    }

    /** Access with the service's own login, for its internal topics and groups. */
    ClientAccess client();

    /**
     * Access with a user's rights, for one connector or query.
     *
     * @param grant the {@link Caller#grant()} that is stored with the job
     * @param job   the connector's name or the query's id, whose groups and transactional ids the login may use; null for none
     * @throws UserGoneException if the user has been deleted
     */
    ClientAccess client(String grant, String job);

    /** Ends the logins that {@link #client(String, String)} has issued for jobs. */
    default JobLogins jobLogins() {
        return JobLogins.NONE;
    }

    /**
     * The grant of a stored user, for a job whose config has that user's password or token; empty if the cluster has no stored users.
     *
     * @throws LoginRefusedException if the credentials are wrong
     */
    default Optional<String> grantOf(String user, String password) {
        return Optional.empty();
    }

    /**
     * @param authorization the value of the {@code Authorization} header, or null
     * @param address       the client's IP address
     * @throws LoginRefusedException if the credentials are missing or wrong
     */
    Caller authenticate(String authorization, String address);

    /**
     * Returns those of {@code names} on which the user may perform the operation now. An ACL with a host is matched against the address from
     * which this server connects to the brokers, as it is for the Kafka clients that the service runs for the user.
     *
     * @throws UserGoneException if the user has been deleted
     */
    Set<String> authorize(String grant, AclOperation operation, ResourceType type, Collection<String> names);

    /**
     * The user of a grant, with the current role and rights.
     *
     * @throws UserGoneException if the user has been deleted
     */
    Caller user(String grant);

    /**
     * As {@link #user(String)}, with the rights that the user has in a request from this address.
     *
     * @param address a {@link Caller#address()}; null stands for loopback
     */
    default Caller userAt(String grant, String address) {
        return user(grant);
    }

    /** Writes an entry to the audit log. Never throws: an entry that cannot be delivered goes to the server's log. */
    void audit(AuditEntry entry);

    /**
     * Announces the service to the console and the metrics of a broker in this application server, now or whenever one is deployed. Never throws.
     *
     * @param url    the root of the service's REST API; see {@link WebAddress}
     * @param status is called for each view of the overview and each scrape, and should return at once from memory
     */
    void register(URI url, Supplier<ServiceStatus> status);

    /** The registered status, which {@link LoginFilter} serves to a console or a Prometheus on another server; empty before the registration. */
    default Optional<Report> report() {
        return Optional.empty();
    }

    /** As {@link #report()}, but names no job to a user whose role is limited to some topics. */
    default Optional<Report> report(Caller caller) {
        return report();
    }

    /** Withdraws the registration. */
    @Override
    void close();

    /** The status of a service in the formats in which it is served. */
    record Report(String json, String prometheus) {

        static Report of(ServiceKind kind, ServiceStatus status) {
            return new Report(status.toJson(), MetricsText.of(kind, status, false));
        }
    }
}

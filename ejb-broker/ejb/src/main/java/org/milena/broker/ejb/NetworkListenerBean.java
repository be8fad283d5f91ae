package org.milena.broker.ejb;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.ejb.ConcurrencyManagement;
import jakarta.ejb.ConcurrencyManagementType;
import jakarta.ejb.DependsOn;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.util.List;
import org.apache.kafka.common.utils.Utils;
import org.milena.broker.Broker;
import org.milena.broker.api.BrokerStatus;
import org.milena.broker.api.MetricsService;
import org.milena.broker.api.NetworkListener;
import org.milena.broker.config.BrokerConfig;
import org.milena.broker.operation.DeadLetterCheck;
import org.milena.broker.time.Timer;

/** Opens the door, when everything behind it is ready; closes it first of all. */
@Startup
@Singleton(name = "NetworkListener")
@DependsOn("Users")
@ConcurrencyManagement(ConcurrencyManagementType.BEAN)
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class NetworkListenerBean implements NetworkListener, MetricsService {

    private static final System.Logger LOG = System.getLogger(NetworkListenerBean.class.getName());

    /** No server tells its applications that it has said all it has to say about their start; this long after ours it has. */
    private static final long WELCOME_AFTER_MS = 2_000;

    @Inject
    Parts parts;

    private final InVmDoor door = new InVmDoor();
    private Broker broker;
    private Timer.Task welcome;

    @PostConstruct
    void start() {
        broker = parts.get(Broker.class);
        StartPhase.run(parts, "listener", this::listen, broker::close);
        door.open(broker.inVmAccess());
        broker.report().register(BrokerStatus.current());
        BrokerStatus.current().addReadiness(DeadLetterCheck.NAME, () -> DeadLetterCheck.of(broker.sharePartitions().statistics()));
        parts.get(DatabaseCheck.class).observe(broker.report()::heartbeatFailure);
        BrokerStatus.current().started();
        LOG.log(Level.INFO, "Milena is ready: listening on {0}, clients are told {1}", parts.get(BrokerConfig.class).listeners(), advertised());
        // Not the server's scheduler: a thread that a pool of the server starts on our call would keep our class loader (JDK 17) as long as it lives.
        welcome = broker.timer().schedule(WELCOME_AFTER_MS, this::welcome);
    }

    private void welcome() {
        String address = advertised().get(0);
        boolean isSecure = parts.get(BrokerConfig.class).listenerConfigs().stream().filter(listener -> listener.usesTls() || listener.usesSasl())
                .flatMap(listener -> broker.report().addresses(listener.name()).stream())
                .anyMatch(secure -> address.equals(Utils.formatAddress(secure.host(), secure.port())));
        LOG.log(Level.INFO, """
            Welcome to Milena.
              Kafka clients connect to:  {0}
              Data is kept in:           {1}
              Started in:                {2}
            {3}""",
            address, parts.get(Settings.class).dataDirectory(), StartPhase.summary(BrokerStatus.current().phases()), firstSteps(address, isSecure));
    }

    /** Returns the end of the welcome. Commands without a client configuration work only on a plaintext listener. */
    static String firstSteps(String address, boolean isSecure) {
        if (isSecure) {
            return "  This listener requires TLS or a login. Copy the settings for your client from \"Client config\" in the console.";
        }
        return "  Try:  echo hello | kcat -b " + address + " -t greetings -P; kcat -b " + address + " -t greetings -C -e\n"
                + "   or:  kafka-console-producer.sh --bootstrap-server " + address + " --topic greetings\n"
                + "        kafka-console-consumer.sh --bootstrap-server " + address + " --topic greetings --from-beginning";
    }

    private void listen() {
        try {
            broker.listen();
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage() + " (another server may use it; see listeners)", e);
        }
    }

    /** Stops the whole broker, from the listener to the logs: while the other beans are still there. */
    @PreDestroy
    void stop() {
        welcome.cancel();
        BrokerStatus.current().stopped();
        broker.report().unregister(BrokerStatus.current());
        BrokerStatus.current().removeChecks(DeadLetterCheck.NAME);
        door.close();
        broker.close();
    }

    @Override
    public List<String> advertised() {
        return broker.report().advertised();
    }

    @Override
    public int connections() {
        return broker.report().connections();
    }

    @Override
    public String contentType(String acceptHeader) {
        return broker.metrics().contentType(acceptHeader);
    }

    @Override
    public void scrape(OutputStream out, String acceptHeader) throws IOException {
        broker.metrics().scrape(out, acceptHeader);
    }
}

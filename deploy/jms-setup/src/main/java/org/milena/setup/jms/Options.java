package org.milena.setup.jms;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command line. No option takes a secret, because other users can see the arguments of a process. */
@Command(name = "milena jms-provider", sortOptions = false, abbreviateSynopsis = true, usageHelpWidth = 120,
        description = "Makes Milena the default Jakarta Messaging provider of a running server on this machine, and defines queues and topics. "
                + "A change reloads WildFly, and may restart Payara.")
final class Options {

    @Option(names = "--wildfly", paramLabel = "DIR", description = "The home of your own WildFly. Default: the server in MILENA_BASE.")
    Path wildFly;

    @Option(names = "--payara", paramLabel = "DIR", description = "The home of your own Payara.")
    Path payara;

    @Option(names = "--check", description = "Only lists the affected deployments, the unconsumed messages and the changes.")
    boolean check;

    @Option(names = "--abandon-messages", description = "Switches although the old provider has unconsumed messages or remote clients.")
    boolean abandonMessages;

    @Option(names = "--move-messages", description = "Copies the messages and durable subscriptions of WildFly's Artemis, or finishes doing so.")
    boolean moveMessages;

    @Option(names = "--move-to", paramLabel = "HOST:PORT", description = "The broker's address for the move. Default: the server's remote brokers.")
    String moveTo;

    @Option(names = "--move-config-file", paramLabel = "FILE", description = "TLS and SASL configs for the move. Default: the server's file.")
    Path moveConfigFile;

    @Option(names = "--shared-subscription", paramLabel = "CLIENT_ID=NAME", description = "Moves a subscription as a shared one. May be repeated.")
    List<String> sharedSubscriptions = new ArrayList<>();

    @Option(names = "--queue", paramLabel = "JNDI=NAME", description = "Binds a queue, such as java:/jms/orders=orders. May be repeated.")
    Map<String, String> queues = new LinkedHashMap<>();

    @Option(names = "--topic", paramLabel = "JNDI=NAME", description = "Binds a topic. May be repeated.")
    Map<String, String> topics = new LinkedHashMap<>();

    @Option(names = "--bootstrap-servers", paramLabel = "HOST:PORT", description = "Remote brokers, for a server without milena.ear.")
    String bootstrapServers;

    @Option(names = "--client-config-file", paramLabel = "FILE", description = "A Kafka client properties file with the TLS and SASL configs.")
    Path clientConfigFile;

    @Option(names = "--openmq-password-file", paramLabel = "FILE", description = "A passfile for imqcmd, if OpenMQ's password is not in domain.xml.")
    Path openMqPasswordFile;

    @Option(names = "--rar", paramLabel = "FILE", description = "milena-jms.rar. Default: the one of this installation.")
    Path rar;

    /** {@code bin/milena}, which sets this option. */
    @Option(names = "--launcher", hidden = true)
    Path launcher;

    @Option(names = {"-h", "--help"}, usageHelp = true, description = "Prints this text.")
    boolean help;

    @Parameters(paramLabel = "-- OPTION", description = "Options for jboss-cli or asadmin, such as --controller=localhost:10090 or --port 4949.")
    List<String> toolOptions = new ArrayList<>();

    void validate() {
        if (wildFly != null && payara != null || wildFly == null && payara == null && launcher == null) {
            throw new SwitchException("Name one server, with --wildfly or --payara.");
        }
        if (rar == null || !Files.isRegularFile(rar)) {
            throw new SwitchException("--rar must name the file milena-jms.rar.");
        }
        for (Path file : new Path[] {clientConfigFile, moveConfigFile, openMqPasswordFile}) {
            if (file != null && !Files.isReadable(file)) {
                throw new SwitchException(file + " is not readable.");
            }
        }
        if (destinations().stream().anyMatch(each -> each.jndiName().isBlank() || each.name().isBlank())) {
            throw new SwitchException("--queue and --topic need a JNDI name and a destination name, such as java:/jms/orders=orders.");
        }
        validateMove();
    }

    private void validateMove() {
        if (moveMessages && payara != null) {
            throw new SwitchException("--move-messages cannot read OpenMQ. Let the receivers empty its queues and subscriptions.");
        }
        boolean hasMoveOptions = moveTo != null || moveConfigFile != null || !sharedSubscriptions.isEmpty();
        if (hasMoveOptions && !moveMessages) {
            throw new SwitchException("--move-to, --move-config-file and --shared-subscription need --move-messages.");
        }
        if (sharedSubscriptions.stream().anyMatch(each -> !each.matches("[^=]+=.+"))) {
            throw new SwitchException("--shared-subscription needs a client id and a subscription name, such as shop=audit.");
        }
    }

    List<Destination> destinations() {
        return Stream.concat(queues.entrySet().stream().map(each -> new Destination(each.getKey(), each.getValue(), true)),
                topics.entrySet().stream().map(each -> new Destination(each.getKey(), each.getValue(), false))).toList();
    }

    /**
     * Returns the system properties to set. The adapter's own properties would not reach the instances that WildFly starts for definitions.
     * The connector reads the same ones, so a value that would move its applications to another broker is refused.
     *
     * @param current returns the empty string for a property that is not set
     */
    Map<String, String> missingProperties(UnaryOperator<String> current, boolean hasBroker, Findings findings) {
        Map<String, String> properties = new LinkedHashMap<>();
        if (bootstrapServers != null) {
            properties.put(SystemProperties.BOOTSTRAP_SERVERS, bootstrapServers);
        }
        if (clientConfigFile != null) {
            properties.put(SystemProperties.CLIENT_CONFIG_FILE, clientConfigFile.toAbsolutePath().toString());
        }
        properties.entrySet().removeIf(each -> each.getValue().equals(current.apply(each.getKey())));
        properties.forEach((name, value) -> {
            if (hasBroker || !current.apply(name).isEmpty()) {
                findings.refuse("The server already has a broker or a value for " + name + ", which the connector's applications use too. "
                        + "Leave the option out, or set that system property yourself.");
            }
            findings.change("set the system property " + name + " to " + value + ", which also applies to the connector");
        });
        return properties;
    }
}

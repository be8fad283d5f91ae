package org.milena.setup.jms;

import java.io.IOException;
import java.io.PrintWriter;
import java.lang.reflect.InvocationTargetException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.milena.setup.jms.Application.Bean;
import org.milena.setup.move.MoveDirectory;
import org.milena.setup.move.MoveException;
import org.milena.setup.move.MovePlan;

/** The command's side of {@code --move-messages}. It plans the move, and runs its steps with the Artemis of the server's own installation. */
final class MessageMove {

    private static final String STEPS = "org.milena.setup.move.BacklogMove";
    private static final String LIBRARIES = "(jakarta\\.(jms|json|resource|transaction)-api|artemis-(?!wildfly|cli-)|activemq-artemis-native|netty-"
            + "(?!xnio)|slf4j-api|jctools-core|caffeine|guava|failureaccess|commons-(beanutils|collections|lang3|logging)|jboss-logging|micrometer-co"
            + "|jgroups-\\d|proton-j).*\\.jar";

    private final Options options;
    private final Path modules;
    private final MoveDirectory directory;
    private final String bootstrapServers;
    private final String clientConfigFile;
    private final Map<String, String> sharedSubscriptions = new HashMap<>();
    private String addressSettings = "";

    /**
     * @param modules has the server's libraries, at any depth
     * @param current returns a system property of the server, or the empty string
     */
    MessageMove(Options options, Path modules, Path dataDirectory, UnaryOperator<String> current) {
        this.options = options;
        this.modules = modules;
        directory = new MoveDirectory(dataDirectory.resolve("milena-jms-move"));
        bootstrapServers = firstSet(options.moveTo, options.bootstrapServers, current.apply(SystemProperties.BOOTSTRAP_SERVERS));
        clientConfigFile = firstSet(options.moveConfigFile, options.clientConfigFile, current.apply(SystemProperties.CLIENT_CONFIG_FILE));
    }

    private static String firstSet(Object ofMove, Object ofSwitch, String ofServer) {
        if (ofMove != null) {
            return ofMove.toString();
        }
        return ofSwitch != null ? ofSwitch.toString() : ofServer;
    }

    boolean isUnfinished() {
        return directory.hasPlan();
    }

    void requireBrokerAddress(Findings findings) {
        if (!hasBrokerAddress()) {
            findings.refuse("The move connects to the broker as a client. Pass its address, such as --move-to localhost:9092.");
        }
    }

    private boolean hasBrokerAddress() {
        return !bootstrapServers.isEmpty() || !clientConfigFile.isEmpty();
    }

    void plan(List<Application> applications, Artemis artemis, String settings, AdapterChecks adapter, Findings findings) {
        addressSettings = settings;
        findings.change("move the messages and durable subscriptions of Artemis to Milena, through files in " + directory.path());
        requireBrokerAddress(findings);
        if (hasBrokerAddress()) {
            adapter.broker(bootstrapServers, clientConfigFile, settings, "")
                    .ifPresent(cause -> findings.refuse("The move could not use its broker: " + cause));
        }
        applications.stream().flatMap(each -> each.beans().stream()).forEach(bean -> addSubscription(bean, artemis));
        options.sharedSubscriptions.forEach(each -> {
            String[] clientIdAndName = each.split("=", 2);
            sharedSubscriptions.put(clientIdAndName[0] + "." + clientIdAndName[1], clientIdAndName[0]);
        });
    }

    /** With Milena, a bean's subscription is always shared. One without a client id had that of its pooled factory with Artemis. */
    private void addSubscription(Bean bean, Artemis artemis) {
        Map<String, String> activation = bean.properties(false);
        String name = activation.getOrDefault("subscriptionName", "").strip();
        String clientId = activation.getOrDefault("clientId", "").strip();
        if (name.isEmpty()) {
            return;
        }
        if (clientId.isEmpty()) {
            artemis.factories().stream().filter(each -> each.enlisted() && !each.clientId().isEmpty())
                    .forEach(each -> sharedSubscriptions.putIfAbsent(each.clientId() + "." + name, ""));
        } else {
            sharedSubscriptions.put(clientId + "." + name, clientId);
        }
    }

    void begin(List<MovePlan.Journal> journals) throws IOException {
        directory.begin(new MovePlan(journals, sharedSubscriptions, addressSettings, options.abandonMessages));
    }

    void export() throws IOException {
        run("export", directory.path(), bootstrapServers, clientConfigFile);
    }

    void send(PrintWriter out) throws IOException {
        run("send", directory.path(), bootstrapServers, clientConfigFile, out);
    }

    void deleteFiles() throws IOException {
        directory.delete();
    }

    private void run(String step, Object... arguments) throws IOException {
        System.setProperty("slf4j.internal.verbosity", "ERROR"); // Artemis has no logger here, which SLF4J would warn of
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        try (AdapterClasses classes = new AdapterClasses(options.rar, modules, LIBRARIES)) {
            thread.setContextClassLoader(classes.loader());
            classes.call(STEPS, step, arguments);
        } catch (InvocationTargetException e) {
            boolean isExplained = e.getCause().getClass().getName().equals(MoveException.class.getName()); // a class of the other loader
            throw new SwitchException(isExplained ? e.getCause().getMessage() : "The move has failed (" + e.getCause() + ").");
        } catch (ReflectiveOperationException | LinkageError e) {
            throw new SwitchException("The move cannot run with " + options.rar + " and the Artemis in " + modules + " (" + e + ").");
        } finally {
            thread.setContextClassLoader(before);
        }
    }
}

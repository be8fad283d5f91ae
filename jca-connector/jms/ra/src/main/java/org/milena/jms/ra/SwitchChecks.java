package org.milena.jms.ra;

import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.milena.client.BranchRights;
import org.milena.client.ClientConfig;
import org.milena.client.ClientException;
import org.milena.client.Cluster;
import org.milena.client.Endpoint;
import org.milena.client.JmsCatalog;
import org.milena.client.SocketIo;
import org.milena.client.security.SecurityConfig;
import org.milena.common.ForeignJmsFeature;
import org.milena.protocol.jms.JmsNames;

/**
 * Lets {@code bin/milena jms-provider} find what this adapter would refuse, before it changes a server. The command loads this class from the
 * archive and calls it by reflection, so the signatures have only types of the JDK. Not an API for applications.
 */
public final class SwitchChecks {

    private SwitchChecks() {
    }

    /** Returns why a bean with these activation properties could not be deployed. */
    public static Optional<String> bean(Map<String, String> properties) throws ReflectiveOperationException {
        JmsActivationSpec spec = new JmsActivationSpec();
        for (Map.Entry<String, String> property : properties.entrySet()) {
            Optional<Method> setter = setter(property.getKey());
            if (setter.isPresent()) {
                setter.get().invoke(spec, property.getValue());
            }
        }
        try {
            spec.checkAlone();
            return Optional.ofNullable(spec.getMessageSelector()).map(ForeignJmsFeature::identifierIn)
                    .map(name -> "Milena does not set " + name + ", which the messageSelector uses. Select by the standard fields");
        } catch (IllegalArgumentException e) {
            return Optional.of(e.getMessage());
        }
    }

    /** Returns the activation properties that this adapter does not have. */
    public static List<String> unknownProperties(Map<String, String> properties) {
        List<String> unknown = new ArrayList<>(properties.keySet());
        unknown.removeIf(name -> setter(name).isPresent());
        return unknown;
    }

    private static Optional<Method> setter(String property) {
        return Arrays.stream(JmsActivationSpec.class.getMethods()).filter(each -> each.getName().equalsIgnoreCase("set" + property))
                .filter(each -> Arrays.equals(each.getParameterTypes(), new Class<?>[] {String.class})).findFirst();
    }

    /** Returns why no destination can have this name. */
    public static Optional<String> destination(Boolean queue, String name) {
        try {
            JmsNames.topic(queue, name);
            return Optional.ofNullable(ForeignJmsFeature.ofDestination(name)).map(ForeignJmsFeature::explanation);
        } catch (InvalidTopicException e) {
            return Optional.of(e.getMessage());
        }
    }

    /** Returns why an application can neither set nor read this property of a message. */
    public static Optional<String> messageProperty(String name) {
        ForeignJmsFeature feature = ForeignJmsFeature.isSetByProvider(name) ? ForeignJmsFeature.PROVIDER_PROPERTY
                : ForeignJmsFeature.ofProperty(name);
        return Optional.ofNullable(feature).map(ForeignJmsFeature::explanation);
    }

    /** Connects and logs in, and returns why the broker cannot be used. An argument that is not set is the empty string. */
    public static Optional<String> broker(String bootstrapServers, String clientConfigFile, String addressSettings, String serverName) {
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            Map<String, String> config = clientConfigFile.isEmpty() ? Map.of() : SecurityConfig.read(Path.of(clientConfigFile));
            String servers = bootstrapServers.isEmpty() ? config.get("bootstrap.servers") : bootstrapServers;
            if (servers == null) {
                return Optional.of(clientConfigFile + " has no bootstrap.servers");
            }
            try (SocketIo sockets = new SocketIo(Endpoint.parse(servers), threads, SecurityConfig.of(config));
                 Cluster cluster = Cluster.withoutTopicCreation(sockets, ClientConfig.DEFAULT)) {
                new JmsCatalog(cluster, ClientConfig.DEFAULT.deliveryTimeoutMs(), addressSettings).check();
                if (!serverName.isEmpty()) {
                    new BranchRights(cluster).checkServerName(serverName);
                }
            }
            return Optional.empty();
        } catch (ClientException | IllegalArgumentException e) {
            return Optional.of(e.getMessage());
        } finally {
            threads.shutdown();
        }
    }
}

package org.milena.connect.rest;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.connect.runtime.Herder;
import org.apache.kafka.connect.runtime.isolation.LoaderSwap;
import org.apache.kafka.connect.runtime.isolation.Plugins;
import org.apache.kafka.connect.runtime.rest.RestClient;
import org.apache.kafka.connect.runtime.rest.RestRequestTimeout;
import org.apache.kafka.connect.runtime.rest.RestServerConfig;
import org.apache.kafka.connect.runtime.rest.resources.ConnectorsResource;
import org.apache.kafka.connect.runtime.rest.resources.InternalConnectResource;
import org.milena.connect.runtime.RunningWorker;
import org.milena.connect.runtime.WorkerSupervisor;

/** Collects the resources and providers of the REST API. */
public final class ConnectApi {
    /** Kafka's timeouts for a request and for the health check. */
    static final RestRequestTimeout TIMEOUT = RestRequestTimeout.constant(90_000, 10_000);

    private ConnectApi() {
    }

    /** @param overrides the operator's worker configs, for topic tracking and for TLS between workers */
    public static Set<Object> singletons(WorkerSupervisor supervisor, Map<String, String> overrides) {
        Herder herder = currentHerder(supervisor);
        Map<String, String> restConfig = new HashMap<>(overrides);
        restConfig.keySet().removeIf(key -> !key.startsWith("topic.tracking.") && !key.startsWith("listeners.https."));
        RestServerConfig config = RestServerConfig.forPublic(null, restConfig);
        RestClient client = new RestClient(config);
        Set<Object> all = new LinkedHashSet<>();
        all.add(new JsonBodies(new ObjectMapper()));
        all.add(new ErrorResponses());
        all.add(new RequestLimits());
        all.add(new LocationHeader());
        all.add(new WorkerResource(supervisor, herder));
        all.add(new ConnectorsResource(herder, config, client, TIMEOUT));
        all.add(new InternalConnectResource(herder, client, TIMEOUT));
        all.add(new LoggersResource(herder));
        supervisor.extensions().forEach(extension -> all.addAll(extension.restSingletons(supervisor)));
        return all;
    }

    /** Calls the running worker's herder, with the context class loader that a standalone worker's threads have. */
    private static Herder currentHerder(WorkerSupervisor supervisor) {
        return (Herder) Proxy.newProxyInstance(Herder.class.getClassLoader(), new Class<?>[] {Herder.class}, (proxy, method, arguments) -> {
            if (method.getDeclaringClass() == Object.class) {
                return method.invoke(supervisor, arguments);
            }
            RunningWorker running = supervisor.require();
            Plugins plugins = running.worker().getPlugins();
            try (LoaderSwap swap = plugins.withClassLoader(plugins.delegatingLoader())) {
                return method.invoke(running.herder(), arguments);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        });
    }
}

package org.milena.connect.web;

import jakarta.servlet.Filter;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.kafka.connect.runtime.WorkerConfig;
import org.milena.common.config.services.ConnectKeys;
import org.milena.connect.monitor.ConnectStatus;
import org.milena.connect.monitor.FiguresResource;
import org.milena.connect.rest.ConcurrencyLimit;
import org.milena.connect.rest.ConnectApi;
import org.milena.connect.runtime.WorkerExtension;
import org.milena.connect.runtime.WorkerSetup;
import org.milena.connect.runtime.WorkerSupervisor;
import org.milena.service.LoginFilter;
import org.milena.service.ServiceOperations;
import org.milena.service.ServiceSettings;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Everything that one deployment of {@code milena-connect.war} runs, independent of the application server. */
public final class ConnectService implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ConnectService.class);

    private final ServiceSettings settings;
    private final ServiceOperations operations;
    private final Supplier<URI> url;
    private final WorkerSupervisor supervisor;
    private final Set<Object> restSingletons;
    private final Filter limit;
    private boolean registered;

    /**
     * @param url the address of this worker's REST API; requested in the background
     * @param extensions see {@link Extensions}
     */
    public ConnectService(ServiceSettings settings, ServiceOperations operations, Supplier<URI> url, List<WorkerExtension> extensions) {
        this.settings = settings;
        this.operations = operations;
        this.url = url;
        Integer maxRequests = (Integer) settings.values().get(ConnectKeys.MAX_CONCURRENT_REQUESTS);
        this.limit = new ConcurrencyLimit(maxRequests == null ? ConcurrencyLimit.DEFAULT : maxRequests);
        this.supervisor = new WorkerSupervisor(this::setup, extensions);
        this.restSingletons = ConnectApi.singletons(supervisor, settings.withPrefix(ConnectKeys.WORKER_PREFIX));
        restSingletons.add(new FiguresResource(supervisor));
    }

    public WorkerSupervisor supervisor() {
        return supervisor;
    }

    public Set<Object> restSingletons() {
        return restSingletons;
    }

    /** The filter for all requests: a login for every route but the health check, and then the limit on concurrent requests. */
    public Filter filter() {
        Filter login = new LoginFilter(() -> operations, ConnectService::isHealthCheck);
        return (request, response, chain) -> login.doFilter(request, response, (admitted, reply) -> limit.doFilter(admitted, reply, chain));
    }

    private static boolean isHealthCheck(HttpServletRequest request) {
        return request.getMethod().equals("GET") && request.getRequestURI().equals(request.getContextPath() + "/health");
    }

    /** Runs on the supervisor's thread. */
    private WorkerSetup setup() {
        URI own = url.get();
        Map<String, String> overrides = withPluginPath(new HashMap<>(settings.withPrefix(ConnectKeys.WORKER_PREFIX)));
        if (!registered) {
            operations.register(own, new ConnectStatus(supervisor));
            settings.warnAboutUnknown();
            registered = true;
        }
        return new WorkerSetup(operations.client(), own, overrides);
    }

    private Map<String, String> withPluginPath(Map<String, String> overrides) {
        List<String> directories = new ArrayList<>(settings.values().getList(ConnectKeys.PLUGIN_PATH));
        if (directories.isEmpty()) {
            Path standard = settings.dataDirectory().resolve("connect").resolve("plugins").toAbsolutePath();
            try {
                directories.add(Files.createDirectories(standard).toString());
            } catch (IOException e) {
                LOG.warn("The plugin directory {} cannot be created ({}). Only the bundled plugins are available; set {} to use others.",
                    standard, e.toString(), settings.fullKey(ConnectKeys.PLUGIN_PATH));
                return overrides;
            }
        }
        overrides.putIfAbsent(WorkerConfig.PLUGIN_PATH_CONFIG, String.join(",", directories));
        return overrides;
    }

    @Override
    public void close() {
        try (operations) {
            supervisor.close();
        }
    }
}

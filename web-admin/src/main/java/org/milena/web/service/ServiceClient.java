package org.milena.web.service;

import jakarta.ejb.EJB;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.milena.broker.api.operation.OperationException;
import org.milena.broker.api.service.Services;
import org.milena.web.login.CurrentUser;
import org.milena.web.page.Display;
import org.milena.web.page.Texts;

/** Calls a service's REST API as the logged-in user. The service authorizes each request itself. */
@RequestScoped
public class ServiceClient {

    /** For a request that only reads a service's state. */
    public static final Duration SHORT_TIMEOUT = Duration.ofSeconds(15);

    @EJB
    private Services services;

    @Inject
    private ServiceHttp http;

    @Inject
    private CurrentUser me;

    @Inject
    private HttpServletRequest request;

    private final Map<Service, Set<String>> rights = new EnumMap<>(Service.class);

    /** Whether the service is deployed on this server, or the console has the URL of one. It may be unreachable all the same. */
    public boolean isDeployed(Service service) {
        return url(service).isPresent();
    }

    /** Whether the user has one of the rights {@code view}, {@code query}, {@code manage} and {@code administer}; for hiding what would fail. */
    public boolean may(Service service, String right) {
        return rights.computeIfAbsent(service, key -> services.rights(me.caller(), key.id())).contains(right);
    }

    /** Like {@link #send}, with {@link #SHORT_TIMEOUT}. */
    public ServiceResponse get(Service service, String path) {
        return send(service, "GET", path, null, SHORT_TIMEOUT);
    }

    /**
     * Returns the response, whatever its status.
     *
     * @param path below the service's context root, beginning with a slash; see {@link #encode}
     * @param body JSON, or null
     * @throws ServiceUnavailableException if the service is not deployed or does not respond in time
     */
    public ServiceResponse send(Service service, String method, String path, String body, Duration timeout) {
        String url = url(service).orElseThrow(() -> unavailable("missing", service.deployment()));
        try {
            return http.send(service, method, url + path, services.authorization(me.caller(), service.id()), body, timeout);
        } catch (IOException e) {
            throw unavailable("unreachable", service.deployment(), url, e.getMessage());
        } catch (OperationException e) {
            throw new ServiceUnavailableException(e.getMessage()); // the broker cannot sign the header
        }
    }

    /** Encodes one segment of a path, or the name or value of a query parameter. */
    public static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    private ServiceUnavailableException unavailable(String key, Object... values) {
        return new ServiceUnavailableException(Texts.ofLocale(Display.locale(request), "Services", key, values));
    }

    private Optional<String> url(Service service) {
        return services.configuredUrl(service.id()).or(() -> services.registration(service.id()).map(Services.Registration::url))
                .map(url -> url.replaceAll("/+$", ""));
    }
}

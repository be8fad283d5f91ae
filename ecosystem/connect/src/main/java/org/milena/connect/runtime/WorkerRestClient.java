package org.milena.connect.runtime;

import com.fasterxml.jackson.core.type.TypeReference;
import jakarta.ws.rs.core.HttpHeaders;
import java.lang.reflect.Proxy;
import javax.crypto.SecretKey;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.connect.runtime.rest.RestClient;
import org.milena.service.ClientAccess;

/** Kafka's client for requests between workers, with the service's login. Kafka's herder sends none, and every route here requires one. */
final class WorkerRestClient extends RestClient {
    private final HttpHeaders login;

    WorkerRestClient(AbstractConfig config, ClientAccess cluster) {
        super(config);
        // The client reads one header, Authorization, from the request that it forwards.
        login = (HttpHeaders) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {HttpHeaders.class}, (proxy, method, arguments) -> {
            if (!method.getName().equals("getHeaderString")) {
                throw new UnsupportedOperationException(method.getName());
            }
            return HttpHeaders.AUTHORIZATION.equals(arguments[0]) ? cluster.authorization().orElse(null) : null;
        });
    }

    @Override
    public <T> HttpResponse<T> httpRequest(String url, String method, HttpHeaders headers, Object body, TypeReference<T> responseFormat,
                                           SecretKey sessionKey, String signatureAlgorithm) {
        return super.httpRequest(url, method, headers == null ? login : headers, body, responseFormat, sessionKey, signatureAlgorithm);
    }
}

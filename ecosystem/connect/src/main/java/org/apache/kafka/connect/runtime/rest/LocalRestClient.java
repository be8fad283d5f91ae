package org.apache.kafka.connect.runtime.rest;

import java.net.URI;
import org.apache.kafka.common.config.AbstractConfig;
import org.eclipse.jetty.client.HttpClient;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.milena.service.LocalTls;

/** Kafka's REST client for requests to this worker. It is in Kafka's package because the method that receives the TLS set-up is not public. */
public final class LocalRestClient extends RestClient {
    private final URI worker;

    public LocalRestClient(AbstractConfig config, URI worker) {
        super(config);
        this.worker = worker;
    }

    @Override
    HttpClient httpClient(SslContextFactory.Client tls) {
        LocalTls.context(worker).ifPresent(context -> tls.setSslContext(context));
        return super.httpClient(tls);
    }
}

package org.milena.common.config.services;

import org.apache.kafka.common.config.ConfigDef.Type;
import org.milena.common.config.ConfigKeys;

/** The keys after {@code milena.connect.}. */
public final class ConnectKeys {

    public static final String PLUGIN_PATH = "plugin.path";
    public static final String ALLOWED_DIRECTORIES = "allowed.directories";
    public static final String ALLOWED_OAUTH_URLS = "allowed.oauth.urls";
    public static final String CONVERTER_LOGIN_URLS = "converter.login.urls";
    public static final String MAX_CONCURRENT_REQUESTS = "max.concurrent.requests";
    public static final String WORKER_PREFIX = "worker.";

    public static final ConfigKeys KEYS = ServiceKeys.define();

    static {
        KEYS.key(PLUGIN_PATH, Type.LIST, null).readPath()
                .add("The directories of plugins. Default: connect/plugins in the data directory.");
        KEYS.key(ALLOWED_DIRECTORIES, Type.LIST, null).readPath()
                .add("The directories whose files a connector's config may name.");
        KEYS.key(ALLOWED_OAUTH_URLS, Type.LIST, null)
                .add("The token endpoints that a connector's config may name.");
        KEYS.key(CONVERTER_LOGIN_URLS, Type.LIST, null)
                .add("The schema registries that also get the basic.auth.user.info of the worker's converters, if a connector names them in "
                        + "schema.registry.url. By default, only the worker's own schema.registry.url gets it.");
        KEYS.key(MAX_CONCURRENT_REQUESTS, Type.INT, null).between(2, 10_000)
                .add("The maximum number of REST requests in progress. Default: 8 per CPU, at most 64. A further request waits two seconds "
                        + "and then gets status 503, so that a stuck worker leaves HTTP threads for the console.");
        KEYS.key(WORKER_PREFIX + "*", Type.STRING, null)
                .add("Any config of Kafka's distributed worker, such as worker.producer.linger.ms.");
    }

    private ConnectKeys() {
    }
}

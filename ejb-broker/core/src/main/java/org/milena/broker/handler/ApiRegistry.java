package org.milena.broker.handler;

import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.milena.broker.authorizer.Authorizer;
import org.milena.broker.handler.audit.AuditLog;
import org.milena.protocol.PrivateApiKey;

/**
 * The APIs that this broker serves, with the authorizer and the audit log that apply to all of them. It is the single source for dispatch and for
 * ApiVersions. One thread fills it before the first request is served; after that it is only read.
 */
public final class ApiRegistry {

    private final Api<?, ?>[] kafkaApis = new Api<?, ?>[Arrays.stream(ApiKeys.values()).mapToInt(key -> key.id).max().orElseThrow() + 1];
    private final Map<PrivateApiKey, Api<?, ?>> privateApis = new EnumMap<>(PrivateApiKey.class);
    private final Authorizer authorizer;
    private final AuditLog auditLog;

    public ApiRegistry(Authorizer authorizer, AuditLog auditLog) {
        this.authorizer = authorizer;
        this.auditLog = auditLog;
    }

    /** Allows everything, and keeps no audit trail beyond the log. */
    public ApiRegistry() {
        this(Authorizer.ALLOW_ALL, new AuditLog());
    }

    /** @throws IllegalStateException if the key is already registered */
    public ApiRegistry register(Api<?, ?> api) {
        ApiSpec spec = api.spec();
        if (get(spec.id()) != null) {
            throw new IllegalStateException(spec.name() + " is already registered");
        }
        if (spec instanceof ApiSpec.Private privateSpec) {
            privateApis.put(privateSpec.key(), api);
        } else {
            kafkaApis[spec.id()] = api;
        }
        return this;
    }

    /** Returns null if no API with this key is served. Does not allocate. */
    public Api<?, ?> get(short key) {
        return key >= 0 && key < kafkaApis.length ? kafkaApis[key] : privateApis.get(PrivateApiKey.forId(key));
    }

    /** Returns null if the API is not served. */
    public Api<?, ?> get(ApiKeys key) {
        return get(key.id);
    }

    /** @throws UnsupportedVersionException if the request's API is not served */
    @SuppressWarnings("unchecked")
    public <Q extends ApiMessage> Api<Q, ?> of(Q request) {
        Api<?, ?> api = get(request.apiKey());
        if (api == null) {
            throw new UnsupportedVersionException("API key " + request.apiKey() + " is not supported by this broker");
        }
        return (Api<Q, ?>) api;
    }

    /** In the order of their keys. */
    public List<Api<?, ?>> all() {
        return Stream.concat(Arrays.stream(kafkaApis).filter(Objects::nonNull), privateApis.values().stream()).toList();
    }

    public Authorizer authorizer() {
        return authorizer;
    }

    AuditLog auditLog() {
        return auditLog;
    }
}

package org.milena.connect.converter;

import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.errors.RetriableException;
import org.milena.common.retry.Backoff;
import org.milena.service.RegistryAccess;
import org.milena.service.RegistryClient;
import org.milena.service.RegistryException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A converter's requests to the schema registry. It waits for a registry that is unavailable: Connect does not retry by default, and after a
 * restart a task may well run before the registry is deployed.
 */
final class SchemaStore implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(SchemaStore.class);
    private static final int MAX_REFERENCES = 100;
    private static final Backoff BACKOFF = new Backoff(100, 2_000);

    private final List<RegistryClient> registries;
    private final Duration retryTimeout;
    private final CountDownLatch closed = new CountDownLatch(1);

    SchemaStore(List<RegistryAccess> registries, Duration retryTimeout) {
        this.registries = registries.stream().map(RegistryClient::new).toList();
        this.retryTimeout = retryTimeout;
    }

    int register(String subject, RegistryClient.Schema schema) {
        return request("register a schema under the subject " + subject, registry -> registry.register(subject, schema));
    }

    int lookUp(String subject, RegistryClient.Schema schema) {
        return request("look up a schema of the subject " + subject, registry -> registry.lookUp(subject, schema))
                .orElseThrow(() -> new DataException("the subject " + subject + " does not have the record's schema, and "
                        + ConverterSettings.AUTO_REGISTER + " is false. The schema is " + schema.text())).id();
    }

    RegistryClient.Schema byId(int id) {
        return request("read the schema " + id, registry -> registry.byId(id, null))
                .orElseThrow(() -> new DataException("the schema registry has no schema " + id));
    }

    /** Returns the texts of all schemas that this one refers to, by name, each after its own references. */
    Map<String, String> references(RegistryClient.Schema schema) {
        Map<String, String> texts = new LinkedHashMap<>();
        addReferences(schema, new HashSet<>(), texts);
        return texts;
    }

    private void addReferences(RegistryClient.Schema schema, Set<String> seen, Map<String, String> texts) {
        for (RegistryClient.Reference reference : schema.references()) {
            if (!seen.add(reference.name())) {
                continue;
            }
            if (seen.size() > MAX_REFERENCES) {
                throw new DataException("the schema has more than " + MAX_REFERENCES + " references");
            }
            String what = "version " + reference.version() + " of the referenced subject " + reference.subject();
            RegistryClient.Schema referenced = request("read " + what, registry -> registry.version(reference.subject(), reference.version()))
                    .orElseThrow(() -> new DataException("the schema registry has no " + what)).schema();
            addReferences(referenced, seen, texts);
            texts.put(reference.name(), referenced.text());
        }
    }

    private <T> T request(String what, Function<RegistryClient, T> request) {
        long start = System.nanoTime();
        for (int attempt = 0;; attempt++) {
            try {
                return request.apply(registries.get(attempt % registries.size()));
            } catch (RegistryException e) {
                if (!e.isRetriable()) {
                    throw new ConnectException("Cannot " + what + ". " + e.getMessage(), e);
                }
                if (attempt + 1 >= registries.size() && (System.nanoTime() - start >= retryTimeout.toNanos() || !pause(attempt))) {
                    throw new RetriableException("Cannot " + what + ". " + e.getMessage(), e);
                }
                if (attempt + 1 == registries.size()) {
                    LOG.warn("Cannot {}; the task retries for up to {} s. {}", what, retryTimeout.toSeconds(), e.getMessage());
                }
            }
        }
    }

    /** Returns false if the task is ending. */
    private boolean pause(int attempt) {
        try {
            return !closed.await(BACKOFF.delayMs(attempt), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    @Override
    public void close() {
        closed.countDown();
    }
}

package org.milena.sql.engine.result;

import jakarta.json.JsonNumber;
import java.util.HashSet;
import java.util.Set;
import org.milena.schema.client.RegistryClient;
import org.milena.schema.client.RegistryClientException;
import org.milena.schema.client.RegistryClientException.Kind;
import org.milena.schema.client.RegistryEntry;
import org.milena.schema.wire.RecordPart;
import org.milena.schema.wire.SchemaFrame;
import org.milena.schema.wire.SchemaId;
import org.milena.sql.engine.catalog.Connection;
import org.milena.sql.engine.catalog.TableProblem;
import org.milena.sql.engine.format.Subject;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Registers the versions of a topic's subject for a topic that gets its records unchanged. They keep their ids, which the records name. It is used
 * by one thread.
 */
final class SchemaCopy {

    private static final Logger LOG = LoggerFactory.getLogger(SchemaCopy.class);
    /** Raw bytes can look like any number of ids. */
    private static final int MAX_IDS = 1000;

    private final Subject source;
    private final Subject result;
    private final Set<SchemaId> seen = new HashSet<>();
    private int copiedVersion;
    private int copiedVersions;

    SchemaCopy(Connection connection, String sourceTopic, String resultTopic, RecordPart part) {
        this.source = connection.subject(sourceTopic, part);
        this.result = connection.subject(resultTopic, part);
    }

    /** Registers the versions that are new, oldest first. */
    void update() {
        RegistryClient client = source.client();
        if (source.latest().isEmpty()) {
            return;
        }
        for (int version : client.send("GET", "/subjects/" + RegistryClient.encode(source.name()) + "/versions", null).asJsonArray()
                .getValuesAs(JsonNumber::intValue)) {
            if (version > copiedVersion) {
                client.version(source.name(), version, false).ifPresent(this::register);
                copiedVersion = version;
                copiedVersions++;
            }
        }
    }

    boolean hasSeveralVersions() {
        return copiedVersions > 1 || copiedVersions == 1 && seen.size() > 1;
    }

    private void register(RegistryEntry schema) {
        if (result.client().register(result.name(), schema.definition(), false).id() != schema.id()) {
            throw new TableProblem("The records name schema " + schema.id() + ", which has another id in the subject " + result.name()
                    + ". Delete that subject, and make it an alias of the subject that " + source.name() + " stands for.");
        }
    }

    /** Updates the subject when a record names a schema for the first time. */
    void follow(byte[] content, byte[] schemaHeader) {
        SchemaFrame frame = content == null ? null : SchemaFrame.of(schemaHeader, content);
        if (frame == null || seen.size() >= MAX_IDS || !seen.add(frame.id())) {
            return;
        }
        try {
            update();
        } catch (RegistryClientException e) {
            if (e.kind() != Kind.REFUSED) {
                throw e;
            }
            LOG.warn("The subject {} refuses a version of {}, so its table keeps the earlier columns. Give both the same compatibility level. {}",
                    result.name(), source.name(), e.getMessage());
        }
    }
}

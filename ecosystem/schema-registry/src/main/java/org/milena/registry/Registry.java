package org.milena.registry;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.milena.broker.api.operation.Caller;
import org.milena.broker.api.registry.SchemaStorage;
import org.milena.broker.api.registry.SchemaStorage.Right;
import org.milena.registry.model.RegistryException;
import org.milena.registry.model.Schema;
import org.milena.registry.model.SchemaVersion;
import org.milena.registry.store.LogReader;
import org.milena.registry.store.LogWriter;
import org.milena.schema.InvalidPayloadException;
import org.milena.schema.format.InlineTags;
import org.milena.schema.format.ParsedSchema;
import org.milena.schema.format.ProtobufExtensions;
import org.milena.schema.wire.SchemaId;

/**
 * One broker's schema registry. Every broker has one, and all serve reads and writes from the same topic, which the first write creates.
 *
 * <p>It is thread-safe and has no thread of its own: its state advances only when a caller catches up, so an unused registry costs nothing.
 * {@link #view} and {@link #editor} act for a user. The other methods are for the server's own decoding and validation, and authorize nothing.
 */
public final class Registry {

    private static final Duration TIMEOUT = Duration.ofSeconds(20);
    /** How long a look-up of a known id waits for a possible deletion. */
    private static final Duration KNOWN_ID_TIMEOUT = Duration.ofSeconds(1);

    private final SchemaStorage storage;
    private final LogReader reader;
    private final SchemaParser parser = new SchemaParser();
    private final RegistryEditor.Parts parts;

    /** Who writes the topic. */
    public enum Status {
        /** There is no topic yet. */
        ABSENT,
        /** This registry, and no client. */
        OWNED,
        /** Possibly another registry, so this one is read-only until an administrator takes the topic over. */
        FOREIGN
    }

    /** A registry whose schemas may take an eighth of the heap, but at least 128 MB. */
    public Registry(SchemaStorage storage) {
        this(storage, TIMEOUT, Math.max(128L << 20, Runtime.getRuntime().maxMemory() / 8));
    }

    /**
     * @param timeout  how long a request waits for the storage
     * @param maxBytes the estimated size at which nothing more is registered. A topic is read up to twice this size, for brokers with larger heaps
     */
    public Registry(SchemaStorage storage, Duration timeout, long maxBytes) {
        this.storage = storage;
        this.reader = new LogReader(storage, 2 * maxBytes);
        this.parts = new RegistryEditor.Parts(reader, new LogWriter(storage, reader, timeout), parser, timeout, maxBytes);
    }

    public Status status() {
        return storage.topic().map(topic -> topic.owned() ? Status.OWNED : Status.FOREIGN).orElse(Status.ABSENT);
    }

    /** Catches up, so that the view has every change that any broker has acknowledged. */
    public RegistryView view(Caller caller) {
        Rights rights = new Rights(storage, caller);
        rights.require(Right.READ, null);
        return new RegistryView(reader.catchUp(parts.timeout()), parser, rights, true);
    }

    /** As {@link #view}, but a known id is also served while the topic is unavailable, so that consumers keep working. */
    public RegistryView viewOfId(Caller caller, SchemaId id, String subject) {
        if (find(id, subject).isEmpty()) {
            return view(caller);
        }
        try {
            reader.catchUp(KNOWN_ID_TIMEOUT);
        } catch (RegistryException e) {
            // the schema of an id never changes
        }
        return new RegistryView(reader.state(), parser, new Rights(storage, caller), true);
    }

    public RegistryEditor editor(Caller caller) {
        return new RegistryEditor(parts, new Rights(storage, caller));
    }

    /**
     * Reads the topic to its end. Blocks, and creates no topic.
     *
     * @throws RegistryException if that is not possible in time
     */
    public void catchUp(Duration timeout) {
        reader.catchUp(timeout);
    }

    /**
     * Returns the version that a reader gets for an id or a GUID. From memory, as of the last catch-up, like the following look-ups. Soft-deleted
     * versions are included.
     *
     * @param subject the subject of the record's topic, which selects the context; may be null
     * @return empty also for an {@link #ambiguity}
     */
    public Optional<SchemaVersion> find(SchemaId id, String subject) {
        List<SchemaVersion> candidates = IdLookup.candidates(reader.state(), id, subject);
        return IdLookup.isAmbiguous(candidates) ? Optional.empty() : candidates.stream().findFirst();
    }

    /** Names two contexts' subjects that an id may stand for, and the remedy. In a message, the text follows the id. */
    public Optional<String> ambiguity(SchemaId id, String subject) {
        return IdLookup.ambiguity(IdLookup.candidates(reader.state(), id, subject), subject, version -> true);
    }

    /** The schema of an id in the default context. */
    public Optional<Schema> schema(int id) {
        return find(SchemaId.of(id), null).map(SchemaVersion::schema);
    }

    public Optional<SchemaVersion> version(String subject, int number) {
        return Optional.ofNullable(reader.state().versions(subject).get(number));
    }

    /** Whether a version of the subject, or of this alias's target, has the id or GUID. */
    public boolean isRegistered(SchemaId id, String subject) {
        return IdLookup.isRegistered(reader.state(), id, subject);
    }

    public boolean isRegistered(int id, String subject) {
        return isRegistered(SchemaId.of(id), subject);
    }

    /** Changes whenever an id may stand for another schema: after a permanent deletion, a changed alias, or the id's use in another context. */
    public long deletions() {
        return reader.state().deletions();
    }

    /**
     * Parses a stored schema with its references. Recent results are cached. This method and those of the result may wait for memory.
     *
     * @throws RegistryException if it is invalid, or a reference is missing
     */
    public ParsedSchema parsed(Schema schema) {
        return parser.forDisplay(reader.state(), schema);
    }

    /** Returns the records and fields that have tags in a stored schema's text. */
    public Map<InlineTags.Entity, Set<String>> inlineTags(Schema schema) {
        return new SchemaTags(reader.state(), parser).of(schema);
    }

    /** Returns a stored Protobuf schema without its extensions and custom options. */
    public Schema withoutExtensions(Schema schema) {
        return parser.with(reader.state(), schema, ProtobufExtensions::textWithout).map(schema::withText).orElse(schema);
    }

    void validate(Schema schema, ByteBuffer payload) throws InvalidPayloadException {
        parser.validate(reader.state(), schema, payload);
    }
}

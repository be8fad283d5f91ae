package org.milena.registry;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.milena.broker.api.registry.SchemaUse;
import org.milena.broker.api.registry.SchemaUse.Strategy;
import org.milena.broker.api.registry.SchemaValidator;
import org.milena.registry.model.RegistryException;
import org.milena.registry.model.Schema;
import org.milena.registry.model.SchemaVersion;
import org.milena.schema.InvalidPayloadException;
import org.milena.schema.wire.RecordPart;
import org.milena.schema.wire.SchemaId;

/** Answers the broker's schema validation from this broker's registry. */
public final class RegistryValidator implements SchemaValidator {

    private static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(5);
    private static final int MAX_ACCEPTED = 20_000;

    private final Registry registry;
    private final Map<SchemaUse, Verdict> accepted = new ConcurrentHashMap<>();

    /** A schema and its subject, or else a problem. The former hold while {@link Registry#deletions} is unchanged. */
    private record Verdict(Schema schema, String subject, long deletions, String problem) {

        static Verdict refused(String problem) {
            return new Verdict(null, null, 0, problem);
        }
    }

    public RegistryValidator(Registry registry) {
        this.registry = registry;
    }

    @Override
    public boolean isRegistered(int id, String subject) {
        return registry.isRegistered(id, subject);
    }

    @Override
    public boolean exists(int id) {
        return registry.schema(id).isPresent();
    }

    @Override
    public void catchUp() {
        registry.catchUp(CATCH_UP_TIMEOUT);
    }

    @Override
    public Optional<String> subjectProblem(SchemaUse use, boolean mayBlock) {
        return Optional.ofNullable(verdict(use, mayBlock).problem);
    }

    private Verdict verdict(SchemaUse use, boolean mayBlock) {
        SchemaId id = new SchemaId(use.id(), use.guid());
        long deletions = registry.deletions();
        Verdict verdict = accepted.get(use);
        if (verdict != null && verdict.deletions == deletions && registry.isRegistered(id, verdict.subject)) {
            return verdict;
        }
        if (!mayBlock && use.strategy() != Strategy.TOPIC_NAME) {
            return Verdict.refused("has not been parsed yet");
        }
        if (accepted.size() >= MAX_ACCEPTED) {
            accepted.clear();
        }
        try {
            verdict = judge(use, id, deletions);
        } catch (RegistryException e) {
            verdict = Verdict.refused("cannot be used (" + e.getMessage() + ")");
        }
        if (verdict.problem == null) {
            accepted.put(use, verdict);
        } else {
            accepted.remove(use);
        }
        return verdict;
    }

    /** Milena's readers look an id up with the topic's unqualified subject, so that must lead to the same schema. */
    private Verdict judge(SchemaUse use, SchemaId id, long deletions) {
        String readersSubject = (use.key() ? RecordPart.KEY : RecordPart.VALUE).subject(use.topic());
        String topicSubject = use.context() == null ? readersSubject : ":" + use.context() + ":" + readersSubject;
        SchemaVersion version = registry.find(id, topicSubject).orElse(null);
        if (version == null) {
            return Verdict.refused(registry.ambiguity(id, topicSubject)
                    .orElse("the registry does not have" + (use.context() == null ? "" : " in the context " + use.context())));
        }
        List<String> subjects = use.strategy() == Strategy.TOPIC_NAME ? List.of(topicSubject)
                : registry.parsed(version.schema()).recordNames().stream().map(use::subject).toList();
        String subject = subjects.stream().filter(each -> registry.isRegistered(id, each) && !findsOther(id, each, version)).findFirst().orElse(null);
        if (subject == null) {
            return Verdict.refused(subjects.isEmpty() ? "has no record name or title for the topic's subject name strategy"
                    : "is not registered under subject " + subjects.get(0));
        }
        if (findsOther(id, readersSubject, version)) {
            return Verdict.refused("readers would take for a schema of another context; make " + readersSubject + " an alias of " + topicSubject);
        }
        // Under the topic's own subject, an id stays valid whatever the users of further contexts register.
        Optional<String> ambiguity = subject.equals(topicSubject) ? Optional.empty() : registry.ambiguity(id, readersSubject);
        return ambiguity.map(Verdict::refused).orElse(new Verdict(version.schema(), subject, deletions, null));
    }

    private boolean findsOther(SchemaId id, String subject, SchemaVersion version) {
        return registry.find(id, subject).filter(found -> !found.guid().equals(version.guid())).isPresent();
    }

    @Override
    public Optional<String> payloadProblem(SchemaUse use, ByteBuffer payload) {
        return payloadProblem(Optional.ofNullable(verdict(use, true).schema), payload);
    }

    @Override
    public Optional<String> payloadProblem(int id, ByteBuffer payload) {
        return payloadProblem(registry.schema(id), payload);
    }

    private Optional<String> payloadProblem(Optional<Schema> schema, ByteBuffer payload) {
        if (schema.isEmpty()) {
            return Optional.of("the schema has been deleted");
        }
        try {
            registry.validate(schema.get(), payload);
            return Optional.empty();
        } catch (InvalidPayloadException e) {
            return Optional.of(e.getMessage());
        } catch (RegistryException e) {
            return Optional.of("the stored schema cannot be used (" + e.getMessage() + ")");
        }
    }
}

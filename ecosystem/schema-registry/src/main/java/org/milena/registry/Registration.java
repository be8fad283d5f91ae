package org.milena.registry;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.milena.registry.model.Compatibility;
import org.milena.registry.model.Contract;
import org.milena.registry.model.Mode;
import org.milena.registry.model.Reference;
import org.milena.registry.model.RegistryError;
import org.milena.registry.model.Schema;
import org.milena.registry.model.SchemaGuids;
import org.milena.registry.model.SchemaVersion;
import org.milena.registry.model.SubjectNames;
import org.milena.registry.store.Change;
import org.milena.registry.store.RegistryState;
import org.milena.schema.SchemaLimits;
import org.milena.schema.SchemaType;
import org.milena.schema.format.ParsedSchema;
import org.milena.schema.format.ProtobufIdentity.Sender;
import org.milena.schema.wire.SchemaId;

/** One attempt to register a schema against one state: finds the existing version, or plans a new one with its id, GUID and number. */
final class Registration {

    private static final Pattern BASE64 = Pattern.compile("[A-Za-z0-9+/=\\s]+");

    private final RegistryState state;
    private final SchemaParser parser;
    private final Request request;
    private final String subject;
    private final Schema sent;
    private final Candidate candidate;
    private final boolean normalize;
    private final SchemaTags tags;
    /** The version whose inline tags the schema inherits. */
    private final Optional<SchemaVersion> tagSource;
    private final List<String> warnings = new ArrayList<>();

    /**
     * What a client wants to register.
     *
     * @param id      null unless the schema is imported
     * @param guid    of an imported schema; null to compute it
     * @param version null for the next one
     */
    record Request(String subject, Schema schema, Sender sender, Integer id, UUID guid, Integer version, boolean propagatesTags) {
    }

    /** An import is stored as it is sent: no alias and no config applies to it. */
    Registration(RegistryState state, SchemaParser parser, Rights rights, Request request) {
        boolean importing = request.id() != null;
        RegistryView view = new RegistryView(state, parser, rights, !importing);
        this.state = state;
        this.parser = parser;
        this.request = request;
        this.subject = importing ? request.subject() : state.settings().target(request.subject());
        rights.requireToLookUp(subject);
        this.sent = view.resolve(subject, request.schema());
        this.tags = new SchemaTags(state, parser);
        this.tagSource = request.propagatesTags() ? state.latest(subject, false) : Optional.empty();
        this.candidate = new Candidate(state, parser, subject, importing ? List.of(sent) : spellings());
        this.normalize = request.sender().normalize() || !importing && candidate.config().normalizes();
    }

    private List<Schema> spellings() {
        return parser.spellings(state, sent, request.sender(), false).stream()
                .map(spelling -> tagSource.map(previous -> tags.inherit(spelling, previous)).orElse(spelling)).toList();
    }

    /** The requested subject, or the target of that alias. */
    String subject() {
        return subject;
    }

    /** Of the planned version. */
    List<String> warnings() {
        return warnings;
    }

    /** The version that already fulfills the request. */
    Optional<SchemaVersion> existing() {
        if (request.id() == null) {
            candidate.requireUnambiguous();
            return candidate.registered(normalize, request.version());
        }
        return state.versionsOf(sent.context(), request.id()).stream().filter(version -> version.subject().equals(subject) && !version.deleted())
                .filter(version -> request.version() == null || request.version() == version.version())
                .filter(version -> (request.guid() == null || request.guid().equals(version.guid())) && isImportOf(version.schema())).findFirst();
    }

    SchemaVersion plan(Change change) {
        Mode mode = state.settings().mode(subject);
        if (mode == Mode.IMPORT && request.id() == null) {
            throw RegistryError.NOT_PERMITTED.exception("Subject '" + subject + "' is in IMPORT mode, so a schema needs an id");
        }
        if (mode != Mode.IMPORT && request.id() != null) {
            throw RegistryError.NOT_PERMITTED.exception("Subject '" + subject + "' is not in IMPORT mode, so the registry assigns ids");
        }
        if (!sent.contract().isEmpty()) {
            change.requireUpgrade("Registering metadata or rules");
        }
        if (sent.references().stream().map(Reference::subject).anyMatch(SubjectNames::isQualified)) {
            change.requireUpgrade("A reference to a context");
        }
        if (Dependencies.of(state, sent).size() > SchemaLimits.MAX_DEPENDENCIES_OF_0_3) {
            change.requireUpgrade("Referring to more than " + SchemaLimits.MAX_DEPENDENCIES_OF_0_3 + " schemas");
        }
        SchemaVersion version = mode == Mode.IMPORT ? imported() : next(change);
        if (!version.guid().equals(SchemaGuids.of(version.schema())) && state.versionsOf(SchemaId.of(version.guid())).isEmpty()) {
            change.requireUpgrade("Storing a GUID");
        }
        change.put(version);
        return version;
    }

    private SchemaVersion next(Change change) {
        int number = nextNumber();
        for (Integer demanded : Arrays.asList(request.version(), candidate.demandedVersion())) {
            if (demanded != null && demanded > 0 && demanded != number) {
                throw SchemaParser.invalid("The next version of subject '" + subject + "' is " + number + ", not " + demanded);
            }
        }
        if (candidate.wouldMissUnconfirmedRules()) {
            throw RegistryError.NOT_PERMITTED.exception("A new version of subject '" + subject + "' would miss the rules of a config that another "
                    + "registry has stored. Have an administrator confirm or discard it, in the console or at /milena/registry/unconfirmed-configs");
        }
        Contract contract = candidate.schema().contract().asVersion(number);
        Schema schema = candidate.schema().withContract(contract);
        for (Reference reference : schema.qualifiedReferences()) {
            if (state.target(reference).filter(target -> !target.deleted()).isEmpty()) {
                throw SchemaParser.missing(reference);
            }
        }
        Schema stored = candidate.check(this::accept).withContract(contract);
        tagSource.ifPresent(previous -> warnings.addAll(tags.dropped(stored, previous)));
        Predicate<Contract> identical = identicalTo(contract);
        Optional<SchemaVersion> same = withText(stored).or(() -> withText(schema).filter(verbatim -> !normalize))
                .or(() -> parser.find(state, state.versions(subject).descendingMap().values().stream()
                        .filter(version -> identical.test(version.schema().contract())).toList(), schema, normalize));
        return same.map(other -> new SchemaVersion(subject, number, other.id(), other.guid(), other.schema(), false))
                .orElseGet(() -> new SchemaVersion(subject, number, nextId(change), newGuid(stored), stored, false));
    }

    private Schema accept(ParsedSchema parsed, Compatibility result) {
        if (!result.reasons().isEmpty()) {
            throw RegistryError.INCOMPATIBLE_SCHEMA.exception("Schema being registered is incompatible with an earlier schema for subject \""
                    + subject + "\" at level " + candidate.config().level() + ", details: " + String.join(" ", result.reasons()));
        }
        warnings.addAll(result.warnings());
        return SchemaParser.toStore(candidate.schema(), parsed, normalize);
    }

    /** An id that another registry has given to several texts is used only for the one that a look-up by id returns. */
    private Optional<SchemaVersion> withText(Schema text) {
        return state.idOf(text).flatMap(id -> state.versionsOf(text.context(), id).stream().findFirst())
                .filter(version -> version.schema().equals(text));
    }

    /** The computed GUID covers neither the format nor what the references stand for in this context, so another schema may have it. */
    private UUID newGuid(Schema schema) {
        UUID computed = SchemaGuids.of(schema);
        boolean free = state.versionsOf(SchemaId.of(computed)).stream().map(SchemaVersion::schema)
                .allMatch(other -> hasSameContent(other, schema) && targets(other).equals(targets(schema)));
        return free ? computed : UUID.randomUUID();
    }

    private List<Optional<UUID>> targets(Schema schema) {
        return schema.qualifiedReferences().stream().map(reference -> state.target(reference).map(SchemaVersion::guid)).toList();
    }

    private static boolean hasSameContent(Schema one, Schema other) {
        return one.type() == other.type() && one.text().equals(other.text()) && identicalTo(one.contract()).test(other.contract());
    }

    private static Predicate<Contract> identicalTo(Contract contract) {
        Contract identity = contract.identity();
        String version = contract.property(Contract.VERSION);
        return other -> identity.equals(other.identity()) && Objects.equals(version, other.property(Contract.VERSION));
    }

    private boolean isImportOf(Schema stored) {
        return identicalTo(stored.contract()).test(sent.contract())
                && parser.isSame(state, stored, sent, normalize || candidate.config().normalizes());
    }

    private SchemaVersion imported() {
        int id = request.id();
        int number = request.version() == null ? nextNumber() : request.version();
        boolean verbatim = !normalize && !(sent.type() == SchemaType.PROTOBUF && BASE64.matcher(sent.text()).matches());
        Schema parsable = parser.with(state, sent, parsed -> verbatim ? sent : SchemaParser.toStore(sent, parsed, normalize));
        Optional<SchemaVersion> known = state.versionsOf(sent.context(), id).stream().findFirst();
        if (known.isPresent() && !isImportOf(known.get().schema())) {
            throw RegistryError.NOT_PERMITTED.exception("Id " + id + " belongs to another schema, or to one with other metadata or rules, "
                    + "and cannot be overwritten");
        }
        Schema stored = known.map(SchemaVersion::schema).orElse(parsable.withContract(sent.contract().withoutEmptyParts()));
        UUID guid = Optional.ofNullable(request.guid()).or(() -> known.map(SchemaVersion::guid)).orElseGet(() -> newGuid(stored));
        if (!state.versionsOf(SchemaId.of(guid)).stream().allMatch(other -> hasSameContent(other.schema(), stored))) {
            throw RegistryError.NOT_PERMITTED.exception("GUID " + guid + " belongs to another schema, and cannot be overwritten");
        }
        SchemaVersion occupant = state.versions(subject).get(number);
        if (occupant != null && (occupant.id() != id || !occupant.guid().equals(guid))) {
            throw RegistryError.NOT_PERMITTED.exception("Version " + number + " of subject '" + subject + "' has id " + occupant.id()
                    + " and GUID " + occupant.guid() + ", and cannot be overwritten");
        }
        return new SchemaVersion(subject, number, id, guid, stored, false);
    }

    private int nextNumber() {
        return successor(state.latest(subject, true).map(SchemaVersion::version).orElse(0), "version numbers of this subject");
    }

    private int nextId(Change change) {
        return successor(change.lastId(sent.context()), "schema ids");
    }

    private static int successor(int highest, String what) {
        if (highest == Integer.MAX_VALUE) {
            throw RegistryError.NOT_PERMITTED.exception("The " + what + " are exhausted, because " + highest + " has been imported");
        }
        return highest + 1;
    }
}

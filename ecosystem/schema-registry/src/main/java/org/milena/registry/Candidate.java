package org.milena.registry;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.milena.registry.model.Compatibility;
import org.milena.registry.model.Config;
import org.milena.registry.model.Contract;
import org.milena.registry.model.RegistryException;
import org.milena.registry.model.Schema;
import org.milena.registry.model.SchemaVersion;
import org.milena.registry.model.SubjectNames;
import org.milena.registry.store.RegistryState;
import org.milena.schema.SchemaType;
import org.milena.schema.format.CompatibilityLevel;
import org.milena.schema.format.ParsedSchema;

/**
 * A schema that a client has sent for a subject, with the metadata and rules that it would inherit. It finds the version that already is this
 * schema, and checks it against the others. The caller has authorized the subject and the references.
 */
final class Candidate {

    private final RegistryState state;
    private final SchemaParser parser;
    private final String subject;
    private final Config config;
    private final Schema schema;
    private final List<Schema> spellings;
    private final Contract requested;
    private final Optional<SchemaVersion> latest;
    private final boolean changesLatest;

    /** @param spellings of the schema that was sent. Without a text, it stands for the latest version with other metadata or rules */
    Candidate(RegistryState state, SchemaParser parser, String subject, List<Schema> spellings) {
        Schema sent = spellings.get(0);
        this.state = state;
        this.parser = parser;
        this.subject = subject;
        this.config = state.settings().config(subject);
        this.requested = sent.contract();
        this.latest = state.latest(subject, false);
        this.changesLatest = sent.text().isEmpty() && !requested.equals(Contract.NONE) && latest.isPresent();
        this.schema = (changesLatest ? latest.get().schema() : sent).withContract(inherited(subject, config));
        this.spellings = changesLatest ? List.of(schema) : spellings;
    }

    Schema schema() {
        return schema;
    }

    Config config() {
        return config;
    }

    private Contract inherited(String from, Config applied) {
        return applied.applyTo(requested.orElse(state.latest(from, false).map(version -> version.schema().contract()).orElse(Contract.NONE)));
    }

    /** The version that the request's metadata demands: null for any, and 0 or less for the latest or else the next. */
    Integer demandedVersion() {
        String text = requested.property(Contract.VERSION);
        try {
            return text == null ? null : Integer.valueOf(text);
        } catch (NumberFormatException e) {
            throw SchemaParser.invalid("The metadata property " + Contract.VERSION + " must be a number");
        }
    }

    /** Prefers the version with exactly the requested metadata and rules. */
    Optional<SchemaVersion> lookUp(boolean normalize, boolean deleted) {
        return find(requested, normalize, version -> deleted || !version.deleted());
    }

    /**
     * Prefers the version with the inherited rules, so that a producer does not bypass a rule that was added to its schema.
     *
     * @param number null for any version
     */
    Optional<SchemaVersion> registered(boolean normalize, Integer number) {
        return find(schema.ruleSetJson() == null ? requested : schema.contract(), normalize,
                version -> !version.deleted() && (number == null || number == version.version()));
    }

    private Optional<SchemaVersion> find(Contract preferred, boolean normalize, Predicate<SchemaVersion> eligible) {
        Integer demanded = demandedVersion();
        Predicate<Contract> fits = fits(Contract::metadata).and(fits(Contract::ruleSet));
        Contract wanted = preferred.identity();
        List<SchemaVersion> fitting = state.versions(subject).descendingMap().values().stream().filter(eligible)
                .filter(version -> hasNumber(version, demanded) && fits.test(version.schema().contract().identity())).toList();
        List<SchemaVersion> best = fitting.stream().filter(version -> version.schema().contract().identity().equals(wanted)).toList();
        return findIn(best, normalize).or(() -> best.size() == fitting.size() ? Optional.empty() : findIn(fitting, normalize));
    }

    private Optional<SchemaVersion> findIn(List<SchemaVersion> versions, boolean normalize) {
        return spellings.stream().flatMap(spelling -> parser.find(state, versions, spelling, normalize).stream()).findFirst();
    }

    private boolean hasNumber(SchemaVersion version, Integer demanded) {
        if (demanded != null && demanded > 0) {
            return demanded == version.version() || demanded.toString().equals(version.schema().contract().property(Contract.VERSION));
        }
        return demanded == null && !changesLatest || latest.filter(version::equals).isPresent();
    }

    /** A part of a stored identity must be the one that was sent or that would be stored, unless the request omits it. */
    private Predicate<Contract> fits(Function<Contract, String> part) {
        List<String> accepted = Arrays.asList(part.apply(requested.identity()), part.apply(schema.contract().identity()));
        return stored -> part.apply(requested) == null || accepted.contains(part.apply(stored));
    }

    /** Whether an unconfirmed config would give the schema other rules, or other tags for its rules to act on. */
    boolean wouldMissUnconfirmedRules() {
        String alias = state.settings().stored(subject).map(own -> own.unconfirmed().alias()).orElse(null);
        String target = alias == null ? subject : SubjectNames.qualify(schema.context(), alias);
        Contract confirmed = inherited(target, state.settings().configIfConfirmed(target));
        return confirmed.ruleSet() != null && !confirmed.isSame(schema.contract());
    }

    /** Applies also to a file that has an id already, because the stored text does not show where its maps were declared. */
    void requireUnambiguous() {
        if (config.refusesAmbiguous() && schema.type() == SchemaType.PROTOBUF) {
            parser.with(state, schema, ParsedSchema::ambiguities).stream().findFirst().ifPresent(problem -> {
                throw SchemaParser.invalid(problem + " The config " + Config.REFUSE_AMBIGUOUS + " refuses such a file");
            });
        }
    }

    /** Checks the versions that the level demands, and passes the parsed schema to a function that does not keep it. */
    <T> T check(BiFunction<ParsedSchema, Compatibility, T> result) {
        return check(state.versions(subject).descendingMap().values().stream().filter(version -> !version.deleted()).toList(), result);
    }

    /** @param versions the newest first */
    <T> T check(List<SchemaVersion> versions, BiFunction<ParsedSchema, Compatibility, T> result) {
        if (config.validatesRules()) {
            requested.validateRules();
        }
        String group = config.compatibilityGroup();
        String value = group == null ? null : schema.contract().property(group);
        List<SchemaVersion> earlier = versions.stream()
                .filter(version -> group == null || Objects.equals(value, version.schema().contract().property(group)))
                .limit(config.level().isTransitive() ? Long.MAX_VALUE : 1).toList();
        return parser.withCandidate(state, schema, config.validatesNewSchemas(), earlier, parsed -> result.apply(parsed, compare(parsed, earlier)));
    }

    /** Stops at the first incompatible version. */
    private Compatibility compare(ParsedSchema parsed, List<SchemaVersion> earlier) {
        List<String> reasons = new ArrayList<>(config.validatesFields() ? ReservedFields.problems(parsed, schema.contract(), earlier) : List.of());
        if (config.refusesAmbiguous()) {
            reasons.addAll(parsed.ambiguities());
        }
        Map<String, String> warnings = new LinkedHashMap<>();
        parsed.warningsSince(parsed).forEach(warning -> warnings.put(warning, warning)); // those that need no earlier version
        for (int i = 0; i < earlier.size() && reasons.isEmpty(); i++) {
            String prefix = "Version " + earlier.get(i).version() + ": ";
            try {
                ParsedSchema other = parser.parse(state, earlier.get(i).schema());
                config.level().check(parsed, other, config.policy()).forEach(reason -> reasons.add(prefix + reason));
                if (parsed.type() == other.type()) {
                    parsed.warningsSince(other).forEach(warning -> warnings.putIfAbsent(warning, prefix + warning));
                }
            } catch (RegistryException e) {
                if (config.level() != CompatibilityLevel.NONE) {
                    reasons.add(prefix + "It cannot be compared; delete it or set the compatibility level to NONE. " + e.getMessage());
                }
            }
        }
        return new Compatibility(reasons, Stream.concat(warnings.values().stream(), latest.stream().flatMap(this::removedRules)).toList());
    }

    private Stream<String> removedRules(SchemaVersion previous) {
        Set<String> kept = Set.copyOf(schema.contract().ofEachRule("name"));
        return previous.schema().contract().ofEachRule("name").stream().filter(name -> !kept.contains(name))
                .map(name -> "Version " + previous.version() + ": The new schema does not have the rule '" + name + "'.");
    }
}

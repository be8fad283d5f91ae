package org.milena.records.schema;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.Error;
import com.networknt.schema.ExecutionConfig;
import com.networknt.schema.ExecutionContext;
import com.networknt.schema.OutputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaException;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SchemaRegistryConfig;
import com.networknt.schema.SpecificationVersion;
import com.networknt.schema.path.PathType;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;

/** Validates JSON values against a subschema of {@link JsonConstraints} with networknt's validator, within a limit of work. It is thread-safe. */
final class JsonValidator {

    /** Keywords being evaluated at one time. Each takes two or three stack frames. */
    private static final int MAX_EVALUATION_DEPTH = 10 * SchemaLimits.MAX_DEPTH;
    private static final int MAX_ERRORS = 10_000;

    private final Schema schema;

    /** Ends a validation that exceeds its limits. */
    static final class Exhausted extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Exhausted() {
            super(null, null, false, false);
        }
    }

    /** Alternatives within a recursive schema can take time that is exponential in the depth of the value. */
    private static final class BoundedContext extends ExecutionContext {
        private final LongConsumer work;

        BoundedContext(ExecutionConfig config, LongConsumer work) {
            super(config);
            this.work = work;
        }

        @Override
        public void evaluationPathAddLast(String keyword) {
            work.accept(1);
            if (getEvaluationSchema().size() > MAX_EVALUATION_DEPTH) {
                throw new Exhausted();
            }
            super.evaluationPathAddLast(keyword);
        }

        @Override
        public void addError(Error error) {
            // networknt 2.0.8 also applies uniqueItems to the members of an object.
            boolean mistaken = "uniqueItems".equals(error.getKeyword()) && !error.getInstanceNode().isArray();
            if (!mistaken && getErrors().size() < MAX_ERRORS) {
                super.addError(error);
            }
        }
    }

    /** @param lenientPatterns whether a pattern that cannot be evaluated counts as matching */
    JsonValidator(JsonConstraints constraints, JsonNode subschema, boolean lenientPatterns) {
        ObjectNode document = JsonTrees.MAPPER.createObjectNode();
        document.putArray("allOf").add(subschema);
        document.set("$defs", constraints.definitions());
        SchemaRegistryConfig config = SchemaRegistryConfig.builder().locale(Locale.ENGLISH).pathType(PathType.JSON_PATH).preloadSchema(false)
                .regularExpressionFactory(regex -> text -> constraints.patterns().matches(regex, text, lenientPatterns)).build();
        schema = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12,
                registry -> registry.schemaRegistryConfig(config).schemaLoader(loader -> loader.allow(uri -> false))).getSchema(document);
    }

    /**
     * @param work is notified of each step, and ends the validation by throwing
     * @throws Exhausted if the evaluation is nested too deeply
     */
    boolean isValid(JsonNode value, LongConsumer work) {
        return errors(value, work).isEmpty();
    }

    private List<Error> errors(JsonNode value, LongConsumer work) {
        return schema.validate(new BoundedContext(schema.createExecutionContext().getExecutionConfig(), work), value, OutputFormat.DEFAULT);
    }

    void validate(JsonNode value, long maxSteps) throws InvalidPayloadException {
        List<Error> errors;
        try {
            AtomicLong stepsLeft = new AtomicLong(maxSteps);
            errors = errors(value, steps -> {
                if (stepsLeft.addAndGet(-steps) < 0) {
                    throw new Exhausted();
                }
            });
        } catch (Exhausted e) {
            throw new InvalidPayloadException("validating it takes too many steps; simplify the alternatives in the schema");
        } catch (SchemaException e) {
            throw new InvalidPayloadException("the schema cannot be applied: " + e.getMessage());
        }
        if (!errors.isEmpty()) { // among the errors of alternatives, the deepest is usually the one that the user needs
            Error error = errors.stream().max(Comparator.comparingInt(found -> found.getInstanceLocation().getNameCount())).orElseThrow();
            throw InvalidPayloadException.at(error.getInstanceLocation().toString().replaceFirst("^\\$\\.?", ""), error.getMessage());
        }
    }
}

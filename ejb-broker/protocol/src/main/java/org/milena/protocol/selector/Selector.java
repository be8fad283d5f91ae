package org.milena.protocol.selector;

import java.util.Map;
import java.util.function.IntConsumer;
import org.apache.kafka.common.header.Header;

/**
 * A parsed message selector. It is immutable and thread-safe, and two selectors are equal if their texts are.
 *
 * <p>A record matches if the selector is true for it, and does not match if the selector is false or unknown. The result depends only on the
 * selector and the record, also when it is a {@link SelectorLimitException}, so every broker reaches the same one.
 */
public final class Selector {

    /** The maximum length of a selector in bytes of UTF-8, which is that of a string in Kafka's protocol. */
    public static final int MAX_LENGTH = Short.MAX_VALUE;
    /** The maximum nesting. A parenthesis, NOT, a sign and the right operand of an operator each add a level; a chain of operators adds only one. */
    public static final int MAX_DEPTH = 500;
    /** The budget for one record. A step takes a few nanoseconds. */
    public static final int MAX_STEPS = 100_000;

    private final String text;
    private final Expression condition;
    private final Map<String, Integer> slots;
    private final Equality equality;

    private Selector(String text, Expression condition, Map<String, Integer> slots) {
        this.text = text;
        this.condition = condition;
        this.slots = slots;
        this.equality = Equality.in(condition);
    }

    /**
     * Parses a selector. Null or a blank text means no selector, and matches every record.
     *
     * @throws InvalidSelectorException if the text has an error of syntax or types, or is too long or too deeply nested
     */
    public static Selector parse(String text) {
        String source = text == null ? "" : text;
        Lexer.checkEncoding(source);
        if (source.isBlank()) {
            return new Selector(source, new Expression.Literal(Truth.TRUE, Expression.Type.BOOLEAN), Map.of());
        }
        Parser parser = new Parser(source);
        Expression condition = parser.parse();
        return new Selector(source, condition, parser.slots());
    }

    /** Returns the text that was parsed, or the empty string for null. */
    public String text() {
        return text;
    }

    /** Returns null if the selector has none, or if it can be true without it. */
    public Equality equality() {
        return equality;
    }

    /**
     * Evaluates the selector on a record. The last header of a name counts, and a missing header or a null value is NULL. The properties of a
     * Jakarta Messaging record have types and are never converted: the string "2" is not greater than 1. Any other record's headers are UTF-8 text,
     * which is converted where a number or a boolean is needed; if that fails, the result of the operation is unknown. Fields such as JMSPriority
     * have the values that the provider reports for the record.
     *
     * <p>The budget cannot interrupt {@link Header#key}, which takes milliseconds to decode a name of a megabyte. To rule that out, limit the size of
     * a record's headers before reading them.
     *
     * @throws SelectorLimitException if the evaluation needs more than {@link #MAX_STEPS}
     */
    public boolean matches(SelectorInput record) {
        return condition.test(new HeaderValues(slots, record)) == Truth.TRUE;
    }

    /**
     * Works like {@link #matches(SelectorInput)}, for a caller that also limits its work for many records.
     *
     * @param stepsUsed is called once with the number of steps, also if the budget is exceeded
     */
    public boolean matches(SelectorInput record, IntConsumer stepsUsed) {
        Evaluation evaluation = new HeaderValues(slots, record);
        try {
            return condition.test(evaluation) == Truth.TRUE;
        } finally {
            stepsUsed.accept(evaluation.steps());
        }
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Selector selector && text.equals(selector.text);
    }

    @Override
    public int hashCode() {
        return text.hashCode();
    }

    @Override
    public String toString() {
        return text;
    }
}

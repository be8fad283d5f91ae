package org.milena.protocol.selector;

import java.util.Arrays;
import java.util.Map;
import java.util.Objects;

/**
 * A selector's demand that a header or property equal a string or an integer. The selector matches only records whose {@link #hashOf} is this hash
 * or {@link #ANY}, so an index can find them among many.
 */
public record Equality(String name, long hash) {

    /** Of a value that may equal a literal which is written differently, as 7.0 equals 7. */
    public static final long ANY = Long.MAX_VALUE;
    /** Of a value that equals no string and no integer. */
    public static final long NONE = Long.MIN_VALUE;

    /** The first one that the whole condition depends on, or null. */
    static Equality in(Expression condition) {
        if (condition instanceof Expression.Junction junction && junction.decisive() == Truth.FALSE) {
            return junction.operands().stream().map(Equality::in).filter(Objects::nonNull).findFirst().orElse(null);
        }
        if (condition instanceof Expression.Compare compare && compare.operator() == Comparison.EQUAL) {
            Equality forward = between(compare.left(), compare.right());
            return forward != null ? forward : between(compare.right(), compare.left());
        }
        return null;
    }

    private static Equality between(Expression one, Expression other) {
        if (one instanceof Expression.Identifier identifier && other instanceof Expression.Literal literal) {
            long hash = hash(literal.value());
            return hash == ANY || hash == NONE ? null : new Equality(identifier.name(), hash);
        }
        return null;
    }

    /** The hash of a record's header or property. */
    public static long hashOf(String name, SelectorInput record) {
        try {
            Evaluation evaluation = new HeaderValues(Map.of(name, 0), record);
            Object value = evaluation.value(name, 0);
            long hash = hash(value);
            return Text.toNumber(value, evaluation) instanceof Number number && hash(number) != hash ? ANY : hash;
        } catch (SelectorLimitException e) {
            return ANY;
        }
    }

    private static long hash(Object value) {
        if (value instanceof Text text) {
            return Arrays.hashCode(text.bytes());
        }
        if (value instanceof Integer || value instanceof Long) {
            return hash(Text.of(value.toString()));
        }
        return value instanceof Number ? ANY : NONE;
    }
}

package org.milena.jms.message;

import java.io.InvalidObjectException;
import java.io.ObjectInputFilter;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.BitSet;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Checks the classes of one received object, and bounds the memory and time that reading it takes.
 *
 * <p>Each reference takes at least one byte of the body, which bounds their number. The length of an array is only a claim, so the sum of all lengths
 * is limited. Hashing is limited in two ways. Collections that share their elements can make a single {@code hashCode} exponential, so each is
 * weighed before it can become a key. Colliding keys make many cheap calls, so the clock is checked between objects.
 */
final class ObjectLimits implements ObjectInputFilter {

    private static final int MAX_DEPTH = 200;
    /** A hash table has up to eight slots for an entry. */
    private static final long ARRAY_ELEMENTS_PER_BYTE = 8;
    private static final long MIN_ARRAY_ELEMENTS = 4_096;
    private static final long MIN_WEIGHT = 10_000_000;
    private static final long MAX_SECONDS = 30;

    private final ObjectFilter classes;
    private final ObjectInputFilter jvmWide;
    private final LongSupplier nanoClock;
    private final long startNanos;
    private final long maxWeight;
    /** For each collection and large number, about how many values its {@code hashCode} visits. */
    private final Map<Object, Long> weights = new IdentityHashMap<>();
    private long arrayElementsLeft;
    private String refusal;

    /** @param jvmWide null if there is none */
    ObjectLimits(ObjectFilter classes, ObjectInputFilter jvmWide, int bodyBytes, LongSupplier nanoClock) {
        this.classes = classes;
        this.jvmWide = jvmWide;
        this.nanoClock = nanoClock;
        this.startNanos = nanoClock.getAsLong();
        this.maxWeight = MIN_WEIGHT + bodyBytes;
        this.arrayElementsLeft = MIN_ARRAY_ELEMENTS + ARRAY_ELEMENTS_PER_BYTE * bodyBytes;
    }

    @Override
    public Status checkInput(FilterInfo info) {
        if (refusal == null) {
            refusal = check(info);
        }
        return refusal == null ? Status.ALLOWED : Status.REJECTED;
    }

    /** Checks a class before the stream does. */
    boolean admits(Class<?> type) {
        if (refusal == null && !classes.allows(type)) {
            refusal = notAllowed(type);
        }
        return refusal == null;
    }

    /** Why the object was refused, or null. */
    String refusal() {
        return refusal;
    }

    /** Called for each object when it has been read. */
    void weigh(Object object) throws InvalidObjectException {
        long weight = object == null || object.getClass().getClassLoader() != null ? 1 : weightOf(object);
        if (weight > maxWeight) {
            refusal = "its collections expand to more than " + maxWeight + " elements";
            throw new InvalidObjectException(refusal);
        }
        if (weight > 1) {
            weights.put(object, weight);
        }
    }

    private String check(FilterInfo info) {
        Class<?> type = info.serialClass();
        if (jvmWide != null && jvmWide.checkInput(info) == Status.REJECTED) {
            return "the JVM's serialization filter (jdk.serialFilter) rejects " + (type == null ? "its size" : "the class " + type.getTypeName());
        }
        if (type != null && !classes.allows(type)) {
            return notAllowed(type);
        }
        if (info.depth() > MAX_DEPTH) {
            return "it is nested more than " + MAX_DEPTH + " levels deep";
        }
        arrayElementsLeft -= Math.max(0, info.arrayLength());
        if (arrayElementsLeft < 0) {
            return "its arrays are too large for the size of the body";
        }
        boolean late = nanoClock.getAsLong() - startNanos > TimeUnit.SECONDS.toNanos(MAX_SECONDS);
        return late ? "reading it takes more than " + MAX_SECONDS + " seconds" : null;
    }

    private static String notAllowed(Class<?> type) {
        return "the class " + ObjectFilter.nameOf(type) + " is not allowed. If its senders are trusted, add the class or its package to the "
                + "property allowedPackages of the connection factory or activation, or to the system property " + ObjectFilter.SYSTEM_PROPERTY;
    }

    private long weightOf(Object object) {
        if (object instanceof BigInteger number) {
            return number.bitLength() / Integer.SIZE;
        }
        if (object instanceof BigDecimal number) {
            return weightOf(number.unscaledValue());
        }
        if (object instanceof BitSet bits) {
            return bits.length() / Long.SIZE;
        }
        if (object instanceof Map<?, ?> || object instanceof Collection<?>) {
            return weightOfElements(object);
        }
        return 1;
    }

    private long weightOfElements(Object container) {
        long weight = 1;
        try {
            List<Collection<?>> parts = container instanceof Map<?, ?> map ? List.of(map.keySet(), map.values()) : List.of((Collection<?>) container);
            for (Collection<?> part : parts) {
                for (Object element : part) {
                    weight += weights.getOrDefault(element, 1L);
                    if (weight > maxWeight) {
                        return weight;
                    }
                }
            }
            return weight;
        } catch (RuntimeException e) {
            return weight; // A wrapper around a collection that is lazy, or is still being read because of a cycle.
        }
    }
}

package org.milena.connector.ra;

import java.lang.System.Logger.Level;
import java.lang.invoke.MethodType;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.milena.connector.schema.RegistryUnavailableException;
import org.milena.connector.schema.SchemaFormat;

/**
 * The type that a bean declares for its keys or for its values, and the checks of its configuration against that type. Thread-safe.
 *
 * <p>A bean that never uses its keys works whatever type it declares for them, and likewise for values. A conflict therefore fails the deployment
 * only if {@link AccessorCasts} shows that the bean depends on the type. Otherwise it is logged once.
 */
final class DeclaredType {

    private static final System.Logger LOG = System.getLogger(DeclaredType.class.getName());

    private final String owner;
    private final String part;
    private final Type whole;
    /** Without an enclosing {@code Optional}. */
    private final Type type;
    private final Class<?> erased;
    private final boolean required;
    private final AtomicBoolean warned = new AtomicBoolean();

    /** @param part key or value */
    DeclaredType(Class<?> bean, String part, Type type) {
        this(bean.getName(), part, type, () -> AccessorCasts.existIn(bean, part));
    }

    /** A listener method gets its parameter whether it uses it or not, so every conflict fails the deployment. */
    static DeclaredType ofMethod(String part, Type type) {
        return new DeclaredType("It", part, type, () -> true);
    }

    private DeclaredType(String owner, String part, Type type, BooleanSupplier isUsed) {
        this.owner = owner;
        this.part = part;
        this.whole = type;
        this.type = OptionalValues.content(type);
        this.erased = ListenerTypes.erase(this.type);
        this.required = erased != Object.class && erased != Void.class && isUsed.getAsBoolean();
    }

    String part() {
        return part;
    }

    Type type() {
        return type;
    }

    /** Whether {@link #type} is the content of an {@code Optional}. */
    boolean isOptional() {
        return type != whole;
    }

    /** Makes a reader of {@link #type} return what the bean declares. */
    RecordReader.FieldReader asDeclared(RecordReader.FieldReader reader) {
        return OptionalValues.wrap(ListenerTypes.erase(whole), reader);
    }

    /** Whether the bean is certain to fail on an object of another type. */
    boolean isRequired() {
        return required;
    }

    /** Whether the bean takes what is read without a type: text if the format is null, and generic data with Avro. */
    boolean acceptsUntyped(SchemaFormat format) {
        return erased == Void.class || erased.isAssignableFrom(String.class)
                || format == SchemaFormat.AVRO && (erased == byte[].class || isPlatformClass(erased)
                        || erased.getName().startsWith("org.apache.avro.generic."));
    }

    /** Reports a conflict if no instance of {@code produced} can have the declared type. */
    void checkAccepts(String property, Class<?> produced) {
        Class<?> boxed = MethodType.methodType(produced).wrap().returnType();
        boolean isWhole = boxed == ListenerTypes.erase(whole);
        if (erased != Void.class && !isWhole && !mayBe(boxed, erased) && !mayBe(erased, boxed)) {
            conflict(new IllegalArgumentException(property + " gives it a " + boxed.getTypeName() + ". Remove or correct " + property));
        }
    }

    private static boolean mayBe(Class<?> one, Class<?> other) {
        return other.isAssignableFrom(one) || other.isInterface() && !Modifier.isFinal(one.getModifiers());
    }

    /** Reports a conflict if JSON-B has no way to create the class. */
    void checkCreatable(Class<?> target) {
        if (isPlatformClass(target) || target.isArray() || target.isEnum() || target.isRecord() || Collection.class.isAssignableFrom(target)
                || Map.class.isAssignableFrom(target) || hasJsonbAnnotations(target)) {
            return;
        }
        boolean generatedMessage = SchemaFormat.of(target) == SchemaFormat.PROTOBUF;
        if (generatedMessage || Modifier.isAbstract(target.getModifiers())
                || Arrays.stream(target.getDeclaredConstructors()).noneMatch(each -> each.getParameterCount() == 0)) {
            conflict(new IllegalArgumentException("JSON-B cannot create a " + target.getName() + ". Use a concrete class with a constructor without"
                    + " arguments or a @JsonbCreator, or set jsonMapper, " + part + "Format or " + part + "Deserializer"));
        }
    }

    private static boolean isPlatformClass(Class<?> type) {
        return Stream.of("java.", "javax.", "jakarta.").anyMatch(type.getName()::startsWith);
    }

    private static boolean hasJsonbAnnotations(Class<?> type) {
        if (type == null) {
            return false;
        }
        Stream<AnnotatedElement> elements = Stream.of(new AnnotatedElement[] {type}, type.getDeclaredConstructors(), type.getDeclaredMethods())
                .flatMap(Arrays::stream);
        return elements.flatMap(each -> Arrays.stream(each.getAnnotations())).map(each -> each.annotationType().getName())
                .anyMatch(name -> name.startsWith("jakarta.json.bind.") || name.equals("java.beans.ConstructorProperties"))
                || hasJsonbAnnotations(type.getSuperclass()) || Arrays.stream(type.getInterfaces()).anyMatch(DeclaredType::hasJsonbAnnotations);
    }

    /** @throws IllegalArgumentException if the bean requires the type */
    void conflict(IllegalArgumentException cause) {
        if (required) {
            throw new IllegalArgumentException(this + ": " + cause.getMessage(), cause);
        }
        warnOnce(cause.getMessage());
    }

    /** Reads as {@code typed} does, and as {@code untyped} does where that fails, so that data which the bean ignores causes no dead letter. */
    RecordReader.FieldReader withFallback(RecordReader.FieldReader typed, RecordReader.FieldReader untyped) {
        return (topic, headers, data) -> {
            try {
                return typed.read(topic, headers, data);
            } catch (RegistryUnavailableException e) {
                throw e;
            } catch (RuntimeException e) {
                Object fallback = untyped.read(topic, headers, data);
                warnOnce("a " + part + " in topic " + topic + " cannot be read as that type (" + e.getMessage() + "). Set " + part + "Type or "
                        + part + "Deserializer");
                return fallback;
            }
        };
    }

    private void warnOnce(String problem) {
        if (warned.compareAndSet(false, true)) {
            LOG.log(Level.WARNING, this + ": " + problem + ". A delivery that uses such a " + part + " will fail");
        }
    }

    @Override
    public String toString() {
        return owner + " declares " + part + "s of type " + whole.getTypeName();
    }
}

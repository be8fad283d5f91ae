package org.milena.connector.json;

import static org.milena.connector.json.ExactJsonBinding.invoke;

import java.lang.reflect.Array;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Calls an {@code ObjectMapper} of Jackson 2 or 3 by reflection, because Jackson belongs to the application. Thread-safe. */
final class JacksonMapper {

    private static final Pattern ZERO_FRACTION = Pattern.compile("(?<=\\d)\\.0+\\b");

    private final Object mapper;
    private final Class<?> javaType;
    private final Method constructType;
    private final Method typeFactory;
    private final Method specialize;
    private final Method parameterize;
    private final Method rawClass;
    private final Method serializationContext;
    private final Method findTypeSerializer;
    private final Method writer;
    private final Method forType;
    private final Method write;
    private final Method readerFor;
    private final Method with;
    private final Method without;
    private final Method read;
    private final Object failOnTrailingTokens;
    private final Object acceptFloatAsInt;
    /** Jackson's types, by the declared type and the class of an object. */
    private final Map<List<Type>, Object> writtenTypes = new ConcurrentHashMap<>();

    /** @param api the class {@code ObjectMapper} */
    JacksonMapper(Object mapper, Class<?> api) throws ReflectiveOperationException {
        this.mapper = mapper;
        constructType = api.getMethod("constructType", Type.class);
        javaType = constructType.getReturnType();
        rawClass = javaType.getMethod("getRawClass");
        typeFactory = api.getMethod("getTypeFactory");
        specialize = typeFactory.getReturnType().getMethod("constructSpecializedType", javaType, Class.class);
        parameterize = typeFactory.getReturnType().getMethod("constructParametricType", Class.class, javaType.arrayType());
        serializationContext = api.getMethod(api.getName().startsWith("tools.") ? "_serializationContext" : "getSerializerProviderInstance");
        findTypeSerializer = serializationContext.getReturnType().getMethod("findTypeSerializer", javaType);
        writer = api.getMethod("writer");
        forType = writer.getReturnType().getMethod("forType", javaType);
        write = writer.getReturnType().getMethod("writeValueAsString", Object.class);
        Class<?> feature = Class.forName(api.getPackageName() + ".DeserializationFeature", true, api.getClassLoader());
        failOnTrailingTokens = feature.getField("FAIL_ON_TRAILING_TOKENS").get(null);
        acceptFloatAsInt = feature.getField("ACCEPT_FLOAT_AS_INT").get(null);
        readerFor = api.getMethod("readerFor", javaType);
        with = readerFor.getReturnType().getMethod("with", feature);
        without = readerFor.getReturnType().getMethod("without", feature);
        read = readerFor.getReturnType().getMethod("readValue", String.class);
    }

    /** Unlike {@code writerFor}, {@code forType} does not cut the elements of a container down to their declared class. */
    String write(Object data, Type declared) {
        if (declared instanceof Class) {
            ErasedTypeIds.check(data);
        }
        boolean isUndeclared = declared instanceof Class && JsonClass.isPlatform(data.getClass());
        Object type = isUndeclared && (data instanceof Collection || data instanceof Map) ? polymorphicType(List.of(data)) : null;
        if (type == null) {
            type = writtenTypes.computeIfAbsent(List.of(declared, data.getClass()), absent -> writtenType(declared, data.getClass()));
        }
        return (String) invoke(write, invoke(forType, invoke(writer, mapper), type), data);
    }

    /** The object's class with the declared type arguments, unless only the declared type makes Jackson write a type id. */
    private Object writtenType(Type declared, Class<?> actual) {
        Object base = typeOf(declared);
        Class<?> erased = (Class<?>) invoke(rawClass, base);
        if (erased == Object.class || !erased.isAssignableFrom(actual)) {
            return typeOf(actual);
        }
        if (actual.isArray()) {
            return erased.isArray() ? base : typeOf(actual);
        }
        Object specialized = specialized(base, actual);
        return hasTypeId(base) && !hasTypeId(specialized) ? base : specialized;
    }

    /** Jackson cannot derive the type arguments of every subclass. A container then keeps those of its elements, and a bean its members. */
    private Object specialized(Object base, Class<?> actual) {
        try {
            return invoke(specialize, invoke(typeFactory, mapper), base, actual);
        } catch (IllegalArgumentException e) {
            return Collection.class.isAssignableFrom(actual) || Map.class.isAssignableFrom(actual) ? base : typeOf(actual);
        }
    }

    private boolean hasTypeId(Object type) {
        return invoke(findTypeSerializer, invoke(serializationContext, mapper), type) != null;
    }

    /** Returns the type of containers whose elements share a supertype with {@code @JsonTypeInfo}, or null. Jackson needs it for their type ids. */
    private Object polymorphicType(List<?> values) {
        if (values.isEmpty()) {
            return null;
        }
        boolean maps = values.stream().allMatch(Map.class::isInstance);
        if (!maps && !values.stream().allMatch(Collection.class::isInstance)) {
            return JsonClass.supertypes(values.get(0).getClass()).filter(type -> JacksonMark.on(type).anyMatch(JacksonMark::addsTypeId))
                    .filter(type -> values.stream().allMatch(type::isInstance)).findFirst().map(this::typeOf).orElse(null);
        }
        Object element = polymorphicType(values.stream().flatMap(each -> ObjectCheck.elements(each).stream()).filter(Objects::nonNull).toList());
        if (element == null) {
            return null;
        }
        Object[] arguments = (Object[]) Array.newInstance(javaType, maps ? 2 : 1);
        Arrays.fill(arguments, typeOf(Object.class));
        arguments[arguments.length - 1] = element;
        return invoke(parameterize, invoke(typeFactory, mapper), maps ? Map.class : Collection.class, arguments);
    }

    private Object typeOf(Type type) {
        return invoke(constructType, mapper, type);
    }

    /** By default, Jackson drops a second JSON value, and the fraction of a number that it reads as an integer. */
    Function<String, Object> reader(Type type) {
        Object whole = invoke(with, invoke(readerFor, mapper, typeOf(type)), failOnTrailingTokens);
        Object exact = invoke(without, whole, acceptFloatAsInt);
        return text -> {
            try {
                return invoke(read, exact, text);
            } catch (RuntimeException e) {
                if (!ZERO_FRACTION.matcher(text).find()) {
                    throw e;
                }
                invoke(read, exact, ZERO_FRACTION.matcher(text).replaceAll("")); // throws unless only numbers such as 1.0 were refused
                return invoke(read, whole, text);
            }
        };
    }
}

package org.milena.connector.json;

import jakarta.json.JsonValue;
import jakarta.json.bind.annotation.JsonbProperty;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.net.URI;
import java.net.URL;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Calendar;
import java.util.Collection;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TimeZone;
import java.util.UUID;
import java.util.stream.Stream;
import javax.xml.datatype.XMLGregorianCalendar;

/**
 * How JSON-B maps one class by default. Properties that an adapter, a serializer or {@code @JsonbTransient} customizes are left out.
 *
 * @param readable the types of the properties that it sets, by their names in JSON
 * @param writable the getters and fields that it writes
 */
record JsonClass(Class<?> type, Kind kind, Map<String, Type> readable, List<Member> writable) {

    private static final Set<String> CUSTOM = Set.of("JsonbVisibility", "JsonbTypeAdapter", "JsonbTypeSerializer", "JsonbTypeDeserializer",
            "JsonbTransient");
    private static final List<Class<?>> SCALARS = List.of(String.class, Character.class, Boolean.class, Number.class, Enum.class, UUID.class,
            URI.class, URL.class, Path.class, Date.class, Calendar.class, TimeZone.class, XMLGregorianCalendar.class, Instant.class, Duration.class,
            Period.class, LocalDate.class, LocalTime.class, LocalDateTime.class, ZonedDateTime.class, OffsetDateTime.class, OffsetTime.class,
            ZoneId.class, YearMonth.class, MonthDay.class, OptionalInt.class, OptionalLong.class, OptionalDouble.class);

    /** OPEN takes any JSON, or has a mapping of its own. UNSUPPORTED is a class of the platform that JSON-B would mistake for a bean. */
    enum Kind { SCALAR, SEQUENCE, MAP, OPTIONAL, BEAN, OPEN, UNSUPPORTED }

    static JsonClass of(Class<?> type) {
        Kind kind = kind(type);
        return kind == Kind.BEAN ? new JsonClass(type, kind, readable(type), writable(type)) : new JsonClass(type, kind, Map.of(), List.of());
    }

    private static Kind kind(Class<?> type) {
        if (type == Object.class || JsonValue.class.isAssignableFrom(type)
                || isCustom(hierarchy(type).stream().flatMap(each -> Stream.of(each, each.getPackage())))) {
            return Kind.OPEN;
        }
        if (type.isPrimitive() || SCALARS.stream().anyMatch(scalar -> scalar.isAssignableFrom(type))) {
            return Kind.SCALAR;
        }
        if (type.isArray() || Collection.class.isAssignableFrom(type)) {
            return Kind.SEQUENCE;
        }
        if (Map.class.isAssignableFrom(type) || type == Optional.class) {
            return type == Optional.class ? Kind.OPTIONAL : Kind.MAP;
        }
        if (isPlatform(type)) {
            return type.isInterface() ? Kind.OPEN : Kind.UNSUPPORTED;
        }
        return Kind.BEAN;
    }

    private static Map<String, Type> readable(Class<?> type) {
        Map<String, Type> properties = new LinkedHashMap<>();
        Executable creator = creator(type);
        for (Parameter parameter : creator == null ? new Parameter[0] : creator.getParameters()) {
            add(properties, type, parameter.getName(), parameter, parameter.getParameterizedType());
        }
        for (RecordComponent component : type.isRecord() && creator == null ? type.getRecordComponents() : new RecordComponent[0]) {
            add(properties, type, component.getName(), component.getAccessor(), component.getGenericType());
        }
        for (Method method : type.getMethods()) {
            if (isAccessor(method, 1, "set")) {
                add(properties, type, property(method), method, method.getGenericParameterTypes()[0]);
            }
        }
        Arrays.stream(type.getFields()).filter(field -> isData(field) && !Modifier.isFinal(field.getModifiers()))
                .forEach(field -> add(properties, type, field.getName(), field, field.getGenericType()));
        return properties;
    }

    private static void add(Map<String, Type> properties, Class<?> owner, String name, AnnotatedElement element, Type type) {
        List<AnnotatedElement> elements = Stream.concat(Stream.of(element), fields(owner).stream().filter(field -> field.getName().equals(name)))
                .toList();
        if (!isCustom(elements.stream()) && !isIgnored(owner, name)) {
            properties.putIfAbsent(elements.stream().map(each -> each.getAnnotation(JsonbProperty.class)).filter(Objects::nonNull)
                    .map(JsonbProperty::value).filter(value -> !value.isEmpty()).findFirst().orElse(name), type);
        }
    }

    private static List<Member> writable(Class<?> type) {
        List<Member> members = new ArrayList<>();
        if (type.isRecord()) {
            Arrays.stream(type.getRecordComponents()).filter(each -> !isIgnored(type, each.getName()))
                    .forEach(each -> members.add(each.getAccessor()));
        }
        Arrays.stream(type.getMethods()).filter(each -> isAccessor(each, 0, "get|is") && !isIgnored(type, property(each))).forEach(members::add);
        Arrays.stream(type.getFields()).filter(each -> isData(each) && !isIgnored(type, each.getName())).forEach(members::add);
        return members;
    }

    /** Whether an annotation or a modifier takes the property out of the default mapping. */
    static boolean isIgnored(Class<?> type, String name) {
        List<Field> named = hierarchy(type).stream().flatMap(each -> Arrays.stream(each.getDeclaredFields()))
                .filter(field -> field.getName().equals(name)).toList();
        return named.stream().anyMatch(field -> !isData(field)) || isCustom(named.stream())
                || isCustom(Stream.of(method(type, name, 0, "get", "is", ""), method(type, name, 1, "set")));
    }

    /** Returns the annotated constructor or factory method, or null. */
    static Executable creator(Class<?> type) {
        return Stream.<Executable>concat(Arrays.stream(type.getDeclaredConstructors()), Arrays.stream(type.getDeclaredMethods()))
                .filter(each -> annotations(Stream.of(each)).anyMatch(Set.of("JsonbCreator", "ConstructorProperties")::contains))
                .findAny().orElse(null);
    }

    /** Returns the public method that is named after the field with one of the prefixes, or null. */
    static Method method(Class<?> type, String field, int parameters, String... prefixes) {
        String bare = field.replaceFirst("^is(?=\\p{Lu})", "");
        return Arrays.stream(type.getMethods()).filter(each -> each.getParameterCount() == parameters && !Modifier.isStatic(each.getModifiers()))
                .filter(each -> Arrays.stream(prefixes).anyMatch(prefix -> each.getName().equalsIgnoreCase(prefix + field)
                        || each.getName().equalsIgnoreCase(prefix + bare)))
                .findFirst().orElse(null);
    }

    static boolean isAccessor(Method method, int parameters, String prefixes) {
        return method.getParameterCount() == parameters && method.getDeclaringClass() != Object.class && !method.isBridge()
                && !Modifier.isStatic(method.getModifiers()) && method.getName().matches("(" + prefixes + ")\\p{Lu}.*");
    }

    private static String property(Method accessor) {
        String name = accessor.getName().replaceFirst("^(get|set|is)", "");
        return name.length() > 1 && Character.isUpperCase(name.charAt(1)) ? name : Character.toLowerCase(name.charAt(0)) + name.substring(1);
    }

    /** Including the inherited ones. */
    static List<Field> fields(Class<?> type) {
        return hierarchy(type).stream().flatMap(each -> Arrays.stream(each.getDeclaredFields())).filter(JsonClass::isData).toList();
    }

    /** JPA providers add fields to entities. */
    private static boolean isData(Field field) {
        return !Modifier.isStatic(field.getModifiers()) && !Modifier.isTransient(field.getModifiers()) && !field.isSynthetic()
                && !field.getName().startsWith("$") && !field.getName().startsWith("_persistence_");
    }

    /** Object for a wildcard, a variable or a generic array. */
    static Class<?> erase(Type type) {
        Type raw = type instanceof ParameterizedType generic ? generic.getRawType() : type;
        return raw instanceof Class<?> plain ? plain : Object.class;
    }

    private static List<Class<?>> hierarchy(Class<?> type) {
        return Stream.<Class<?>>iterate(type, each -> each != null && !isPlatform(each), Class::getSuperclass).toList();
    }

    private static boolean isPlatform(Class<?> type) {
        return Stream.of("java.", "javax.", "jakarta.").anyMatch(type.getName()::startsWith);
    }

    private static boolean isCustom(Stream<? extends AnnotatedElement> elements) {
        return annotations(elements).anyMatch(CUSTOM::contains);
    }

    private static Stream<String> annotations(Stream<? extends AnnotatedElement> elements) {
        return elements.filter(Objects::nonNull).flatMap(each -> Arrays.stream(each.getAnnotations())).map(Annotation::annotationType)
                .map(Class::getSimpleName);
    }
}

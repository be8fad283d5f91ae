package org.milena.connector.json;

import jakarta.json.JsonValue;
import jakarta.json.bind.annotation.JsonbDateFormat;
import jakarta.json.bind.annotation.JsonbProperty;
import jakarta.json.bind.annotation.JsonbTypeInfo;
import jakarta.json.bind.annotation.JsonbVisibility;
import java.lang.annotation.Annotation;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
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
import java.util.HashSet;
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
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.xml.datatype.XMLGregorianCalendar;

/**
 * How JSON-B maps one class by default.
 *
 * @param readable   the properties that it sets, by their names in JSON
 * @param writable   the getters and fields that it writes, without those that an adapter, a serializer or {@code @JsonbTransient} customizes
 * @param knownNames the names of the readable properties, of the derived ones that are only written, and of type ids
 * @param hasState   false for a class whose instances are all alike
 */
record JsonClass(Class<?> type, Kind kind, Map<String, Property> readable, List<Member> writable, Set<String> knownNames, boolean hasState) {

    private static final Set<String> CUSTOM = Set.of("JsonbVisibility", "JsonbTypeAdapter", "JsonbTypeSerializer", "JsonbTypeDeserializer",
            "JsonbTransient");
    private static final List<Class<?>> SCALARS = List.of(String.class, Character.class, Boolean.class, Number.class, Enum.class, UUID.class,
            URI.class, URL.class, Path.class, Date.class, Calendar.class, TimeZone.class, XMLGregorianCalendar.class, Instant.class, Duration.class,
            Period.class, LocalDate.class, LocalTime.class, LocalDateTime.class, ZonedDateTime.class, OffsetDateTime.class, OffsetTime.class,
            ZoneId.class, YearMonth.class, MonthDay.class, OptionalInt.class, OptionalLong.class, OptionalDouble.class);

    /**
     * OPEN takes any JSON, or has a mapping of its own. JSON-B would mistake two kinds for a bean: TREE is Jackson's {@code JsonNode}, and
     * UNSUPPORTED a class of the platform.
     */
    enum Kind { SCALAR, SEQUENCE, MAP, OPTIONAL, BEAN, OPEN, TREE, UNSUPPORTED }

    /**
     * @param name        that in Java
     * @param custom      whether an adapter or a deserializer reads it
     * @param dateFormat  null without one
     * @param writtenName differs from the name that is read if only one of its accessors has {@code @JsonbProperty}
     */
    record Property(String name, Type declared, boolean custom, JsonbDateFormat dateFormat, String writtenName) {

        /** The type that the JSON must fit. */
        Type type() {
            return custom ? Object.class : declared;
        }

        boolean isOptional() {
            return List.of(Optional.class, OptionalInt.class, OptionalLong.class, OptionalDouble.class).contains(erase(declared));
        }
    }

    static JsonClass of(Class<?> type) {
        Kind kind = kind(type);
        if (kind != Kind.BEAN) {
            return new JsonClass(type, kind, kind == Kind.OPEN ? visibleFields(type) : Map.of(), List.of(), Set.of(), false);
        }
        Map<String, Property> readable = readable(type);
        return new JsonClass(type, kind, readable, writable(type), knownNames(type, readable), !readable.isEmpty() || !fields(type).isEmpty());
    }

    private static Kind kind(Class<?> type) {
        if (type == Object.class || JsonValue.class.isAssignableFrom(type) || isCustom(classesAndPackages(type))) {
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
        return JacksonMapping.isTree(type) ? Kind.TREE : Kind.BEAN;
    }

    private static Map<String, Property> readable(Class<?> type) {
        Map<String, Property> properties = new LinkedHashMap<>();
        Executable creator = creator(type);
        for (int i = 0; creator != null && i < creator.getParameterCount(); i++) {
            Parameter parameter = creator.getParameters()[i];
            add(properties, type, parameterName(creator, i), parameter, parameter.getParameterizedType());
        }
        for (RecordComponent component : type.isRecord() && creator == null ? type.getRecordComponents() : new RecordComponent[0]) {
            add(properties, type, component.getName(), component.getAccessor(), component.getGenericType());
        }
        for (Method method : type.getMethods()) {
            if (isAccessor(method, 1, "set") || isSetterOfField(type, method)) {
                add(properties, type, property(method), method, method.getGenericParameterTypes()[0]);
            }
        }
        Arrays.stream(type.getFields()).filter(field -> isData(field) && !Modifier.isFinal(field.getModifiers()))
                .filter(field -> method(type, field.getName(), 1, "set") == null)
                .forEach(field -> add(properties, type, field.getName(), field, field.getGenericType()));
        return properties;
    }

    private static String parameterName(Executable creator, int index) {
        return Arrays.stream(creator.getAnnotations()).filter(each -> each.annotationType().getSimpleName().equals("ConstructorProperties"))
                .map(each -> (String[]) attribute(each, "value")).filter(names -> index < names.length).map(names -> names[index])
                .findAny().orElse(creator.getParameters()[index].getName());
    }

    /** Such as {@code setxAxis}. */
    private static boolean isSetterOfField(Class<?> type, Method method) {
        return method.getParameterCount() == 1 && fields(type).stream().anyMatch(field -> method.getName().equals("set" + field.getName()));
    }

    /** A class with {@code @JsonbVisibility} usually maps its fields. Only the objects among them are followed, since they may contain times. */
    private static Map<String, Property> visibleFields(Class<?> type) {
        Map<String, Property> properties = new LinkedHashMap<>();
        if (annotations(classesAndPackages(type)).filter(CUSTOM::contains).distinct().toList().equals(List.of("JsonbVisibility"))) {
            fields(type).stream().filter(field -> !field.getType().isPrimitive())
                    .forEach(field -> add(properties, type, field.getName(), field, field.getGenericType()));
        }
        return properties;
    }

    private static void add(Map<String, Property> properties, Class<?> owner, String name, AnnotatedElement element, Type type) {
        List<AnnotatedElement> elements = annotatedElements(owner, name, element);
        boolean isTransient = annotations(elements.stream()).anyMatch("JsonbTransient"::equals)
                || declaredFields(owner, name).anyMatch(field -> Modifier.isTransient(field.getModifiers()));
        if (isTransient && !(element instanceof Parameter)) {
            return;
        }
        JsonbDateFormat format = Stream.concat(elements.stream(), classesAndPackages(owner)).filter(Objects::nonNull)
                .map(each -> each.getAnnotation(JsonbDateFormat.class)).filter(Objects::nonNull).findFirst().orElse(null);
        String writtenName = jsonName(owner, name, method(owner, name, 0, "get", "is", ""));
        properties.putIfAbsent(jsonName(owner, name, element),
                new Property(name, type, isCustom(elements.stream()) || isIgnored(owner, name), format, writtenName));
    }

    /**
     * Returns the elements whose annotations apply to one side of a property.
     *
     * @param element a parameter, an accessor or null
     */
    private static List<AnnotatedElement> annotatedElements(Class<?> owner, String name, AnnotatedElement element) {
        List<AnnotatedElement> elements = new ArrayList<>(Stream.ofNullable(element).toList());
        if (element instanceof Method accessor) {
            supertypes(owner).filter(Class::isInterface).flatMap(each -> Arrays.stream(each.getDeclaredMethods()))
                    .filter(each -> each.getName().equals(accessor.getName()) && each.getParameterCount() == accessor.getParameterCount())
                    .forEach(elements::add);
        }
        fields(owner).stream().filter(field -> field.getName().equals(name)).forEach(elements::add);
        return elements;
    }

    private static String jsonName(Class<?> owner, String name, AnnotatedElement element) {
        return annotatedElements(owner, name, element).stream().map(each -> each.getAnnotation(JsonbProperty.class)).filter(Objects::nonNull)
                .map(JsonbProperty::value).filter(value -> !value.isEmpty()).findFirst().orElse(name);
    }

    private static Set<String> knownNames(Class<?> type, Map<String, Property> readable) {
        Set<String> names = new HashSet<>(readable.keySet());
        names.addAll(typeKeys(type));
        Stream<Member> getters = Arrays.stream(type.getMethods()).filter(each -> isAccessor(each, 0, "get|is")).map(Member.class::cast);
        Stream.concat(getters, Arrays.stream(type.getFields()).filter(JsonClass::isData)).forEach(member -> {
            String name = propertyName(member);
            boolean derived = declaredFields(type, name).allMatch(field -> Modifier.isFinal(field.getModifiers()));
            if (derived) {
                names.add(jsonName(type, name, (AnnotatedElement) member));
            }
        });
        return names;
    }

    /** The members by which JSON-B selects this class among the subtypes of another. */
    static List<String> typeKeys(Class<?> type) {
        return supertypes(type).map(each -> each.getAnnotation(JsonbTypeInfo.class)).filter(Objects::nonNull).map(JsonClass::typeKey).toList();
    }

    static String typeKey(JsonbTypeInfo subtypes) {
        return subtypes.key().isEmpty() ? "@type" : subtypes.key();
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
        List<Field> named = declaredFields(type, name).toList();
        return named.stream().anyMatch(field -> !isData(field)) || isCustom(named.stream())
                || isCustom(Stream.of(method(type, name, 0, "get", "is", ""), method(type, name, 1, "set")));
    }

    /** Whether an adapter or a serializer of the application writes the class. */
    static boolean hasOwnWriter(Class<?> type) {
        return annotations(classesAndPackages(type)).anyMatch(Set.of("JsonbTypeAdapter", "JsonbTypeSerializer")::contains);
    }

    /** Returns the annotation of the class, a superclass or a package of these, or null. */
    static JsonbVisibility visibility(Class<?> type) {
        return classesAndPackages(type).filter(Objects::nonNull).map(each -> each.getAnnotation(JsonbVisibility.class)).filter(Objects::nonNull)
                .findFirst().orElse(null);
    }

    private static Stream<Field> declaredFields(Class<?> type, String name) {
        return hierarchy(type).stream().flatMap(each -> Arrays.stream(each.getDeclaredFields())).filter(field -> field.getName().equals(name));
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

    /** The name in Java. Yasson keeps the prefix of a record's method. */
    static String propertyName(Member member) {
        boolean hasPrefix = member instanceof Method && !member.getDeclaringClass().isRecord() && member.getName().matches("(get|set|is)\\p{Lu}.*");
        return hasPrefix ? property((Method) member) : member.getName();
    }

    /** @param member a getter or a field */
    static Type typeOf(Member member) {
        return member instanceof Method getter ? getter.getGenericReturnType() : ((Field) member).getGenericType();
    }

    /** Returns null for a property that cannot be read here. JSON-B reads it too, and reports its own failure. */
    static Object value(Object data, Member member) {
        try {
            ((AccessibleObject) member).trySetAccessible();
            return member instanceof Method getter ? getter.invoke(data) : ((Field) member).get(data);
        } catch (ReflectiveOperationException e) {
            return null;
        }
    }

    /** Returns null if the annotation has no such attribute. */
    static Object attribute(Annotation annotation, String name) {
        try {
            return annotation.annotationType().getMethod(name).invoke(annotation);
        } catch (ReflectiveOperationException e) {
            return null;
        }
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

    /** Returns the first wanted class among the type, its arguments and, recursively, its fields; or null. */
    static Class<?> findIn(Type type, Predicate<Class<?>> wanted) {
        return findIn(type, wanted, new HashSet<>());
    }

    private static Class<?> findIn(Type type, Predicate<Class<?>> wanted, Set<Type> visited) {
        if (!visited.add(type)) {
            return null;
        }
        List<Type> parts = new ArrayList<>();
        if (type instanceof ParameterizedType generic) {
            parts.add(generic.getRawType());
            parts.addAll(List.of(generic.getActualTypeArguments()));
        } else if (type instanceof WildcardType wildcard) {
            parts.add(wildcard.getUpperBounds()[0]);
        } else if (type instanceof GenericArrayType array) {
            parts.add(array.getGenericComponentType());
        } else if (type instanceof Class<?> plain && plain.isArray()) {
            parts.add(plain.getComponentType());
        } else if (type instanceof Class<?> plain) {
            if (wanted.test(plain)) {
                return plain;
            }
            fields(plain).forEach(field -> parts.add(field.getGenericType()));
        }
        return parts.stream().map(part -> findIn(part, wanted, visited)).filter(Objects::nonNull).findFirst().orElse(null);
    }

    /** Object for a wildcard, a variable or a generic array. */
    static Class<?> erase(Type type) {
        Type raw = type instanceof ParameterizedType generic ? generic.getRawType() : type;
        return raw instanceof Class<?> plain ? plain : Object.class;
    }

    private static List<Class<?>> hierarchy(Class<?> type) {
        return Stream.<Class<?>>iterate(type, each -> each != null && !isPlatform(each), Class::getSuperclass).toList();
    }

    private static Stream<AnnotatedElement> classesAndPackages(Class<?> type) {
        return hierarchy(type).stream().flatMap(each -> Stream.of(each, each.getPackage()));
    }

    /** The class itself, its superclasses and all of their interfaces. */
    static Stream<Class<?>> supertypes(Class<?> type) {
        Stream<Class<?>> parents = Stream.concat(Stream.ofNullable(type.getSuperclass()), Arrays.stream(type.getInterfaces()));
        return Stream.concat(Stream.of(type), parents.flatMap(JsonClass::supertypes)).distinct();
    }

    static boolean isPlatform(Class<?> type) {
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

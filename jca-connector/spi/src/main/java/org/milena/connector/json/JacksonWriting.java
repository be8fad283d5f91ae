package org.milena.connector.json;

import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.sql.Time;
import java.time.temporal.ChronoField;
import java.time.temporal.TemporalAccessor;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Calendar;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.milena.connector.json.JacksonMapping.Risk;

/**
 * Finds the instances of one class of which JSON-B would publish more than Jackson, or less. An annotation that only changes names, order or
 * notation, or that omits empty values, is harmless.
 */
final class JacksonWriting {

    private static final Predicate<Object> ALWAYS = value -> true;
    /** Applications list them to hide the internals of Hibernate's proxies. */
    private static final List<String> PROXY_PROPERTIES = List.of("hibernateLazyInitializer", "handler");

    private final JacksonProperties properties;
    private final Function<Class<?>, JsonClass> classes;
    private final JsonClass mapping;

    JacksonWriting(JacksonProperties properties, Function<Class<?>, JsonClass> classes) {
        this.properties = properties;
        this.classes = classes;
        this.mapping = classes.apply(properties.type());
    }

    List<Risk<Object>> risks() {
        List<Risk<Object>> risks = new ArrayList<>(replacedBy("JsonValue"));
        for (Member member : mapping.writable()) {
            String property = JsonClass.propertyName(member);
            properties.applyingTo(property).forEach(mark -> {
                Predicate<Object> withheld = mark.isOnClass() ? withheldByClass(mark, property) : withheld(mark, member);
                if (withheld != null) {
                    risks.add(risk(member, withheld, "publish " + property + " despite @" + mark.name()));
                }
                if (!mark.isOnClass() && mark.addsTypeId()) {
                    risks.add(risk(member, anyBean(bean -> !isDeclared(bean, member)), "leave out the type id of " + property));
                }
            });
        }
        Set<String> written = writtenNames(mapping.type());
        for (Member member : writtenByJackson()) {
            String property = JsonClass.propertyName(member);
            if (!written.contains(property) && !JsonClass.isIgnored(mapping.type(), property)) {
                risks.add(risk(member, ALWAYS, "leave out " + property + ", which Jackson writes"));
            }
        }
        for (JacksonMark mark : properties.marks()) {
            if (mark.is("JsonAppend") && !mark.values("props").isEmpty()) {
                risks.add(new Risk<>(ALWAYS, "leave out the properties of @JsonAppend"));
            } else if (mapping.kind() != JsonClass.Kind.BEAN && changesContainer(mark)) {
                risks.add(new Risk<>(data -> !ObjectCheck.elements(data).isEmpty(), "publish its elements despite @" + mark.name()));
            }
        }
        return risks;
    }

    /** Jackson writes one value instead of the instance. That is harmless if the instance only wraps this value. */
    List<Risk<Object>> replacedBy(String annotation) {
        List<Risk<Object>> risks = new ArrayList<>();
        for (JacksonMark mark : properties.marks()) {
            if (mark.isEnabled(annotation) && !mark.isForReading() && mark.element() instanceof Member source) {
                mapping.writable().forEach(member -> risks.add(new Risk<>(data -> differs(data, member, source),
                        "publish " + JsonClass.propertyName(member) + " despite @" + annotation)));
                risks.add(new Risk<>(data -> isLeftOut(data, source), "leave out the value of @" + annotation));
            }
        }
        return risks;
    }

    private static boolean differs(Object data, Member member, Member source) {
        Object value = JsonClass.value(data, member);
        Object replacement = JsonClass.value(data, source);
        return value != null && !Objects.deepEquals(value, replacement) && !(isScalar(value) && value.toString().equals(replacement));
    }

    private static boolean isScalar(Object value) {
        return value instanceof Enum || JsonClass.isPlatform(value.getClass()) && ObjectCheck.elements(value).isEmpty();
    }

    private boolean isLeftOut(Object data, Member source) {
        return JsonClass.value(data, source) != null && mapping.writable().stream().allMatch(member -> JsonClass.value(data, member) == null);
    }

    private static Risk<Object> risk(Member member, Predicate<Object> valueAtRisk, String effect) {
        return new Risk<>(data -> {
            Object value = JsonClass.value(data, member);
            return value != null && valueAtRisk.test(value);
        }, effect);
    }

    /** Returns the test for a value that the annotation of its property keeps Jackson from writing as it is, or null if there is none. */
    private Predicate<Object> withheld(JacksonMark mark, Member member) {
        if (mark.is("JsonIgnore")) {
            boolean hidesOnlySetter = mark.isForReading() && properties.isExplicit(mark.property(), false);
            return mark.isEnabled("JsonIgnore") && !hidesOnlySetter ? ALWAYS : null;
        }
        boolean hides = mark.has("access", "WRITE_ONLY") || mark.is("JsonIncludeProperties") || mark.isEnabled("JsonBackReference")
                || ignoresProperties(mark) || hidesAll(mark);
        if (hides) {
            return ALWAYS;
        }
        if (mark.is("JsonFormat") && omitsPartOfDate(mark)) {
            return value -> parts(value).anyMatch(JacksonWriting::hasDate);
        }
        if (!mark.is("JsonSerialize", "JsonSerializeAs")) {
            return null;
        }
        if (!mark.classes("using", "contentUsing", "keyUsing").isEmpty()) { // Jackson's own, which may call a toString that masks
            return anyBean(ALWAYS);
        }
        List<Class<?>> shown = new ArrayList<>(mark.classes("as", "contentAs", "keyAs", "value", "content", "key"));
        if (shown.isEmpty() && !mark.has("typing", "STATIC")) {
            return null;
        }
        if (shown.isEmpty()) {
            Stream.ofNullable(JsonClass.findIn(JsonClass.typeOf(member), this::isBean)).forEach(shown::add);
        }
        Set<String> names = shown.stream().flatMap(type -> writtenNames(type).stream()).collect(Collectors.toSet());
        return anyBean(bean -> classes.apply(bean.getClass()).writable().stream()
                .anyMatch(each -> !names.contains(JsonClass.propertyName(each)) && JsonClass.value(bean, each) != null));
    }

    private Predicate<Object> withheldByClass(JacksonMark mark, String property) {
        boolean hides = switch (mark.name()) {
            case "JsonAutoDetect" -> properties.isHiddenBy(mark, property, false);
            case "JsonIgnoreProperties" -> properties.isListedBy(mark, property) && mark.has("allowGetters", "false");
            case "JsonIncludeProperties" -> !properties.isListedBy(mark, property);
            case "JsonSerialize", "JsonSerializeAs" -> !mark.classes("using").isEmpty() || isOutsideOfShownClass(mark, property);
            default -> false;
        };
        return hides || hidesAll(mark) ? ALWAYS : null;
    }

    private boolean isOutsideOfShownClass(JacksonMark mark, String property) {
        List<Class<?>> shown = mark.has("typing", "STATIC") ? List.of((Class<?>) mark.element()) : mark.classes("as", "value");
        return shown.stream().anyMatch(type -> !writtenNames(type).contains(property));
    }

    /** Whether the annotation omits the values to which it applies, or leaves them to code of the application, which may mask or encrypt. */
    private static boolean hidesAll(JacksonMark mark) {
        return switch (mark.name()) {
            case "JsonFilter", "JsonApplyView" -> true;
            case "JsonIgnoreType" -> mark.has("value", "true");
            case "JsonIdentityReference" -> mark.has("alwaysAsId", "true");
            case "JsonInclude" -> mark.has("value", "CUSTOM") || mark.has("content", "CUSTOM");
            case "JsonSerialize" -> mark.namesOwnClass("using", "contentUsing", "keyUsing", "converter", "contentConverter")
                    || mark.classes("using", "contentUsing").stream().anyMatch(type -> type.getSimpleName().equals("NullSerializer"));
            default -> mark.isUnknown();
        };
    }

    private static boolean ignoresProperties(JacksonMark mark) {
        return mark.is("JsonIgnoreProperties") && !PROXY_PROPERTIES.containsAll(mark.values("value")) && mark.has("allowGetters", "false");
    }

    /** For a class of the application that is a collection or a map. */
    private static boolean changesContainer(JacksonMark mark) {
        return mark.isOnClass() && (hidesAll(mark) || ignoresProperties(mark) || mark.is("JsonIncludeProperties")
                || mark.has("shape", "OBJECT", "POJO"));
    }

    /** Such as a birthday without its year. */
    private static boolean omitsPartOfDate(JacksonMark format) {
        return format.values("pattern").stream().map(pattern -> pattern.replaceAll("'[^']*'", ""))
                .anyMatch(pattern -> !pattern.matches(".*[yuY].*") || !pattern.matches(".*[dD].*"));
    }

    private static boolean hasDate(Object value) {
        if (value instanceof TemporalAccessor time) {
            return time.isSupported(ChronoField.EPOCH_DAY) || time.isSupported(ChronoField.INSTANT_SECONDS);
        }
        return value instanceof Calendar || value instanceof Date && !(value instanceof Time);
    }

    private Predicate<Object> anyBean(Predicate<Object> test) {
        return value -> parts(value).anyMatch(part -> isBean(part.getClass()) && test.test(part));
    }

    private boolean isBean(Class<?> type) {
        return classes.apply(type).kind() == JsonClass.Kind.BEAN;
    }

    private static boolean isDeclared(Object bean, Member member) {
        return ObjectCheck.mentions(JsonClass.typeOf(member), bean.getClass()) || !JsonClass.typeKeys(bean.getClass()).isEmpty();
    }

    /** The value and, if it is a container, its elements and keys at any depth. */
    private static Stream<Object> parts(Object value) {
        Stream<?> keys = value instanceof Map<?, ?> map ? map.keySet().stream() : Stream.empty();
        Stream<?> inner = Stream.concat(keys, ObjectCheck.elements(value).stream());
        return Stream.concat(Stream.of(value), inner.filter(Objects::nonNull).flatMap(JacksonWriting::parts));
    }

    private Set<String> writtenNames(Class<?> type) {
        return classes.apply(type).writable().stream().map(JsonClass::propertyName).collect(Collectors.toSet());
    }

    /** The fields and methods that Jackson writes only because of an annotation. */
    private List<Member> writtenByJackson() {
        List<Member> members = new ArrayList<>(properties.detectedFields());
        for (JacksonMark mark : properties.marks()) {
            boolean exposes = JacksonProperties.EXPOSING.contains(mark.name())
                    || mark.is("JsonGetter", "JsonAnyGetter", "JsonRawValue", "JsonSerialize", "JsonTypeId");
            if (exposes && !mark.isForReading() && (mark.element() instanceof Field || mark.element() instanceof Method)) {
                members.add((Member) mark.element());
            } else if (mark.is("JsonAutoDetect") && mark.isOnClass()) {
                Arrays.stream(mapping.type().getDeclaredMethods()).filter(method -> isDetectedGetter(mark, method)).forEach(members::add);
            }
        }
        members.removeIf(member -> Modifier.isStatic(member.getModifiers()) || isIgnored(JsonClass.propertyName(member)));
        return mapping.kind() == JsonClass.Kind.BEAN ? members : List.of();
    }

    private static boolean isDetectedGetter(JacksonMark detection, Method method) {
        return JsonClass.isAccessor(method, 0, "get") && JacksonProperties.shows(detection, "getterVisibility", method)
                || JsonClass.isAccessor(method, 0, "is") && JacksonProperties.shows(detection, "isGetterVisibility", method);
    }

    private boolean isIgnored(String property) {
        return properties.applyingTo(property).anyMatch(mark -> mark.isEnabled("JsonIgnore") || mark.has("access", "WRITE_ONLY"));
    }
}

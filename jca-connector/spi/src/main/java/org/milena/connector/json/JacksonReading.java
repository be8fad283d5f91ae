package org.milena.connector.json;

import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.lang.annotation.Annotation;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Parameter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.milena.connector.json.JacksonMapping.Risk;

/**
 * Finds the JSON from which JSON-B would create another instance of one class than Jackson. JSON that only JSON-B can have written is not at risk.
 * Creators and builders are harmless, because they restore what the getters returned, as setters do.
 */
final class JacksonReading {

    private static final Predicate<JsonValue> NOT_NULL = value -> !isNull(value);

    private final JacksonProperties properties;
    private final Function<Class<?>, JsonClass> classes;
    private final JsonClass mapping;

    JacksonReading(JacksonProperties properties, Function<Class<?>, JsonClass> classes) {
        this.properties = properties;
        this.classes = classes;
        this.mapping = classes.apply(properties.type());
    }

    List<Risk<JsonValue>> risks() {
        if (mapping.type().isEnum()) {
            return swappedConstants();
        }
        List<Risk<JsonValue>> risks = new ArrayList<>();
        properties.marks().stream().filter(mark -> mark.isOnClass() && (hasOwnCode(mark) || createsOtherClass(mark, mapping.type())))
                .forEach(mark -> risks.add(new Risk<>(NOT_NULL, "read it without @" + mark.name())));
        mapping.readable().forEach((name, property) -> {
            properties.applyingTo(property.name()).forEach(mark -> {
                if (protects(mark, property.name())) {
                    risks.add(risk(name, value -> !isNull(value) || initialValue(property) != null, "set " + name + " despite @" + mark.name()));
                } else if (!property.custom()) {
                    risks.add(risk(name, misread(mark, property), "read " + name + " without @" + mark.name()));
                }
            });
            properties.marks().stream().filter(mark -> bindsToOther(mark, name, property)).forEach(mark -> risks.add(swapped(name, mark)));
        });
        return risks;
    }

    private static Risk<JsonValue> risk(String name, Predicate<JsonValue> valueAtRisk, String effect) {
        return new Risk<>(json -> json instanceof JsonObject object && object.containsKey(name) && valueAtRisk.test(object.get(name)), effect);
    }

    /** Whether the annotation keeps Jackson from setting the property. READ_ONLY does not count, because a sender writes such a property. */
    private boolean protects(JacksonMark mark, String property) {
        return switch (mark.name()) {
            case "JsonIgnore" -> mark.has("value", "true") && (mark.isForReading() || !properties.isExplicit(property, true));
            case "JacksonInject" -> mark.has("useInput", "FALSE");
            case "JsonBackReference" -> true;
            case "JsonIgnoreType" -> !mark.isOnClass() && mark.has("value", "true");
            case "JsonIgnoreProperties" -> mark.isOnClass() && properties.isListedBy(mark, property) && mark.has("allowSetters", "false");
            case "JsonIncludeProperties" -> mark.isOnClass() && !properties.isListedBy(mark, property);
            case "JsonAutoDetect" -> properties.isHiddenBy(mark, property, true);
            default -> false;
        };
    }

    /** Returns the test for a value of the property that the annotation makes Jackson read otherwise. */
    private Predicate<JsonValue> misread(JacksonMark mark, JsonClass.Property property) {
        if (mark.is("JsonSetter")) {
            return value -> replacesNull(mark, property, value);
        }
        if (mark.isOnClass()) {
            return value -> false;
        }
        Class<?> bean = JsonClass.findIn(property.declared(), type -> classes.apply(type).kind() == JsonClass.Kind.BEAN);
        if (hasOwnCode(mark) || createsOtherClass(mark, bean)) {
            return NOT_NULL;
        }
        return switch (mark.name()) {
            case "JsonFormat" -> {
                JacksonFormat format = new JacksonFormat(mark, property);
                yield value -> texts(value).anyMatch(format::isMisread);
            }
            case "JsonMerge" -> value -> mark.isEnabled("JsonMerge") && !isNull(value) && isMergeable(initialValue(property));
            case "JsonIgnoreProperties" -> mark.has("allowSetters", "true") ? value -> false : anyMember(property, listedBy(mark, bean));
            case "JsonIncludeProperties" -> anyMember(property, listedBy(mark, bean).negate());
            case "JsonTypeInfo", "JsonSubTypes" -> mark.has("use", "NONE") ? value -> false
                    : anyMember(property, name -> bean == null || !classes.apply(bean).knownNames().contains(name));
            default -> value -> false;
        };
    }

    private static boolean hasOwnCode(JacksonMark mark) {
        return mark.is("JsonDeserialize") && mark.namesOwnClass("using", "contentUsing", "keyUsing", "converter", "contentConverter")
                || mark.is("JsonValueInstantiator") || mark.isUnknown();
    }

    /** @param created the class that JSON-B creates, or null if that is a map or a scalar */
    private static boolean createsOtherClass(JacksonMark mark, Class<?> created) {
        return mark.is("JsonDeserialize", "JsonDeserializeAs") && mark.classes("as", "contentAs", "keyAs", "value", "content", "keys").stream()
                .anyMatch(type -> !JsonClass.isPlatform(type) && (created == null || !type.isAssignableFrom(created)));
    }

    private boolean replacesNull(JacksonMark setter, JsonClass.Property property, JsonValue value) {
        if (isNull(value)) {
            return setter.has("nulls", "AS_EMPTY", "FAIL") || setter.has("nulls", "SKIP") && initialValue(property) != null;
        }
        boolean isContainer = classes.apply(JsonClass.erase(property.declared())).kind() != JsonClass.Kind.BEAN;
        return isContainer && setter.has("contentNulls", "AS_EMPTY", "FAIL", "SKIP") && elements(value).stream().anyMatch(JacksonReading::isNull);
    }

    private boolean isMergeable(Object initial) {
        return initial != null && (classes.apply(initial.getClass()).kind() == JsonClass.Kind.BEAN || !ObjectCheck.elements(initial).isEmpty());
    }

    /** The value of the property's field in a new instance, or null. */
    private Object initialValue(JsonClass.Property property) {
        try {
            Constructor<?> constructor = mapping.type().getDeclaredConstructor();
            Object instance = constructor.trySetAccessible() ? constructor.newInstance() : null;
            Field field = JsonClass.fields(mapping.type()).stream().filter(each -> each.getName().equals(property.name())).findFirst().orElse(null);
            return instance == null || field == null ? null : JsonClass.value(instance, field);
        } catch (ReflectiveOperationException noDefaultInstance) {
            return null;
        }
    }

    private static Predicate<String> listedBy(JacksonMark list, Class<?> bean) {
        JacksonProperties nested = bean == null ? null : new JacksonProperties(bean, JacksonMark.of(bean));
        return name -> nested == null ? list.lists(name) : nested.isListedBy(list, name);
    }

    /** Tests the members of the property's object or, if it is a container, those of its elements. */
    private static Predicate<JsonValue> anyMember(JsonClass.Property property, Predicate<String> test) {
        boolean isMap = Map.class.isAssignableFrom(JsonClass.erase(property.declared()));
        return value -> {
            Stream<JsonValue> values = isMap ? elements(value).stream() : Stream.of(value);
            return values.flatMap(JacksonReading::parts).filter(JsonObject.class::isInstance).flatMap(each -> each.asJsonObject().entrySet().stream())
                    .anyMatch(member -> !isNull(member.getValue()) && test.test(member.getKey()));
        };
    }

    /** The value or, for an array, its elements at any depth. */
    private static Stream<JsonValue> parts(JsonValue value) {
        return value instanceof JsonArray array ? array.stream().flatMap(JacksonReading::parts) : Stream.of(value);
    }

    private static Stream<String> texts(JsonValue value) {
        return value instanceof JsonString text ? Stream.of(text.getString()) : elements(value).stream().flatMap(JacksonReading::texts);
    }

    private static Collection<JsonValue> elements(JsonValue value) {
        if (value instanceof JsonObject object) {
            return object.values();
        }
        return value instanceof JsonArray array ? array : List.of();
    }

    private static boolean isNull(JsonValue value) {
        return value.getValueType() == JsonValue.ValueType.NULL;
    }

    private boolean bindsToOther(JacksonMark mark, String name, JsonClass.Property property) {
        return mark.is("JsonProperty", "JsonSetter") && mark.has("value", name) && !(mark.element() instanceof Parameter) && isSettable(mark)
                && !property.name().equalsIgnoreCase(mark.property());
    }

    /** An object was written by JSON-B if it has the other property under a name that Jackson does not use. */
    private Risk<JsonValue> swapped(String name, JacksonMark mark) {
        String other = mark.property();
        boolean tellsWriter = !boundNames().contains(other);
        Risk<JsonValue> risk = risk(name, NOT_NULL, "not read the member " + name + " as " + other);
        return new Risk<>(risk.applies().and(json -> !(tellsWriter && json.asJsonObject().containsKey(other))), risk.effect());
    }

    /** A constant is at risk if Jackson uses its name for another. JSON-B refuses the other names that Jackson uses. */
    private List<Risk<JsonValue>> swappedConstants() {
        List<Risk<JsonValue>> risks = new ArrayList<>();
        for (Object each : mapping.type().getEnumConstants()) {
            String constant = ((Enum<?>) each).name();
            Stream<String> names = properties.marks().stream().flatMap(mark -> {
                if (mark.isEnabled("JsonValue") && mark.element() instanceof Member source) {
                    return Stream.of(String.valueOf(JsonClass.value(each, source)));
                }
                return mark.is("JsonProperty") && constant.equals(mark.property()) ? mark.values("value").stream() : Stream.empty();
            });
            names.filter(name -> !name.equals(constant) && isConstant(name)).forEach(name -> risks.add(new Risk<>(
                    json -> json instanceof JsonString text && text.getString().equals(name), "not read \"" + name + "\" as " + constant)));
        }
        return risks;
    }

    private boolean isConstant(String name) {
        return Arrays.stream(mapping.type().getEnumConstants()).anyMatch(each -> ((Enum<?>) each).name().equals(name));
    }

    private boolean isSettable(JacksonMark mark) {
        return mark.isForReading() || JsonClass.fields(mapping.type()).stream().anyMatch(field -> field.getName().equals(mark.property()));
    }

    /** The members that Jackson reads because of an annotation. */
    Set<String> boundNames() {
        Set<String> names = new HashSet<>(properties.detectedFields().stream().map(Field::getName).toList());
        for (JacksonMark mark : properties.marks()) {
            if (mark.is("JsonProperty", "JsonSetter", "JsonAlias") && isSettable(mark) && !mark.has("access", "READ_ONLY")) {
                names.addAll(mark.values("value").isEmpty() ? List.of(mark.property()) : mark.values("value"));
            } else if (mark.is("JsonView", "JsonFormat", "JsonTypeInfo", "JsonManagedReference", "JsonDeserialize", "JsonMerge")
                    && isSettable(mark) && !isRenamed(mark.property())) {
                names.add(mark.property());
            } else if (mark.is("JsonCreator") && mark.element() instanceof Executable creator) {
                Arrays.stream(creator.getParameters()).filter(Parameter::isNamePresent).map(Parameter::getName).filter(name -> !isRenamed(name))
                        .forEach(names::add);
            }
            mark.classes("builder").stream().flatMap(builder -> JacksonMark.of(builder).stream())
                    .filter(each -> each.is("JsonProperty", "JsonSetter", "JsonAlias")).forEach(each -> names.addAll(each.values("value")));
        }
        return names;
    }

    private boolean isRenamed(String property) {
        return properties.applyingTo(property).anyMatch(mark -> mark.is("JsonProperty", "JsonSetter") && !mark.values("value").isEmpty());
    }

    /** Whether Jackson also reads members that no property of the class names. */
    boolean bindsAnyName() {
        return properties.marks().stream().anyMatch(mark -> mark.is("JsonAnySetter", "JsonUnwrapped") || hasSubtypes(mark)
                || mark.is("JsonNaming") && mark.namesOwnClass("value"));
    }

    private boolean hasSubtypes(JacksonMark mark) {
        if (mark.is("JsonTypeInfo", "JsonSubTypes") && mark.element() == mapping.type()) {
            return true;
        }
        return mark.is("JsonSubTypes") && mark.isOnClass() && JsonClass.attribute(mark.annotation(), "value") instanceof Annotation[] subtypes
                && Arrays.stream(subtypes).map(each -> (Class<?>) JsonClass.attribute(each, "value"))
                        .anyMatch(subtype -> subtype != mapping.type() && mapping.type().isAssignableFrom(subtype));
    }
}

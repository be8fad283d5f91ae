package org.milena.connector.json;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** One of Jackson's annotations on a class or one of its elements. It is read by name, because Jackson belongs to the application. */
record JacksonMark(AnnotatedElement element, Annotation annotation) {

    /** {@link JacksonWriting} and {@link JacksonReading} have judged these. Any other, such as one of a later Jackson, fails a record. */
    private static final Set<String> JUDGED = Set.of("EnumNaming", "JacksonInject", "JacksonStdImpl", "JacksonAnnotationsInside", "JsonAlias",
            "JsonAnyGetter", "JsonAnySetter", "JsonAppend", "JsonApplyView", "JsonAutoDetect", "JsonBackReference", "JsonClassDescription",
            "JsonCreator", "JsonDeserialize", "JsonDeserializeAs", "JsonEnumDefaultValue", "JsonFilter", "JsonFormat", "JsonGetter",
            "JsonIdentityInfo", "JsonIdentityReference", "JsonIgnore", "JsonIgnoreProperties", "JsonIgnoreType", "JsonInclude",
            "JsonIncludeProperties", "JsonKey", "JsonManagedReference", "JsonMerge", "JsonNaming", "JsonPOJOBuilder", "JsonProperty",
            "JsonPropertyDescription", "JsonPropertyOrder", "JsonRawValue", "JsonRootName", "JsonSerialize", "JsonSerializeAs", "JsonSetter",
            "JsonSubTypes", "JsonTypeId", "JsonTypeIdResolver", "JsonTypeInfo", "JsonTypeName", "JsonTypeResolver", "JsonUnwrapped", "JsonValue",
            "JsonValueInstantiator", "JsonView");

    /** Includes the inherited ones. A field also has the {@code @JsonIgnoreType} of its class. */
    static List<JacksonMark> of(Class<?> type) {
        List<AnnotatedElement> elements = new ArrayList<>();
        JsonClass.supertypes(type).filter(each -> !JsonClass.isPlatform(each)).forEach(each -> {
            elements.add(each);
            elements.addAll(List.of(each.getDeclaredFields()));
            Stream.<Executable>concat(Arrays.stream(each.getDeclaredMethods()), Arrays.stream(each.getDeclaredConstructors())).forEach(code -> {
                elements.add(code);
                elements.addAll(List.of(code.getParameters()));
            });
        });
        Stream<JacksonMark> ignoredTypes = JsonClass.fields(type).stream().flatMap(field -> JsonClass.supertypes(field.getType())
                .flatMap(JacksonMark::on).filter(mark -> mark.is("JsonIgnoreType")).map(mark -> new JacksonMark(field, mark.annotation())));
        return Stream.concat(elements.stream().flatMap(JacksonMark::on), ignoredTypes).toList();
    }

    static Stream<JacksonMark> on(AnnotatedElement element) {
        return annotations(element).map(annotation -> new JacksonMark(element, annotation));
    }

    /** Includes those in an application's own annotation that has {@code @JacksonAnnotationsInside}. */
    private static Stream<Annotation> annotations(AnnotatedElement element) {
        return Arrays.stream(element.getDeclaredAnnotations()).flatMap(annotation -> {
            Class<?> type = annotation.annotationType();
            if (isJacksons(type)) {
                return Stream.of(annotation);
            }
            boolean isBundle = Arrays.stream(type.getDeclaredAnnotations())
                    .anyMatch(each -> each.annotationType().getSimpleName().equals("JacksonAnnotationsInside"));
            return isBundle && type != element ? annotations(type) : Stream.empty();
        });
    }

    static boolean isJacksons(Class<?> type) {
        return type.getName().startsWith("com.fasterxml.jackson.") || type.getName().startsWith("tools.jackson.");
    }

    String name() {
        return annotation.annotationType().getSimpleName();
    }

    boolean is(String... names) {
        return List.of(names).contains(name());
    }

    /** Whether it is one of these annotations, and not switched off by its value. */
    boolean isEnabled(String... names) {
        return is(names) && !has("value", "false", "FALSE");
    }

    /** The annotations for XML and other formats do not apply to JSON. */
    boolean isUnknown() {
        return !JUDGED.contains(name()) && !annotation.annotationType().getName().contains(".dataformat.");
    }

    /** The attribute's value as text; that of an array has several. Empty if this version of Jackson lacks the attribute. */
    List<String> values(String attribute) {
        Object value = JsonClass.attribute(annotation, attribute);
        Stream<?> values = value instanceof Object[] array ? Arrays.stream(array) : Stream.ofNullable(value);
        return values.map(Object::toString).filter(each -> !each.isEmpty()).toList();
    }

    boolean has(String attribute, String... anyOf) {
        return values(attribute).stream().anyMatch(List.of(anyOf)::contains);
    }

    /** Whether its value lists the name, in any naming convention. */
    boolean lists(String name) {
        return values("value").stream().anyMatch(each -> MemberCheck.isRespelled(each, name));
    }

    /** The classes that these attributes name, without the placeholders of those that are not set. */
    List<Class<?>> classes(String... attributes) {
        List<Class<?>> classes = new ArrayList<>();
        for (String attribute : attributes) {
            if (JsonClass.attribute(annotation, attribute) instanceof Class<?> type && !isPlaceholder(type)) {
                classes.add(type);
            }
        }
        return classes;
    }

    private static boolean isPlaceholder(Class<?> type) {
        return type == Void.class || isJacksons(type) && List.of("None", "NoClass").contains(type.getSimpleName());
    }

    boolean namesOwnClass(String... attributes) {
        return classes(attributes).stream().anyMatch(type -> !isJacksons(type));
    }

    /** Whether Jackson adds a type id to the JSON. */
    boolean addsTypeId() {
        return is("JsonTypeInfo") && !has("use", "NONE", "DEDUCTION") && !has("include", "EXISTING_PROPERTY");
    }

    /** The name in Java. Null for the annotation of a class or a constructor. */
    String property() {
        if (element instanceof Parameter parameter) {
            boolean namesField = JsonClass.fields(parameter.getDeclaringExecutable().getDeclaringClass()).stream()
                    .anyMatch(field -> field.getName().equals(parameter.getName()));
            return namesField ? parameter.getName() : on(parameter).filter(mark -> mark.is("JsonProperty"))
                    .flatMap(mark -> mark.values("value").stream()).findFirst().orElse(parameter.getName());
        }
        return element instanceof Field || element instanceof Method ? JsonClass.propertyName((Member) element) : null;
    }

    boolean isOnClass() {
        return element instanceof Class;
    }

    boolean isForReading() {
        return element instanceof Parameter || element instanceof Method method && method.getParameterCount() > 0;
    }
}
